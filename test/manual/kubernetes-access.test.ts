import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { eventually, serverBinary } from '@switchmaster/testing';
import { describe, expect, it, onTestFinished } from 'vitest';

const manifest = await readFile(new URL('../../docs/kubernetes/redis.yaml', import.meta.url), 'utf8');
const run = promisify(execFile);
const password = `a "b" 'c' \\n $d ü\nport 1`;
const withSecret = (value: string): NodeJS.ProcessEnv => ({
  PATH: process.env['PATH'],
  REDISCLI_AUTH: value,
});

/** What a sentinel without a password has saved. Its master is unreachable. */
const savedBySentinel = `protected-mode no
user default on nopass ~* &* +@all
sentinel monitor mymaster 127.0.0.1 1 2
sentinel config-epoch mymaster 7
`;

/** A volume with the manifest's scripts. Its pod is the master, has data, and listens only on a Unix socket. */
async function createVolume(): Promise<string> {
  const volume = await mkdtemp(join(tmpdir(), 'switchmaster-volume-'));
  onTestFinished(() => rm(volume, { recursive: true }));
  for (const [, name = '', text = ''] of manifest.matchAll(/(\w+\.sh): \|\n((?: {4}.*\n)+)/g)) {
    const local = text
      .replaceAll(/^ {4}/gm, '')
      .replaceAll(/\/data\b|\/start(?=\/)/g, '.')
      .replace('$(hostname)', 'redis-0')
      .replace(/exec redis-server (\S+)/, `exec '${serverBinary()}' $1 --port 0 --unixsocket socket`);
    await writeFile(join(volume, name), local);
  }
  await writeFile(join(volume, 'master.sh'), 'echo redis-0.redis');
  await writeFile(join(volume, 'appendonly.aof'), '');
  await writeFile(join(volume, 'sentinel.conf'), savedBySentinel);
  return volume;
}

describe.runIf(process.platform === 'linux').each([
  { container: 'redis', query: ['CONFIG', 'GET', 'masterauth'], reply: password },
  { container: 'sentinel', query: ['SENTINEL', 'MASTER', 'mymaster'], reply: 'config-epoch\n7\n' },
])("the manifest's container $container", ({ container, query, reply }) => {
  it('demands the password of the Secret on an existing volume', async () => {
    const cwd = await createVolume();
    const cli = async (env: NodeJS.ProcessEnv, args: readonly string[]): Promise<string> =>
      (await run('redis-cli', ['-s', 'socket', ...args], { cwd, env })).stdout;
    const replies: string[] = [];
    for (const secret of ['replaced', password]) {
      const server = spawn('sh', [`${container}.sh`], { cwd, env: withSecret(secret), stdio: 'ignore' });
      const exited = once(server, 'exit');
      try {
        await eventually(async () => expect(await cli(withSecret(secret), ['PING'])).toContain('PONG'));
        expect(await cli({ PATH: process.env['PATH'] }, ['PING'])).toContain('NOAUTH');
        replies.push(await cli(withSecret(secret), query));
      } finally {
        server.kill('SIGKILL');
        await exited;
      }
    }
    expect(replies.at(-1)).toContain(reply);
  });

  it('does not start with an empty password', async () => {
    const options = { cwd: await createVolume(), env: withSecret(''), timeout: 10_000 };
    await expect(run('sh', [`${container}.sh`], options)).rejects.toThrow('The password is empty');
  });

  it('gets the Secret, and runs as an ordinary user', () => {
    const [, spec] = new RegExp(`/start/${container}\\.sh\\]\\n(.*?)volumeMounts`, 's').exec(manifest) ?? [];
    expect(spec).toMatch(/REDISCLI_AUTH\s+valueFrom: \{ secretKeyRef: \{ name: redis, key: password \} \}/);
    expect(spec).not.toContain('runAs');
    expect(manifest).toMatch(/^ {6}securityContext:\s+runAsNonRoot: true\s+runAsUser: 999/m);
  });
});
