import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFile, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withoutWaiting } from '@switchmaster/test-support/examples';
import { type Example, parseExamples, runExample } from '@switchmaster/test-support/readme';
import { connectRedis, eventually, serverBinary, until } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';

interface Service {
  readonly command: readonly string[];
  readonly environment?: Readonly<Record<string, number | string>>;
  readonly network_mode?: string;
}

const file = join(import.meta.dirname, '../../docs/compose.yaml');
const text = await readFile(file, 'utf8');
const compose = [['docker-compose'], ['docker', 'compose']].find(
  ([program = '', ...args]) => spawnSync(program, [...args, 'version']).status === 0,
);

test.skipIf(!compose)('Docker Compose accepts the file', () => {
  const [program = '', ...args] = compose ?? [];
  const { status, stderr } = spawnSync(program, [...args, '-f', file, 'config', '--quiet'], {
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test("the nodes start through the image's entrypoint, which loads the modules and drops root", () => {
  expect(text).toContain('exec docker-entrypoint.sh redis-server redis.conf');
});

test('the sentinels retry a master that is still starting twice before they mark it as down', () => {
  const retryMs = 1000;
  expect(Number(/down-after-milliseconds mymaster (\d+)/.exec(text)?.[1])).toBeGreaterThan(2 * retryMs);
});

test('the servers of the Compose file run the first example of the README, fail over, and keep their roles in a restart', async () => {
  const documented = ['6381', '6382', '6383', '26379', '26380', '26381'];
  const ports = await freePorts(documented.length);
  const [masterPort, , , sentinelPort = 0] = ports;
  const local = text
    .replaceAll(/\b(638[1-3]|26379|2638[01])\b/g, (port) => String(ports[documented.indexOf(port)]))
    .replaceAll('0.0.0.0', '127.0.0.1')
    .replaceAll('docker-entrypoint.sh ', '')
    .replaceAll('redis-server', serverBinary())
    .replaceAll('$$', '$');
  const { services } = parse(local, { merge: true }) as { services: Record<string, Service> };
  const servers = Object.entries(services).filter(
    ([, service]) => service.network_mode === 'service:network',
  );
  expect(servers).toHaveLength(documented.length);

  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-compose-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const up = () => Promise.all(servers.map(([name, service]) => start(service, join(folder, name))));
  const stops = await up();

  using sentinel = await eventually(() => connectRedis({ host: '127.0.0.1', port: sentinelPort }));
  const query = (subcommand: string): Promise<unknown> =>
    sentinel.command('SENTINEL', subcommand, 'mymaster');
  await eventually(async () => expect(await query('CKQUORUM')).toMatch(/^OK 3/));
  const readme = await readFile(join(import.meta.dirname, '../../README.md'), 'utf8');
  const [example] = parseExamples(readme) as [Example];
  expect(example.code).toContain("sentinels: ['127.0.0.1:26379']");
  const sentinels = [{ host: '127.0.0.1', port: sentinelPort }];
  const { output } = await runExample(withoutWaiting(example), { from: import.meta.url, sentinels });
  expect(output.at(-1)).toBe('300');
  // If the sentinels start first, they discover the replicas at their next INFO, ten seconds later.
  await eventually(async () => expect(await query('REPLICAS')).toHaveLength(2), { timeoutMs: 30_000 });
  await eventually(async () => expect(await query('FAILOVER')).toBe('OK'), { timeoutMs: 30_000 });
  const port = await until(async () => {
    const [, reported] = (await query('GET-MASTER-ADDR-BY-NAME')) as string[];
    return Number(reported) === masterPort ? undefined : Number(reported);
  });
  using promoted = await connectRedis({ host: '127.0.0.1', port });
  expect(await promoted.command('SET', 'key', 'value')).toBe('OK');

  await Promise.all(stops.map((stop) => stop()));
  // In the image, CONFIG REWRITE adds modules that cannot be loaded a second time.
  for (const [name] of servers) await appendFile(join(folder, name, 'redis.conf'), 'loadmodule bundled.so\n');
  await up();
  using restarted = await eventually(() => connectRedis({ host: '127.0.0.1', port }));
  expect(await restarted.command('ROLE')).toContain('master');
  expect(await eventually(() => restarted.command('GET', 'key'))).toBe('value');
});

/** Runs a service's command as a local process, until the test ends or the returned function is called. */
async function start({ command, environment = {} }: Service, cwd: string): Promise<() => Promise<void>> {
  await mkdir(cwd, { recursive: true });
  const [program = '', ...args] = command;
  const variables = Object.entries(environment).map(([name, value]) => [name, String(value)] as const);
  const env = { ...process.env, ...Object.fromEntries(variables) };
  const server = spawn(program, args, { cwd, env, stdio: 'ignore' });
  const exited = once(server, 'exit');
  const stop = async (): Promise<void> => {
    server.kill('SIGKILL');
    await exited;
  };
  onTestFinished(stop);
  return stop;
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
