import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { type Cluster, type ClusterNode, connectRedis, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { assertNoLeaks, longTimeoutFlag } from './doctor-support.ts';
import { cli, type CliResult, flagsOf } from './switchover-support.ts';

assertNoLeaks();

let cluster: Cluster;
let master: ClusterNode;
let candidate: ClusterNode;
let other: ClusterNode;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 2, downAfterMs: 30_000 });
  [master, candidate, other] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode];
});
afterAll(() => cluster.stop());

const passwords = ['old-secret', 'new-secret'];
const secrets = passwords.flatMap((one) => [one, createHash('sha256').update(one).digest('hex')]);
const [old, next, both] = ['>old-secret', '>new-secret', '>old-secret >new-secret'];

/** The ACL rules of the user on the master, the candidate and the other replica. `null` deletes the user. */
type Rules = readonly [string, string | null, string | null];

async function setUser(node: ClusterNode, rules: string | null): Promise<void> {
  if (rules === null) await node.command('ACL', 'DELUSER', 'app');
  else await node.command('ACL', 'SETUSER', 'app', 'reset', 'on', '~*', '+@all', ...rules.split(' '));
}

/** Runs the CLI while a client is logged in to the master. */
async function runWith([onMaster, onCandidate, onOther]: Rules, ...argv: string[]): Promise<CliResult> {
  await setUser(master, old);
  const { host, port } = master;
  using _ = await connectRedis({ host, port, username: 'app', password: 'old-secret' });
  await Promise.all([setUser(master, onMaster), setUser(candidate, onCandidate), setUser(other, onOther)]);
  const result = await cli([...argv, ...flagsOf(cluster), longTimeoutFlag]);
  expect(secrets.filter((one) => (result.stdout + result.stderr).includes(one))).toEqual([]);
  return result;
}

function dryRun(rules: Rules, ...flags: string[]): Promise<CliResult> {
  return runWith(rules, 'switchover', '--dry-run', '--to', candidate.address, ...flags);
}

const warningsOf = ({ stderr }: CliResult): string[] => stderr.match(/^Warning: .*(log in|'app').*/gm) ?? [];

it.each<[string, Rules, string]>([
  ['a password was added only on the master', [both, old, old], "lacks one of the master's passwords"],
  [
    'a password was replaced except on the candidate',
    [next, old, next],
    "lacks one of the master's passwords",
  ],
  [
    'the user has no password on the candidate',
    [old, 'resetpass', old],
    "lacks one of the master's passwords",
  ],
  ['the user is disabled on the candidate', [old, `${old} off`, old], 'is disabled'],
  ['the user is disabled everywhere', ['off', 'off', 'off'], 'is disabled'],
  ['the user is missing on the candidate', [old, null, old], 'does not exist'],
])('a switchover is refused if %s', async (_, rules, what) => {
  const { exitCode, stdout } = await dryRun(rules, '--json');
  expect(JSON.parse(stdout)).toEqual({
    verdict: 'unsafe',
    reasons: [expect.stringMatching(`'app', but that user ${what} at .*${candidate.address}`)],
    isForceable: true,
  });
  expect(exitCode).toBe(1);
});

it.each<[string, Rules, boolean]>([
  ['only on the candidate', [old, `${old} off`, old], true],
  ['everywhere', ['off', 'off', 'off'], false],
  ['on the candidate, and missing on the other replica', [old, `${old} off`, null], false],
])('a refusal suggests --to only if that can help: the user is disabled %s', async (_, rules, helps) => {
  const { exitCode, stdout } = await dryRun(rules, '--json');
  expect([exitCode, stdout.includes('--to')]).toEqual([1, helps]);
});

it.each<[string, Rules]>([
  ['the users are the same', [old, old, old]],
  ['every node has both passwords', [both, '>new-secret >old-secret', both]],
  ['every node has nopass', ['nopass', 'nopass', 'nopass']],
])('a switchover is allowed if %s', async (_, rules) => {
  const result = await dryRun(rules);
  expect(warningsOf(result)).toEqual([]);
  expect(result.exitCode).toBe(0);
});

it.each<[string, Rules, string]>([
  ['the replicas got the new password first', [old, both, both], 'has different permissions or passwords'],
  ['the master lost the old password first', [next, both, both], 'has different permissions or passwords'],
  ['only the candidate has nopass', [old, 'nopass', old], 'has different permissions or passwords'],
  ['only the master has nopass', ['nopass', old, old], 'has nopass on the master and needs a password'],
  ['the permissions differ', [old, `${old} -set`, old], 'has different permissions or passwords'],
  ['only another replica lacks a password', [both, both, old], "lacks one of the master's passwords"],
  ['only another replica lacks the user', [old, old, null], 'does not exist'],
])('a switchover only warns if %s', async (_, rules, what) => {
  const result = await dryRun(rules);
  expect(warningsOf(result)).toEqual([expect.stringContaining(`'app', but that user ${what}`)]);
  expect(result.exitCode).toBe(0);
});

it('--force turns the refusal into a warning', async () => {
  const result = await dryRun([both, old, old], '--force');
  expect(warningsOf(result)).toEqual([expect.stringContaining("lacks one of the master's passwords")]);
  expect(result.exitCode).toBe(0);
});

it.each([
  ['ACL GETUSER', 'master', '-acl +acl|setuser'],
  ['ACL GETUSER', 'candidate', '-acl +acl|setuser'],
  ['CLIENT LIST', 'master', '-client +client|pause +client|unpause +client|kill'],
])('a user who may not run %s on the %s gets a warning, and is not refused', async (_, where, rules) => {
  const node = where === 'master' ? master : candidate;
  await using stack = new AsyncDisposableStack();
  await node.command('ACL', 'SETUSER', 'default', ...rules.split(' '));
  stack.defer(async () => void (await node.command('ACL', 'SETUSER', 'default', '+@all')));
  const result = await dryRun([old, old, old]);
  expect(warningsOf(result)).toEqual([
    expect.stringContaining(`It is unknown whether the clients can log in to ${candidate.address}.`),
  ]);
  expect(result.exitCode).toBe(0);
});

it("the manual's check before SENTINEL FAILOVER fails if any replica lacks a password", async () => {
  const manual = await readFile(new URL('../../../docs/operations.md', import.meta.url), 'utf8');
  const argv =
    /### Start a failover safely[^]*?`switchmaster (doctor[^`]*)`/.exec(manual)?.[1]?.split(/\s+/) ?? [];
  expect(await runWith([both, both, both], ...argv)).toMatchObject({ exitCode: 0 });
  const { exitCode, stdout } = await runWith([both, both, old], ...argv);
  expect(stdout).toContain("'app'");
  expect(exitCode).toBe(1);
});

it('--yes does not skip the refusal', async () => {
  const { exitCode, stdout } = await runWith(
    [both, old, both],
    'switchover',
    '--yes',
    '--to',
    candidate.address,
  );
  expect(stdout).toMatch(/Nothing was changed[^]*'app'[^]*--to[^]*Pass --force/);
  expect(exitCode).toBe(1);
  expect(await master.role()).toBe('master');
});
