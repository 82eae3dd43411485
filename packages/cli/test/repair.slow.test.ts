import { setMaxListeners } from 'node:events';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { headlineOf } from '../src/diagnosis/headline.ts';
import { endOutage, recoveryFor, takeSnapshot } from '../src/commands/repair/end-outage.ts';
import { Operator } from './advice/operator.ts';
import { assertNoLeaks, findings, ofRule, optionsFor } from './doctor-support.ts';
import { runProgram } from './program.ts';
import { flagsOf, pollOften } from './switchover-support.ts';

assertNoLeaks();

/* The tests share one deployment and run in order. Its sentinels are too slow to fail over by themselves. */
let cluster: Cluster;
let master: ClusterNode;
const { signal } = new AbortController();
setMaxListeners(0, signal);

beforeAll(async () => {
  cluster = await startCluster({
    downAfterMs: 60_000,
    nodeConfig: { appendonly: 'yes' },
    nodePassword: 'secret',
  });
  master = await cluster.master();
  await pollOften(cluster);
});
afterAll(() => cluster.stop());

const options = () => optionsFor(cluster, { node: { password: 'secret' } });
const headline = async () => headlineOf(await takeSnapshot(options(), signal));
const repair = () =>
  runProgram(['repair', '--yes', '--json', '--timeout-ms', '1000', ...flagsOf(cluster)], {
    env: { SWITCHMASTER_NODE_PASSWORD: 'secret' },
  });
const expectWritable = () => eventually(async () => expect((await headline()).writable).toBe(true));

it('ends a CLIENT PAUSE, which the doctor reports as an outage', async () => {
  await master.command('CLIENT', 'PAUSE', 30_000, 'WRITE');
  await eventually(async () => expect((await headline()).text).toContain('has paused writes'));
  expect(await repair()).toMatchObject({ code: 0 });
  await expectWritable();
});

it("warns about a long ping period, until the doctor's advice is followed", async () => {
  await master.command('CONFIG', 'SET', 'repl-ping-replica-period', 3600);
  const { code, stderr } = await repair();
  expect(stderr).toContain('Warning: repl-ping-replica-period is 3600');
  expect(code).toBe(0);
  for (const finding of ofRule('ping-period', await findings(cluster, options())))
    await new Operator({ password: 'secret' }).follow(finding);
  expect((await repair()).stderr).not.toContain('repl-ping-replica-period');
});

it('only warns about a short repl-timeout, which the doctor accepts too', async () => {
  await master.command('CONFIG', 'SET', 'repl-timeout', 5);
  const { code, stderr } = await repair();
  const found = ofRule('ping-period', await findings(cluster, options()));
  await master.command('CONFIG', 'SET', 'repl-timeout', 60);
  expect(stderr).toContain('Warning: repl-ping-replica-period is 10');
  expect(code).toBe(0);
  expect(new Set(found.map(({ severity }) => severity))).toEqual(new Set(['note']));
});

it('does not let --yes answer whether a hung master is really gone', async () => {
  await cluster.freeze(master);
  await eventually(async () => expect((await headline()).writable).toBe(false));
  const { code, stdout } = await repair();
  await cluster.thaw(master);
  expect(stdout).toContain('--yes cannot answer the following question');
  expect(code).toBe(1);
  await expectWritable();
});

it('promotes nothing if the master returns before the commands run', async () => {
  await cluster.kill(master);
  const recovery = await eventually(async () => {
    const found = recoveryFor(await takeSnapshot(options(), signal));
    if (!found) throw new Error('The doctor sees no outage yet.');
    return found;
  });
  await cluster.restart(master);
  await expectWritable();
  expect(await endOutage(options(), recovery, signal)).toEqual([expect.stringContaining('has changed')]);
  expect((await cluster.settled()).address).toBe(master.address);
});

it('switches the sentinels to a node that was promoted by hand, and keeps their password', async () => {
  const [promoted, other] = (await cluster.replicas()) as [ClusterNode, ClusterNode];
  await promoted.command('REPLICAOF', 'NO', 'ONE');
  for (const node of [master, other]) await node.command('REPLICAOF', promoted.host, promoted.port);
  const { stdout } = await repair();
  expect(JSON.parse(stdout)).toEqual({
    verdict: 'repaired',
    fixes: [{ kind: 'promote', at: promoted.address }],
    reasons: [],
  });
  expect((await cluster.settled()).address).toBe(promoted.address);
  expect(await other.command('CONFIG', 'GET', 'replica-priority')).toEqual(['replica-priority', '100']);
});
