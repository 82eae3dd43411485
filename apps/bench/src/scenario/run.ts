import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, type Observer, startCluster } from '@switchmaster/testing';
import type { ClientSpec } from '../clients/types.ts';
import { type Failover, readFailover } from './failover.ts';
import type { WriterResult, Mode } from './messages.ts';
import type { Scenario } from './scenarios.ts';
import { WriterProcess } from './writer-process.ts';

/** How long the clients write before the fault. */
export const warmUpMs = 1000;

const frameMs = 80;
/** A client has recovered once this many consecutive progress reports show new acknowledgements. */
const recoveredAfterReports = 10;

/** One run of a scenario: a fault, and the clients that write during it. Timestamps are Unix milliseconds. */
export interface ScenarioRun {
  readonly scenario: Scenario;
  readonly writers: readonly WriterProcess[];
  readonly observer: Observer;
  /** `host:port`. */
  readonly oldMaster: string;
  /** When the fault was injected or, during warm-up, when it is due. */
  readonly faultAt: number;
  /** `undefined` while the run is in progress. */
  readonly endAt?: number;
  /** Set once the writes have been verified. */
  readonly results?: ReadonlyMap<WriterProcess, WriterResult>;
}

export interface ScenarioRunOptions {
  readonly scenario: Scenario;
  readonly clients: readonly ClientSpec[];
  readonly mode: Mode;
  /** Called many times a second. */
  readonly onFrame?: (run: ScenarioRun) => void;
}

/** Starts a deployment, injects the fault while the clients write, and verifies their writes. */
export async function runScenario(options: ScenarioRunOptions): Promise<ScenarioRun> {
  const { scenario, clients, mode } = options;
  await using cluster = await startCluster({ downAfterMs: 1000, ...scenario.cluster });
  await using observer = await cluster.observe();
  const opened: AsyncDisposable[] = [];
  const open = <T extends AsyncDisposable>(resource: T): T => {
    opened.push(resource);
    return resource;
  };
  try {
    const prepared = await scenario.prepare?.(cluster);
    if (prepared) open(prepared);
    const master = await cluster.master();
    const writers: WriterProcess[] = [];
    for (const { name, startProxy } of clients) {
      const { host, port } = startProxy ? open(await startProxy(cluster)).address : master;
      const deployment = { name: cluster.name, sentinels: cluster.sentinels, address: { host, port } };
      writers.push(open(new WriterProcess({ clientName: name, deployment, mode })));
    }
    await Promise.all(writers.map((writer) => writer.connect()));
    return await injectFault(options, cluster, {
      scenario,
      writers,
      observer,
      oldMaster: master.address,
      faultAt: 0,
    });
  } finally {
    await Promise.all(opened.map((resource) => resource[Symbol.asyncDispose]()));
  }
}

async function injectFault(
  { onFrame, mode }: ScenarioRunOptions,
  cluster: Cluster,
  ready: ScenarioRun,
): Promise<ScenarioRun> {
  const { scenario, writers, oldMaster } = ready;
  let run = { ...ready, faultAt: clockMs() + warmUpMs };
  const pollUntil = async (isOver: () => boolean): Promise<void> => {
    while (!isOver()) {
      for (const writer of writers) writer.throwIfExited();
      onFrame?.(run);
      await sleep(frameMs);
    }
  };
  await Promise.all(writers.map((writer) => writer.call('write')));
  await pollUntil(() => clockMs() >= run.faultAt);

  run = { ...run, faultAt: clockMs() };
  let isDone = false;
  const fault = scenario.fault(cluster, cluster.node(oldMaster)).finally(() => (isDone = true));
  await Promise.all([fault, pollUntil(() => isDone && hasEnded(run))]);

  const ended: ScenarioRun = { ...run, endAt: clockMs() };
  onFrame?.(ended);
  const master = await finalMaster(cluster, mode);
  const results = writers.map(async (writer) => [writer, await writer.stop(master)] as const);
  return { ...ended, results: new Map(await Promise.all(results)) };
}

/** Unix time in fractional milliseconds, comparable between processes. */
function clockMs(): number {
  return performance.timeOrigin + performance.now();
}

export function failoverOf({ observer, faultAt, oldMaster }: ScenarioRun): Failover {
  return readFailover(observer, faultAt, oldMaster);
}

/** Whether all clients have recovered or the time limit is reached. */
function hasEnded(run: ScenarioRun): boolean {
  const { minMs, maxMs, demotes } = run.scenario;
  const sinceMs = clockMs() - run.faultAt;
  if (sinceMs >= maxMs) return true;
  // A client that stays on the old master looks healthy until the demotion forces it to reconnect.
  const fromMs = demotes ? failoverOf(run).demotedMs : 0;
  if (sinceMs < minMs || fromMs === undefined) return false;
  return run.writers.every(({ progress }) => {
    const latest = progress.slice(-recoveredAfterReports);
    if ((latest[0]?.at ?? 0) < run.faultAt + fromMs) return false;
    return latest.every(({ acked }, i) => i === 0 || acked > (latest[i - 1]?.acked ?? 0));
  });
}

/** A read scenario has no writes to verify, and may end without a master. */
async function finalMaster(cluster: Cluster, mode: Mode): Promise<{ host: string; port: number }> {
  const first = cluster.nodes.find(({ state }) => state === 'running');
  return mode === 'reads' && first ? first : await cluster.master();
}
