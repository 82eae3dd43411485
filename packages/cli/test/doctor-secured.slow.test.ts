import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { type Cluster, eventually, selfSignedCertificate, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { paste } from './advice/paste.ts';
import { assertNoLeaks } from './doctor-support.ts';
import { runProgram } from './program.ts';

assertNoLeaks();

const tls = selfSignedCertificate();
let cluster: Cluster;
let folder: string;
let sentinel: { host: string; port: string };

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'private CA '));
  for (const key of ['ca', 'cert', 'key'] as const) await writeFile(join(folder, key), tls[key]);
  cluster = await startCluster({
    ...{ tls, sentinels: 1, nodePassword: 'unused', sentinelPassword: 'unused' },
    nodeUsers: ['user admin on >node-secret ~* &* +@all'],
    sentinelUsers: ['user watcher on >sentinel-secret &* +@all', 'user admin on >node-secret &* +@all'],
    nodeConfig: { 'tls-auth-clients': 'yes' },
    sentinelConfig: { 'tls-auth-clients': 'yes' },
  });
  const [{ host, port } = { host: '', port: 0 }] = cluster.sentinels;
  sentinel = { host, port: String(port) };
});
afterAll(async () => {
  await cluster.stop();
  await rm(folder, { recursive: true });
});

/** Relative, because the printed commands must also work in another folder. */
const file = (name: string): string => relative(process.cwd(), join(folder, name));
const certificates = (prefix: string): string[] =>
  ['ca', 'cert', 'key'].flatMap((name) => [`--${prefix}${name}`.replace(/^--ca$/, '--cacert'), file(name)]);
const asInRedisCli = (): string[] => ['-h', sentinel.host, '-p', sentinel.port, '--tls', ...certificates('')];
const url = (query = ''): string =>
  `rediss+sentinel://admin:node-secret@${sentinel.host}:${sentinel.port}/${cluster.name}${query}`;
const passwords = {
  SWITCHMASTER_NODE_PASSWORD: 'node-secret',
  SWITCHMASTER_SENTINEL_PASSWORD: 'sentinel-secret',
};

it.each<[string, () => string[], Record<string, string>, Record<string, string>]>([
  [
    'flags',
    () => [...asInRedisCli(), '--node-username', 'admin', '--sentinel-username', 'watcher'],
    passwords,
    passwords,
  ],
  [
    'a URL',
    () => ['--url', url(), ...certificates('sentinel-')],
    {},
    { ADMIN_NODE_PASSWORD: 'node-secret', ADMIN_SENTINEL_PASSWORD: 'node-secret' },
  ],
  [
    "a URL with the sentinels' credentials",
    () => ['--url', url('?sentinelUsername=watcher&sentinelPassword=sentinel-secret'), ...certificates('')],
    {},
    { ADMIN_NODE_PASSWORD: 'node-secret', ADMIN_SENTINEL_PASSWORD: 'sentinel-secret' },
  ],
])(
  'the printed commands run with TLS, client certificates and ACL users from %s',
  async (_, flags, env, shell) => {
    const doctor = (): ReturnType<typeof runProgram> =>
      runProgram(
        [
          'doctor',
          ...flags(),
          '--timeout-ms',
          '20000',
          '--rule',
          'min-replicas,down-after',
          '--fail-on',
          'note',
        ],
        { env },
      );
    for (const node of cluster.nodes) await node.command('CONFIG', 'SET', 'min-replicas-to-write', 0);
    await cluster.sentinelHandles[0]?.command(
      'SENTINEL',
      'SET',
      cluster.name,
      'down-after-milliseconds',
      90_000,
    );
    const { stdout } = await doctor();
    expect(stdout).toMatch(/--user admin --tls --cacert '.*' --cert '.*' --key '.*' CONFIG SET/);
    expect(stdout).not.toContain('-secret');

    expect(await paste(stdout, shell)).toMatch(/^(OK\n)+$/);

    expect(await doctor()).toMatchObject({ code: 0, stderr: '' });
  },
);

it.each([['doctor'], ['watch', '--once']])(
  '%s names the missing password without --name',
  async (...command) => {
    const { code, stderr } = await runProgram([...command, ...asInRedisCli(), '--timeout-ms', '20000']);
    expect(stderr).toContain(
      `Sentinel ${sentinel.host}:${sentinel.port} rejected the connection: a password is required`,
    );
    expect(stderr).toContain('SWITCHMASTER_SENTINEL_PASSWORD');
    expect(code).toBe(3);
  },
);

it('a rediss:// URL may name a sentinel, whose master is then discovered', async () => {
  const plain = `rediss://admin:node-secret@${sentinel.host}:${sentinel.port}`;
  const { stdout } = await runProgram([
    'doctor',
    '--url',
    plain,
    ...certificates(''),
    '--timeout-ms',
    '20000',
  ]);
  expect(stdout).toMatch(/^mymaster: Master \S+ accepts writes/);
});

it('an error names the shared flag that was passed', async () => {
  const { stderr } = await runProgram(['doctor', '-h', sentinel.host, '--cacert', file('missing')]);
  expect(stderr).toMatch(/^error: --cacert: cannot read the file/);
});

it('it is a problem if SENTINEL FAILOVER fails because every replica is down', async () => {
  const [handle] = cluster.sentinelHandles;
  for (const replica of await cluster.replicas()) await cluster.kill(replica);
  await eventually(async () => {
    const flags = ['--url', url(), ...certificates(''), '--timeout-ms', '20000', '--fail-on', 'problem'];
    const { stdout, code } = await runProgram(['doctor', ...flags]);
    expect(stdout).toMatch(/problem +no-eligible-replica/);
    expect(code).toBe(1);
  });
  await expect(handle?.command('SENTINEL', 'FAILOVER', cluster.name)).rejects.toThrow('NOGOODSLAVE');
});
