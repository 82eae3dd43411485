import type { LostRun } from '@switchmaster/testing';
import type { ClientStats } from './client-host.ts';
import type { Plan } from './plan.ts';

/** Everything observed in an episode that the invariant checks need. */
export interface EpisodeRecord {
  readonly plan: Plan;
  /** When the first fault began, by `performance.now()`. */
  readonly beganMs: number;
  /** When a node was selected for promotion, became master, or stopped being master. */
  readonly masterChangesMs: readonly number[];
  readonly clientStats: readonly Pick<ClientStats, 'client' | 'stats'>[];
  /**
   * The longest event-loop stall of this process, which proxies the replication. The clients run in a
   * separate process.
   */
  readonly maxStallMs: number;
}

/**
 * A replica is promoted 50 ms after it is selected. This process proxies the replication, so after a stall of
 * this length the replica may still be missing writes when it is promoted.
 */
const stallThresholdMs = 40;

/** Whether a crash or stalled replication explains lost writes. */
export function isLossExpected({ plan, maxStallMs }: Pick<EpisodeRecord, 'plan' | 'maxStallMs'>): boolean {
  return (
    plan.mayLose ||
    (maxStallMs >= stallThresholdMs && plan.steps.some(({ fault }) => fault.risk === 'planned'))
  );
}

/**
 * Whether a sentinel was reset during or after a failover. It can then keep the old master with the new config epoch, or
 * forget a replica that still follows the old master. Sentinel repairs neither.
 */
export function isResetAfterSelection(events: readonly { readonly channel: string }[]): boolean {
  const channels = events.map(({ channel }) => channel);
  const selected = channels.indexOf('+selected-slave');
  return selected >= 0 && channels.includes('+reset-master', selected);
}

/** Tolerance for the observer noticing a new master late, especially on a busy machine. */
const toleranceMs = 300;
/** A connected replica has every write after this time. */
const replicationLagMs = 1000;

/** Describes each violated invariant. */
export function violations(record: EpisodeRecord): string[] {
  const { beganMs, masterChangesMs, clientStats } = record;
  return clientStats.flatMap(({ client, stats }) => {
    const { hung, lost, lostRuns } = stats;
    const messages: string[] = [];
    if (hung > 0) messages.push(`${client}: ${hung} writes never got a reply`);
    if (lost > 0 && resendsDeletes(client)) messages.push(`${client}: ${lost} deleted entries reappeared`);
    else if (lost > 0 && !isLossExpected(record))
      messages.push(`${client}: ${lost} acknowledged writes lost without a crash`);
    else
      for (const run of lostRuns)
        if (!isExplained(run, beganMs, masterChangesMs))
          messages.push(`${client}: ${describe(run, beganMs)}`);
    return messages;
  });
}

/** The cache store resends recent deletes after a crash, so it must never lose one. */
function resendsDeletes(client: string): boolean {
  return client === 'cache-manager';
}

/**
 * A crashed master loses all writes from some point on, and its successor loses none. A sequence of lost
 * writes must therefore end at a master change.
 */
function isExplained(run: LostRun, beganMs: number, masterChangesMs: readonly number[]): boolean {
  if (run.fromMs < beganMs - replicationLagMs) return false;
  return masterChangesMs.some(
    (changeMs) => run.toMs <= changeMs + toleranceMs && (run.untilMs ?? Infinity) >= changeMs - toleranceMs,
  );
}

function describe({ count, fromMs, toMs, untilMs }: LostRun, beganMs: number): string {
  const at = (ms: number | undefined): string =>
    ms === undefined ? 'never' : `${(ms - beganMs).toFixed()} ms`;
  return `${count} acknowledged writes lost outside a master change (acknowledged from ${at(fromMs)} to ${at(toMs)}; next surviving write: ${at(untilMs)})`;
}
