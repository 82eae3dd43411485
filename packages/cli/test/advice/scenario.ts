import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type ClusterNode, eventually } from '@switchmaster/testing';
import { cli, flagsOf } from '../switchover-support.ts';

/** What happens to a replica. `cut-off` and `stopped-first` miss the second batch of writes. */
type ReplicaFault = 'none' | 'cut-off' | 'stopped-first' | 'stopped-last';

/**
 * The state of the sentinels when the operator arrives.
 *
 * - `due`: they fail over within seconds. `slow`: within a minute. `paused`: not before `resume`.
 * - `minority`: two of three are down.
 * - `too-late`, `restarted`: they marked the master as down so late that no replica is eligible.
 */
type SentinelState = 'due' | 'slow' | 'paused' | 'minority' | 'too-late' | 'restarted';

interface ReplicaScenario {
  readonly hasAof: boolean;
  readonly priority: number;
  readonly fault: ReplicaFault;
  /** Whether it is restarted before the operator arrives, if it was stopped. */
  readonly restarts: boolean;
}

/** A crash of the master, combined with other faults. */
export interface Scenario {
  readonly seed: number;
  readonly masterHasAof: boolean;
  readonly replicas: readonly ReplicaScenario[];
  readonly sentinels: SentinelState;
  /** The time between the crash and the operator's arrival. */
  readonly delayMs: number;
  /** Whether the operator runs `switchmaster repair` or the printed commands. */
  readonly usesRepair: boolean;
}

const batchSize = 50;
export const keys: readonly string[] = Array.from({ length: 2 * batchSize }, (_, i) => `key ${i}`);

const downAfterMs: Readonly<Record<SentinelState, number>> = {
  ...{ due: 10_000, slow: 60_000, paused: 5000 },
  ...{ minority: 5000, 'too-late': 1000, restarted: 1000 },
};

export function scenarioOf(seed: number): Scenario {
  let draws = 0;
  const pick = <T>(...values: readonly T[]): T =>
    values[createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % values.length] as T;
  const sentinels = pick<SentinelState>('due', 'slow', 'paused', 'minority', 'too-late', 'restarted');
  const isLate = sentinels === 'too-late' || sentinels === 'restarted';
  const replicas = Array.from({ length: pick(1, 2, 2, 2) }, () => ({
    hasAof: pick(true, false),
    priority: pick(100, 100, 100, 10, 0),
    fault: pick<ReplicaFault>('none', 'none', 'cut-off', 'stopped-first', 'stopped-last'),
    // A restarted replica is eligible again, so late sentinels would promote it before the operator arrives.
    restarts: pick(false, !isLate),
  }));
  const delayMs = isLate ? 13_000 : sentinels === 'due' ? 2500 : pick(2500, 7000);
  return {
    seed,
    masterHasAof: pick(true, false),
    replicas,
    sentinels,
    delayMs,
    usesRepair: pick(true, false),
  };
}

/** How many keys the best surviving copy has, in memory or on disk. */
export function survivingKeys({ masterHasAof, replicas }: Scenario): number {
  const copies = replicas.map(({ hasAof, fault }) => {
    if (fault.startsWith('stopped') && !hasAof) return 0;
    return fault === 'cut-off' || fault === 'stopped-first' ? batchSize : keys.length;
  });
  return Math.max(masterHasAof ? keys.length : 0, ...copies);
}

export function configuredDownAfterMs({ sentinels }: Scenario): number {
  return downAfterMs[sentinels];
}

/** Writes two batches of keys, with the scenario's faults in between, and kills the master. Every node starts with an AOF. */
export async function causeOutage(cluster: Cluster, scenario: Scenario): Promise<void> {
  const [master, ...nodes] = cluster.nodes as [ClusterNode, ...ClusterNode[]];
  const replicas = scenario.replicas.map((replica, i) => ({ ...replica, node: nodes[i] as ClusterNode }));
  const withFault = (fault: ReplicaFault): ClusterNode[] =>
    replicas.filter((replica) => replica.fault === fault).map(({ node }) => node);
  for (const { node, hasAof, priority } of [
    { node: master, hasAof: scenario.masterHasAof, priority: 100 },
    ...replicas,
  ])
    await configure(node, hasAof, priority);
  await setDownAfter(cluster, scenario.sentinels === 'too-late' ? 60_000 : configuredDownAfterMs(scenario));
  await write(master, keys.slice(0, batchSize), nodes);

  for (const node of withFault('stopped-first')) await cluster.kill(node);
  for (const node of withFault('cut-off')) {
    await node.command('CONFIG', 'SET', 'masterauth', 'wrong');
    await node.command('CLIENT', 'KILL', 'TYPE', 'master');
  }
  if (scenario.sentinels === 'paused') await cli(['pause', ...flagsOf(cluster)]);
  const stopped = { minority: [1, 2], restarted: [0, 1, 2] }[scenario.sentinels as string] ?? [];
  for (const i of stopped) await cluster.stopSentinel(i);
  // Elapsed time is the input here. Servers report in whole seconds who stopped first.
  await sleep(4000);
  await write(master, keys.slice(batchSize), [...withFault('none'), ...withFault('stopped-last')]);
  await cluster.kill(master);

  for (const node of withFault('stopped-last')) await cluster.kill(node);
  for (const node of withFault('cut-off')) await node.command('CONFIG', 'SET', 'masterauth', '');
  const restarts = replicas.filter((one) => one.restarts && one.fault.startsWith('stopped'));
  await Promise.all([sleep(scenario.delayMs), ...restarts.map(({ node }) => cluster.restart(node))]);
  if (scenario.sentinels === 'too-late') await setDownAfter(cluster, configuredDownAfterMs(scenario));
  if (scenario.sentinels === 'restarted')
    for (const { address } of cluster.sentinelHandles) await cluster.restart(address);
}

async function configure(node: ClusterNode, hasAof: boolean, priority: number): Promise<void> {
  // After its first sync, a replica rewrites its append-only file.
  await eventually(async () => {
    const info = (await node.command('INFO', 'persistence')) as string;
    if (/aof_rewrite_(in_progress|scheduled):1/.test(info)) throw new Error('The AOF is being rewritten.');
  });
  await node.command('CONFIG', 'SET', 'appendonly', hasAof ? 'yes' : 'no');
  await node.command('CONFIG', 'SET', 'replica-priority', priority);
  await node.command('CONFIG', 'REWRITE');
}

async function write(
  master: ClusterNode,
  batch: readonly string[],
  replicas: readonly ClusterNode[],
): Promise<void> {
  await master.command('MSET', ...batch.flatMap((key) => [key, 'value']));
  for (const replica of replicas) {
    await eventually(async () => {
      if ((await replica.command('EXISTS', ...batch)) !== batch.length)
        throw new Error('Not replicated yet.');
    });
  }
}

async function setDownAfter({ sentinelHandles, name }: Cluster, ms: number): Promise<void> {
  for (const sentinel of sentinelHandles)
    await sentinel.command('SENTINEL', 'SET', name, 'down-after-milliseconds', ms);
}
