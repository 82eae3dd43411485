import * as fc from 'fast-check';
import { baseHistory, between, sometimes, writers } from './arbitraries.ts';
import { describe, isRefusedByCheck } from '../checkers/judge.ts';
import type { Deployment } from '../servers/deployment.ts';
import type { RedisNode } from '../servers/redis-node.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

/** No replica confirms anything for a while. The master stays up. */
export interface ShortageHistory extends BaseHistory {
  readonly fault: 'crash' | 'freeze' | 'cut';
  readonly faultMs: number;
  /** When the application starts, relative to the fault. */
  readonly startMs: number;
  /** When the clients lose their connections: relative to the fault, or with the reply to the first write after it. */
  readonly dropsAtMs: number | 'write' | undefined;
}

const faultAtMs = 1000;
/** The last write that is sent without a check has run by then. */
const noticeMs = 1000;
/** A replica reconnects and synchronizes within this time. */
const recoveryMs = 3000;

const durableWriter = (timeoutMs: fc.Arbitrary<number | 'none'>) =>
  fc.record({ ...writers, client: fc.constant('durable' as const), timeoutMs });

export const shortageHistories: fc.Arbitrary<ShortageHistory> = fc.record({
  ...baseHistory({ nodes: fc.constantFrom(2, 3), wantsReplicas: sometimes(4, fc.constant(true), false) }),
  writers: fc.tuple(durableWriter(fc.constantFrom(500, 10_000, 15_000)), durableWriter(fc.constant('none'))),
  fault: fc.constantFrom('crash', 'freeze', 'cut'),
  // The limits are one and two timeouts.
  faultMs: fc.oneof(between(50, 2000), between(2000, 15_000), between(15_000, 40_000)),
  startMs: fc.oneof(fc.constant(-faultAtMs), between(0, 3000)),
  dropsAtMs: sometimes(2, fc.oneof(fc.constant('write' as const), between(0, 25_000)), undefined),
});

export function* shortageScript(simulation: Simulation, history: ShortageHistory): Script {
  const { world } = simulation;
  const { faultMs, startMs, dropsAtMs } = history;
  const master = world.node('A');
  world.clock.after(faultAtMs, () => stopReplicas(world, master, history));
  world.clock.after(faultAtMs + faultMs, () => world.clearFaults());
  const drop = (): void => master.breakConnections();
  if (dropsAtMs === 'write') world.clock.after(faultAtMs, () => master.afterWrite.push(drop));
  else if (dropsAtMs !== undefined && dropsAtMs < faultMs) world.clock.after(faultAtMs + dropsAtMs, drop);
  for (const writer of simulation.writers) writer.denseUntil = faultAtMs + noticeMs;
  yield faultAtMs + startMs;
  simulation.startApplication();
  yield Math.max(0, faultMs - startMs) + recoveryMs;
  yield* simulation.finish(() => world.agreedMaster());
  judgeRuns(simulation, master, history);
  judgeErrors(simulation, history);
}

function stopReplicas(world: Deployment, master: RedisNode, { fault, faultMs }: ShortageHistory): void {
  world.trace?.log('fault', `${fault}: all replicas, for ${faultMs} ms`);
  for (const replica of world.nodes.filter((node) => node !== master)) {
    if (fault === 'cut') world.network.cut(replica.name, master.name);
    else replica[fault]();
  }
}

/** A client that starts during the shortage has no write that precedes its first check. */
function judgeRuns({ checker }: Simulation, master: RedisNode, { startMs, faultMs }: ShortageHistory): void {
  const from = faultAtMs + (startMs < 0 ? noticeMs : 0);
  const run = master.runs.find(({ at }) => at > from && at < faultAtMs + faultMs);
  if (run) checker.fail('no write without a replica', `${run.tag} ran at ${run.at.toFixed(1)}`);
}

/** The general judge allows any error near a fault of a node. */
function judgeErrors(simulation: Simulation, { faultMs }: ShortageHistory): void {
  for (const write of simulation.writers.flatMap(({ writes }) => writes).filter(isRefusedByCheck)) {
    const { timeoutMs = 10_000 } = write.writer.setup;
    const isDue = timeoutMs !== 'none' && (write.repliedAt ?? 0) >= faultAtMs + 2 * timeoutMs - 100;
    if (!isDue || write.calledAt > faultAtMs + faultMs + recoveryMs)
      simulation.checker.fail('only a pause', describe(write, []));
  }
}
