import { Readable } from 'node:stream';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { type Cluster, eventually, startCluster } from '@switchmaster/testing';
import { it } from 'vitest';
import { headlineOf } from '../../src/diagnosis/headline.ts';
import { type Diagnosis, runRules } from '../../src/diagnosis/run-rules.ts';
import { monitoringSentinels, sortSnapshot } from '../../src/snapshot/snapshot.ts';
import { assertNoLeaks, optionsFor, takeSnapshot } from '../doctor-support.ts';
import { runProgram } from '../program.ts';
import { flagsOf } from '../switchover-support.ts';
import { Operator } from './operator.ts';
import {
  causeOutage,
  configuredDownAfterMs,
  keys,
  type Scenario,
  scenarioOf,
  survivingKeys,
} from './scenario.ts';

assertNoLeaks();

/*
 * An operator follows the doctor's advice to the letter in random outages, and knows only which nodes have an
 * append-only file. SWITCHMASTER_SEEDS=200 runs the seeds 1 to 200.
 */
const seedCount = Number(process.env['SWITCHMASTER_SEEDS'] ?? 0);
const seeds = seedCount > 0 ? Array.from({ length: seedCount }, (_, i) => i + 1) : [1, 2, 3, 11, 66];
const scenarios = seeds.map(scenarioOf);

const diagnose = async (cluster: Cluster) =>
  sortSnapshot(await takeSnapshot(optionsFor(cluster, { connectTimeoutMs: 5000, commandTimeoutMs: 5000 })));

/** Runs a command on a terminal that answers yes. Returns its output. */
async function run(cluster: Cluster, command: string): Promise<string> {
  const stdin = Object.assign(Readable.from(['y\n']), { isTTY: true });
  const { stdout } = await runProgram([command, '--timeout-ms', '5000', ...flagsOf(cluster)], { stdin });
  return stdout;
}

/** Follows the advice once. Returns the output of what was run. */
async function follow(cluster: Cluster, scenario: Scenario, outage: Diagnosis): Promise<string[]> {
  const [, master] =
    /If the master (\S+) has an append-only file with all its data, start it/.exec(outage.todo) ?? [];
  if (master !== undefined && scenario.masterHasAof) return await cluster.restart(master).then(() => []);
  const [, replicas] = /"switchmaster pause".* start the replicas? (.*?)\. Then/.exec(outage.todo) ?? [];
  if (replicas !== undefined) {
    const output = await run(cluster, 'pause');
    for (const address of replicas.match(/[^ ,]+:\d+/g) ?? []) await cluster.restart(address);
    return [output];
  }
  if (scenario.usesRepair && outage.todo.includes('"switchmaster repair"'))
    return [await run(cluster, 'repair')];
  return await new Operator().follow(outage);
}

it.concurrent.for(scenarios)(
  'keeps the newest surviving data with seed $seed',
  { timeout: 240_000 },
  async (scenario, { expect, skip }) => {
    requireLoopbacks({ skip });
    const nodeConfig = { appendonly: 'yes', appendfsync: 'no' };
    const options = { replicas: scenario.replicas.length, downAfterMs: 10_000, startTimeoutMs: 60_000 };
    await using cluster = await startCluster({ addressing: 'hosts', nodeConfig, ...options });
    await causeOutage(cluster, scenario);

    const log = [JSON.stringify(scenario)];
    const awaitWrites = async (): Promise<void> => {
      const { outage, writable } = headlineOf(await diagnose(cluster));
      if (outage && outage.todo !== log.at(-1)) log.push(outage.todo);
      if (outage) log.push(...(await follow(cluster, scenario, outage)));
      expect(writable, log.join('\n')).toBe(true);
    };
    await eventually(awaitWrites, { timeoutMs: 90_000, intervalMs: 1000 });

    for (const server of [...cluster.sentinelHandles, ...cluster.nodes])
      if (server.state === 'stopped') await cluster.restart(server.address);
    const settle = async (): Promise<void> => {
      const snapshot = await diagnose(cluster);
      for (const finding of runRules(snapshot)) {
        if (finding.rule === 'paused') await run(cluster, 'resume');
        if (['stale-master', 'wrong-master'].includes(finding.rule))
          log.push(...(await new Operator().follow(finding)));
      }
      const master = await cluster.master();
      const state = {
        masters: snapshot.nodes.filter(({ role }) => role === 'master').length,
        written: await master.command('SET', 'afterwards', 'value'),
        keys: await Promise.all(cluster.nodes.map((node) => node.command('EXISTS', 'afterwards', ...keys))),
        priorities: await Promise.all(
          cluster.nodes.map((node) => node.command('CONFIG', 'GET', 'replica-priority')),
        ),
        downAfter: monitoringSentinels(snapshot).map((one) => one.master.get('down-after-milliseconds')),
      };
      expect(state, log.join('\n')).toEqual({
        masters: 1,
        written: 'OK',
        keys: cluster.nodes.map(() => 1 + survivingKeys(scenario)),
        priorities: [{ priority: 100 }, ...scenario.replicas].map(({ priority }) => [
          'replica-priority',
          String(priority),
        ]),
        downAfter: cluster.sentinels.map(() => String(configuredDownAfterMs(scenario))),
      });
    };
    await eventually(settle, { timeoutMs: 45_000, intervalMs: 1000 });
  },
);
