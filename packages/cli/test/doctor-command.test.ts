import { closedAddress } from '@switchmaster/test-support/closed-port';
import { type Cluster, startCluster, startFakeNode } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { assertNoLeaks } from './doctor-support.ts';
import { runProgram } from './program.ts';

assertNoLeaks();

let cluster: Cluster;
let flags: string[];

beforeAll(async () => {
  cluster = await startCluster({
    replicas: 2,
    nodePassword: 'node secret',
    sentinelPassword: 'sentinel secret',
  });
  const sentinels = cluster.sentinels.map(({ host, port }) => `${host}:${port}`);
  flags = ['doctor', '--sentinel', sentinels.join(), '--name', cluster.name];
});
afterAll(() => cluster.stop());

const env = { SWITCHMASTER_NODE_PASSWORD: 'node secret', SWITCHMASTER_SENTINEL_PASSWORD: 'sentinel secret' };
const ignoreTestSetup = ['--ignore', 'single-host,persistence,unconfirmed-replica'];

describe('the report', () => {
  it('lists the servers, the findings and their fixes', async () => {
    const { code, stdout, stderr } = await runProgram([...flags, '--rule', 'min-replicas'], { env });
    expect(stdout).toMatch(
      /^mymaster: Master \S+ accepts writes\.\n\n {2}master +127\.0\.0\.1:\d+ +\d+\.\d+\.\d+ +ok\n {2}replica /,
    );
    expect(stdout).toMatch(
      /! warning {2}min-replicas\n {2}min-replicas-to-write is 0 at .*\n {2}why {2}A master .*\n(.*\n)* {2}do {3}.*\n {7}if .*; else\n {7}for at in .*; do\n {9}\S+ redis-cli .* CONFIG SET /,
    );
    expect(stdout).toMatch(/\n\n1 warning\.\n$/);
    expect({ code, stderr }).toEqual({ code: 1, stderr: '' });
  });

  it('is one line of JSON with --json', async () => {
    const { stdout } = await runProgram([...flags, '--json', '--rule', 'min-replicas,quorum'], { env });
    expect(stdout.trimEnd()).not.toContain('\n');
    const report = JSON.parse(stdout) as { members: unknown[]; findings: unknown[] };
    expect(report.members).toHaveLength(6);
    expect(report.members[0]).toMatchObject({ role: 'master', state: 'ok' });
    const text: unknown = expect.any(String);
    expect(report.findings).toMatchObject([
      { rule: 'min-replicas', severity: 'warning', what: text, why: text, todo: text },
    ]);
  });

  it('uses colors only on a terminal, and fits its width', async () => {
    let shown = '';
    const terminal = { isTTY: true, columns: 60, write: (text: string) => (shown += text) };
    await runProgram(flags, { env: { ...env, TERM: 'xterm' }, stdout: terminal });
    expect(shown).toContain('\u001B[');
    const { stdout } = await runProgram(flags, { env: { ...env, TERM: 'xterm' } });
    expect(stdout).not.toContain('\u001B[');
    let plain = '';
    const simple = { ...terminal, write: (text: string) => (plain += text) };
    await runProgram(flags, { env: { ...env, NO_COLOR: '1' }, stdout: simple });
    expect(plain).not.toContain('\u001B[');
    // Commands are not wrapped, so that they can be copied.
    const withoutCommands = plain.split('\n').filter((line) => !/redis-cli|for at in|if \[/.test(line));
    expect(Math.max(...withoutCommands.map((line) => line.length))).toBeLessThan(60);
  });

  it.each([
    ['right', [], 'node secret', 'min-replicas'],
    ['right', ['--json'], 'node secret', 'min-replicas'],
    ['wrong', [], 'wrong secret', 'own-rights'],
    ['wrong', ['--json'], 'wrong secret', 'own-rights'],
  ])('never contains a %s password, with the flags %j', async (_, format, password, rule) => {
    const { code, stdout, stderr } = await runProgram([...flags, ...format], {
      env: { ...env, SWITCHMASTER_NODE_PASSWORD: password },
    });
    expect(stdout).toContain(rule);
    expect(stdout + stderr).not.toContain('secret');
    expect(code).toBe(1);
  });
});

describe('exit codes', () => {
  it.each<[string[], number]>([
    [['--fail-on', 'problem'], 0],
    [['--fail-on', 'never'], 0],
    [['--fail-on', 'note'], 1],
    [[...ignoreTestSetup], 1],
    [['--ignore', 'min-replicas,single-host,persistence,unconfirmed-replica'], 0],
    [['--rule', 'quorum'], 0],
    [['--rule', 'min-replicas', '--rule', 'quorum'], 1],
    [[...ignoreTestSetup, '--ignore', 'min-replicas'], 0],
  ])('%j: %d', async (more, expected) => {
    expect((await runProgram([...flags, ...more], { env })).code).toBe(expected);
  });

  it.each([
    ['replica-link', 1],
    ['tilt', 0],
    ['tilt --guard', 1],
  ])("--rule %s without the nodes' password: %d", async (rule, expected) => {
    const input = { SWITCHMASTER_SENTINEL_PASSWORD: env.SWITCHMASTER_SENTINEL_PASSWORD };
    expect((await runProgram([...flags, '--rule', ...rule.split(' ')], { env: input })).code).toBe(expected);
  });

  it('3 with --rule when the sentinels monitor no master', async () => {
    await using sentinel = await startFakeNode();
    sentinel.reply('role', '*2\r\n$8\r\nsentinel\r\n*0\r\n');
    const { code, stderr } = await runProgram([
      'doctor',
      '-s',
      `${sentinel.host}:${sentinel.port}`,
      '--rule',
      'tilt',
    ]);
    expect(stderr).toContain('no rule could be checked');
    expect(code).toBe(3);
  });

  it.each<[string, string[], RegExp]>([
    ['an unknown rule', ['--rule', 'nope'], /Unknown rule 'nope'/],
    ['no rule to run', ['--rule', 'tilt', '--ignore', 'tilt'], /leaves no rule/],
    ['an unknown severity', ['--fail-on', 'maybe'], /Allowed choices are problem, warning, note, never/],
    ['an unknown flag', ['--fast'], /unknown option '--fast'/],
    ['an extra argument', ['s1'], /too many arguments/],
    ['a missing name', ['--name', ''], /--name: expected the master's name/],
  ])('2 with %s', async (_, more, message) => {
    const { code, stdout, stderr } = await runProgram([...flags, ...more], { env });
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toMatch(message);
  });

  it.each<[string, string[], RegExp]>([
    [
      'no sentinel responds',
      ['-s', closedAddress, '-n', 'mymaster'],
      new RegExp(`Sentinel ${closedAddress} cannot be reached`),
    ],
    ['none monitors the name', [], /monitors a master named 'other'/],
    ['all reject the credentials', [], /rejected the connection|NOAUTH/],
  ])('3 when %s', async (what, argv, message) => {
    const input =
      argv.length > 0
        ? ['doctor', ...argv]
        : [...flags.slice(0, -1), what.includes('name') ? 'other' : cluster.name];
    const { code, stderr } = await runProgram(input, { env: what.includes('credentials') ? {} : env });
    expect(stderr).toMatch(message);
    expect(code).toBe(3);
  });
});

describe('an error', () => {
  it.each<[string, string[], string, RegExp]>([
    ['a wrong flag', ['--fast'], 'USAGE', /unknown option '--fast'/],
    [
      'an unreachable sentinel',
      ['-s', closedAddress, '-n', 'm'],
      'SENTINELS_UNREACHABLE',
      /cannot be reached/,
    ],
    [
      'a missing password',
      ['-s', '$SENTINEL', '-n', 'mymaster'],
      'AUTH_REFUSED',
      /Check --sentinel-username and --sentinel-password-file or SWITCHMASTER_SENTINEL_PASSWORD\.$/,
    ],
    [
      "a node's port in place of a sentinel's",
      ['-s', '$NODE', '-n', 'mymaster'],
      'PROTOCOL_ERROR',
      /is a data node, not a sentinel\. Use a sentinel's port/,
    ],
  ])('is an object with --json, and names flags: %s', async (_, argv, code, message) => {
    // The cluster's nodes would reply NOAUTH first.
    await using node = await startFakeNode();
    node.reply('sentinel', "-ERR unknown command 'SENTINEL'\r\n");
    const addresses = { $SENTINEL: flags[2]?.split(',')[0] ?? '', $NODE: `${node.host}:${node.port}` };
    const input = argv.map((one) => (one in addresses ? addresses[one as keyof typeof addresses] : one));
    const { stdout } = await runProgram(['doctor', '--json', ...input]);
    expect(JSON.parse(stdout)).toEqual({
      error: { code, message: expect.stringMatching(message) as unknown },
    });
  });

  it('names the responsible variable in a connection error', async () => {
    const input = { SWITCHMASTER_SENTINEL_TLS: '1', SWITCHMASTER_TIMEOUT_MS: '200' };
    const { stderr } = await runProgram(flags, { env: input });
    // A plaintext server ignores the handshake or replies with an error, depending on its version.
    expect(stderr).toMatch(/(no TLS handshake|does not use TLS) .*remove SWITCHMASTER_SENTINEL_TLS\.$/m);
  });
});
