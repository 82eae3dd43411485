import { createServers } from '@switchmaster/core/internal/cli';
import {
  eventually,
  type FakeNode,
  type FakeSentinel,
  startFakeNode,
  startFakeSentinel,
} from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ReconnectingConnection } from '../src/servers/reconnecting-connection.ts';
import { findings, assertNoLeaks, longTimeoutFlag, ofRule } from './doctor-support.ts';
import { runProgram } from './program.ts';

assertNoLeaks();

/* States that need two server versions, or that last too briefly to catch on real servers. */
let master: FakeNode;
let replica: FakeNode;
let sentinel: FakeSentinel;

beforeAll(async () => {
  master = await startFakeNode();
  replica = await startFakeNode({ role: 'replica', master });
  sentinel = await startFakeSentinel({ master, replicas: [replica] });
});
afterAll(async () => {
  for (const fake of [sentinel, replica, master]) await fake[Symbol.asyncDispose]();
});

const bulk = (lines: readonly string[]): string => {
  const text = lines.join('\r\n');
  return `$${Buffer.byteLength(text)}\r\n${text}\r\n`;
};
const diagnose = () => findings({ name: 'mymaster', sentinels: [sentinel] });
const nameOf = ({ host, port }: FakeNode): string => `${host}:${port}`;

it('a replica that is older than its master', async () => {
  replica.reply('info', bulk(['redis_version:6.2.6', 'role:slave', 'master_link_status:up']));
  const found = ofRule('mixed-versions', await diagnose());
  replica.reply('info', undefined);
  expect(found.map(({ severity }) => severity)).toEqual(['warning', 'note']);
  expect(found[0]?.about).toEqual([nameOf(replica)]);
  expect(found[1]?.what).toContain('6.2.6');
  expect(found[0]?.todo).toContain('Upgrade');
  expect(ofRule('mixed-versions', await diagnose())).toEqual([]);
});

it('a replica that is online but has acknowledged nothing', async () => {
  const row = `slave0:ip=${replica.host},port=${replica.port},state=online,offset=0,lag=0`;
  master.reply('info', bulk(['redis_version:7.0.15', 'role:master', row, 'master_repl_offset:900']));
  const found = ofRule('unconfirmed-replica', await diagnose());
  master.reply('info', undefined);
  expect(found).toMatchObject([{ severity: 'warning', about: [nameOf(replica)] }]);
});

it('a node in protected mode that rejects every command', async () => {
  replica.reply('*', '-DENIED Redis is running in protected mode because protected mode is enabled\r\n');
  const found = ofRule('protected-mode', await diagnose());
  replica.reply('*', undefined);
  expect(found).toMatchObject([{ severity: 'problem', about: [nameOf(replica)] }]);
});

it('a sentinel that is listed under a second address and an old ID counts once', async () => {
  const { port } = sentinel;
  sentinel.group('mymaster').others = [{ host: '127.0.0.1', port, id: 'f'.repeat(40) }];
  const options = { name: 'mymaster', sentinels: [{ host: 'localhost', port }] };
  const found = await findings(options);
  sentinel.group('mymaster').others = [];
  expect(ofRule('sentinel-count', found)[0]?.what).toBe('There is only 1 sentinel.');
});

const controls = '\u001B[2J\u202E\u0007\u009B1m';
const escapedControls = String.raw`\x1b[2J\u{202e}\x07\x9b1m`;
const anyControl = /[^\P{Cc}\n]|[\u{202A}-\u{202E}]/u;

it.each([['doctor'], ['watch', '--once'], ['switchover', '--dry-run']])(
  '%s escapes control characters from servers',
  async (...command) => {
    // Without --name, the name comes from the sentinel. `switchover` prints it because there is no replica.
    await using alone = await startFakeNode();
    await using named = await startFakeSentinel({ name: `cache${controls}`, master: alone });
    const { stdout, stderr } = await runProgram([...command, '-p', String(named.port), longTimeoutFlag]);
    expect(stdout).toContain(`cache${escapedControls}`);
    expect(stdout + stderr).not.toMatch(anyControl);
  },
);

it.each([
  ['text', [], escapedControls],
  ['JSON', ['--json'], String.raw`\u001b[2J\u202e\u0007\u009b1m`],
])("doctor escapes control characters in a node's version, as %s", async (_, flags, escaped) => {
  replica.reply('info', bulk([`redis_version:7.0.15${controls}`, 'role:slave', 'master_link_status:up']));
  const { stdout } = await runProgram(['doctor', ...flags, '-p', String(sentinel.port), longTimeoutFlag]);
  replica.reply('info', undefined);
  expect(stdout).toContain(`7.0.15${escaped}`);
  expect(stdout).not.toMatch(anyControl);
});

it('repair --json keeps its keys', async () => {
  const flags = ['--dry-run', '--json', '-p', String(sentinel.port), '-n', 'mymaster'];
  const { stdout } = await runProgram(['repair', ...flags]);
  expect(JSON.parse(stdout)).toEqual({ verdict: 'dry-run', fixes: [] });
});

it('a hung sentinel is dialled once, however many masters there are', async () => {
  await using hung = await startFakeSentinel({ master });
  await using healthy = await startFakeSentinel({ master });
  hung.hang();
  const names = ['a', 'b', 'c'];
  for (const name of names) healthy.monitor(name, { master });
  const sentinels = [healthy, hung].map(({ host, port }) => `${host}:${port}`).join();
  const { stdout } = await runProgram(['doctor', '--json', '-s', sentinels, '--timeout-ms', '1000']);
  expect(JSON.parse(stdout)).toMatchObject({ masters: [...names, 'mymaster'].map((name) => ({ name })) });
  expect(hung.accepted).toBe(1);
});

it("a sentinel's CLIENT LIST is read once, however many masters there are", async () => {
  await using shared = await startFakeSentinel({ master });
  for (const name of ['a', 'b', 'c']) shared.monitor(name, { master });
  await runProgram(['doctor', '--json', '-p', String(shared.port), longTimeoutFlag]);
  expect(shared.received.filter(({ text }) => text === 'CLIENT LIST')).toHaveLength(1);
});

it('watch reads CLIENT LIST once in an outage, because the advice depends on it', async () => {
  await using down = await startFakeNode();
  await using watched = await startFakeSentinel({ master: down });
  await down.refuse();
  watched.group('mymaster').fields = { flags: 's_down,master' };
  const count = (command: string): number => watched.received.filter(({ text }) => text === command).length;
  const stop = new AbortController();
  const watching = runProgram(['watch', '-p', String(watched.port), '-n', 'mymaster', longTimeoutFlag], {
    signal: stop.signal,
  });
  await eventually(() => expect(count('SENTINEL CKQUORUM mymaster')).toBeGreaterThan(4), {
    timeoutMs: 30_000,
  });
  stop.abort();
  await watching;
  expect(count('CLIENT LIST')).toBe(1);
});

it('a sentinel that cannot save its config file says so', async () => {
  await using readOnly = await startFakeSentinel({ master });
  readOnly.reply('sentinel set', '-ERR Failed to save config file. Check server logs.\r\n');
  const servers = createServers({ name: 'mymaster', sentinels: [readOnly] });
  using connection = new ReconnectingConnection(servers, 'sentinel', readOnly);
  await expect(connection.request('SENTINEL', 'SET', 'mymaster', 'quorum', 2)).rejects.toThrow(
    'sentinel.conf or its directory is read-only',
  );
});
