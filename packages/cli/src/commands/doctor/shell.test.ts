import { execFileSync } from 'node:child_process';
import { optionsFromEnv } from '@switchmaster/core';
import { expect, it } from 'vitest';
import { healthySnapshot, nodes } from '../../../test/healthy-snapshot.ts';
import { optionsFor } from '../../../test/doctor-support.ts';
import { nodePassword, runAt } from '../../diagnosis/advice.ts';
import { shellLines } from './shell.ts';

const at = (...hosts: readonly string[]) => hosts.map((host) => ({ address: { host, port: 6379 } }));
const options = optionsFor({ name: 'mymaster', sentinels: [] });
const lines = (
  commands: Parameters<typeof shellLines>[0],
  more = {},
  env = {},
  snapshot = healthySnapshot(),
): string[] => shellLines(commands, { options: { ...options, ...more }, snapshot, env });

it('prints one line per command, and a loop for several servers', () => {
  expect(lines(runAt(at('10.0.0.1'), ['REPLICAOF', 'NO', 'ONE']))).toEqual([
    'redis-cli -h 10.0.0.1 -p 6379 REPLICAOF NO ONE',
  ]);
  expect(lines(runAt(at('a', 'b'), ['PING']))).toEqual([
    'for at in a:6379 b:6379; do redis-cli -u redis://$at PING; done',
  ]);
  expect(lines(runAt(at('a', 'b'), ['PING'], ['TIME']))).toEqual([
    'for at in a:6379 b:6379; do',
    '  redis-cli -u redis://$at PING',
    '  redis-cli -u redis://$at TIME',
    'done',
  ]);
});

it('prints IPv6 addresses without brackets, and waits between commands', () => {
  const [first, second] = runAt(at('::1', '::2'), ['PING']);
  expect(lines([...(first ? [first] : []), ...(second ? [{ ...second, afterMs: 30_000 }] : [])])).toEqual([
    'redis-cli -h ::1 -p 6379 PING',
    'sleep 30',
    'redis-cli -h ::2 -p 6379 PING',
  ]);
});

it('uses the same user, TLS and address mapping, and prints no password', () => {
  const node = { username: 'app', password: 'secret', tls: {} };
  const mapAddress = () => ({ host: 'localhost', port: 7001 });
  const commands = runAt(at('10.0.0.1'), ['SENTINEL', 'SET', "it's", 'auth-pass', nodePassword]);
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': { sentinelUsers: ['app'] } }));
  const mapped = lines(commands, { node, mapAddress }, {}, snapshot);
  expect(mapped.slice(1, -1)).toEqual([
    `REDISCLI_AUTH="$ADMIN_NODE_PASSWORD" redis-cli -h localhost -p 7001 --user app --tls SENTINEL SET 'it'\\''s' auth-pass "$ADMIN_NODE_PASSWORD"`,
  ]);
  const ping = lines(runAt(at('a'), ['PING']), { node: { password: 'secret' } }, { REDISCLI_AUTH: 'secret' });
  expect(ping.slice(1, -1)).toEqual(['redis-cli -h a -p 6379 PING']);
  expect([...mapped, ...ping].join()).not.toContain('secret');
});

it('keeps REDISCLI_AUTH from a sentinel if only the nodes use TLS', () => {
  const commands = runAt([{ address: { host: '10.0.1.1', port: 26_379 } }], ['PING']);
  expect(lines(commands, { node: { password: 'secret', tls: {} } }, { REDISCLI_AUTH: 'secret' })).toEqual([
    'env -u REDISCLI_AUTH redis-cli -h 10.0.1.1 -p 26379 PING',
  ]);
});

it('waits before a loop', () => {
  const commands = runAt(at('a', 'b'), ['PING']).map((one, i) => (i === 0 ? { ...one, afterMs: 5000 } : one));
  expect(lines(commands)).toEqual([
    'sleep 5',
    'for at in a:6379 b:6379; do redis-cli -u redis://$at PING; done',
  ]);
});

const password = { password: 'secret' };
it.each<[string, object, Record<string, string>, string]>([
  [
    'reads the password from the variable that supplied it',
    password,
    { REDISCLI_AUTH: 'secret' },
    'REMOVE\nauth-pass secret\n',
  ],
  ['runs nothing if the variable is not set', password, {}, 'Set ADMIN_NODE_PASSWORD first.\n'],
  [
    "does not give the sentinels another user's password",
    { ...password, username: 'doctor' },
    { REDISCLI_AUTH: 'secret' },
    'Set SENTINEL_AUTH_PASS first.\n',
  ],
])('%s', (_, node, env, output) => {
  const sentinel = { address: { host: '10.0.1.1', port: 26_379 } };
  const script = lines(runAt([sentinel], ['REMOVE'], ['auth-pass', nodePassword]), { node }, env);
  const fakeCli = 'redis-cli() { shift 4; echo "$@"; }';
  const shell = { env: { PATH: process.env['PATH'], ...env }, encoding: 'utf8' } as const;
  expect(execFileSync('bash', ['--norc', '-c', [fakeCli, ...script].join('\n')], shell)).toBe(output);
});

it('asks for passwords from a file in variables that change nothing for an application', () => {
  const servers = [...at('10.0.0.1'), { address: { host: '10.0.1.1', port: 26_379 } }];
  const [check = ''] = lines(runAt(servers, ['PING']), { node: password, sentinel: password });
  const names = /Set (.*) first/.exec(check)?.[1]?.split(' and ') ?? [];
  expect(names).toHaveLength(2);

  const application = { REDIS_SENTINELS: 's1', REDIS_SENTINEL_NAME: 'mymaster', REDIS_PASSWORD: 'app' };
  const exported = Object.fromEntries(names.map((name) => [name, 'secret']));
  expect(optionsFromEnv({ ...application, ...exported })).toEqual(optionsFromEnv(application));
});
