import { expect, it } from 'vitest';
import { healthySnapshot } from '../../test/healthy-snapshot.ts';
import { optionsFor } from '../../test/doctor-support.ts';
import { nodePassword, runAt } from './advice.ts';
import { cliTargets, shellLines } from './shell.ts';

const at = (...hosts: readonly string[]) => hosts.map((host) => ({ address: { host, port: 6379 } }));
const options = optionsFor({ name: 'mymaster', sentinels: [] });
const lines = (commands: Parameters<typeof shellLines>[0], more = {}, env = {}): string[] =>
  shellLines(commands, cliTargets({ ...options, ...more }, healthySnapshot(), env));

it('is one line for one command, and a loop for several servers', () => {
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

it('takes IPv6 addresses without brackets, and waits where it has to', () => {
  const [first, second] = runAt(at('::1', '::2'), ['PING']);
  expect(lines([...(first ? [first] : []), ...(second ? [{ ...second, afterMs: 30_000 }] : [])])).toEqual([
    'redis-cli -h ::1 -p 6379 PING',
    'sleep 30',
    'redis-cli -h ::2 -p 6379 PING',
  ]);
});

it('gets in as this program does, dials where it dials, and shows no password', () => {
  const node = { username: 'app', password: 'secret', tls: {} };
  const mapAddress = () => ({ host: 'localhost', port: 7001 });
  const commands = runAt(at('10.0.0.1'), ['SENTINEL', 'SET', "it's", 'auth-pass', nodePassword]);
  expect(lines(commands, { node, mapAddress })).toEqual([
    `REDISCLI_AUTH="$SWITCHMASTER_NODE_PASSWORD" redis-cli -h localhost -p 7001 --user app --tls SENTINEL SET 'it'\\''s' auth-pass "$SWITCHMASTER_NODE_PASSWORD"`,
  ]);
  expect(
    lines(runAt(at('a'), ['PING']), { node: { password: 'secret' } }, { REDISCLI_AUTH: 'secret' }),
  ).toEqual(['redis-cli -h a -p 6379 PING']);
});
