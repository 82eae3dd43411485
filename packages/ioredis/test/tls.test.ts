import { parseExamples, runExample } from '@switchmaster/test-support/readme';
import { connectRedis, eventually, serverBinary, until, type RedisClient } from '@switchmaster/testing';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const page = await readFile(new URL('../../../docs/tls.md', import.meta.url), 'utf8');
const [certificates = ''] = /(?<=^```sh\n)[^]*?(?=^```$)/m.exec(page) ?? [];
const [replica = '', sentinel = ''] = page.match(/^bind [^`]*/gm) ?? [];
const [example] = parseExamples(page);

test('the certificates, configurations and client of tls.md work together, and fail over', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-tls-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  execFileSync('sh', ['-ec', onLocalhost(certificates)], { cwd: folder, stdio: 'pipe' });

  const ports = await freePorts(6);
  const [first = 0, , , ...sentinels] = ports;
  const configs = [replica.replace(/^replicaof .*/m, ''), replica, replica, sentinel, sentinel, sentinel];
  for (const [index, config] of configs.entries()) {
    const port = ports[index];
    const text = onLocalhost(config)
      .replaceAll('/etc/redis/tls', folder)
      .replace(/^tls-port .*/m, `tls-port ${port}`)
      .replace('localhost 6379', `localhost ${first}`);
    const file = join(folder, `${port}.conf`);
    await writeFile(file, `${text}\ndir ${folder}\ndbfilename ${port}.rdb\n`);
    start(config === sentinel ? [file, '--sentinel'] : [file]);
  }

  const ca = await readFile(join(folder, 'ca.crt'), 'utf8');
  const connect = async (port = 0, password?: string): Promise<RedisClient> =>
    await eventually(() => connectRedis({ host: 'localhost', port, ca, password }));
  using one = await connect(sentinels[0]);
  const query = async (subcommand: string): Promise<unknown> =>
    await one.command('SENTINEL', subcommand, 'mymaster');
  await eventually(async () => expect(await query('CKQUORUM')).toMatch(/^OK 3/));

  const { output } = await runExample(
    { heading: '', expectedOutput: [], code: (example?.code ?? '').replace('/etc/redis/tls', folder) },
    { from: import.meta.url, sentinels: sentinels.map((port) => ({ host: 'localhost', port })) },
  );
  expect(output).toEqual(example?.expectedOutput);

  await eventually(async () => expect(await query('FAILOVER')).toBe('OK'));
  const next = await until(async () => {
    const [, port] = (await query('GET-MASTER-ADDR-BY-NAME')) as string[];
    return Number(port) === first ? undefined : Number(port);
  });
  using promoted = await connect(next, 'secret');
  await eventually(async () => expect(await promoted.command('INFO')).toMatch(/^connected_slaves:[12]/m));
});

/** Replaces the page's hosts with localhost. */
function onLocalhost(text: string): string {
  return text.replaceAll(/\bs[123]\b/g, 'localhost').replace('bind * -::*', 'bind 127.0.0.1 -::1');
}

function start(args: readonly string[]): void {
  const server = spawn(serverBinary(), args, { stdio: 'ignore' });
  const ended = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await ended;
  });
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
