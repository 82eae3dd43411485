import type { LostRun, WriterStats } from '@switchmaster/testing';
import type { Plan } from './plan.ts';

/** What a client did in an episode. */
export interface Account {
  readonly client: string;
  readonly figures: Omit<WriterStats, 'acks'>;
}

/** What is known of an episode, from outside. */
export interface Evidence {
  readonly plan: Plan;
  /** When the first fault began, by `performance.now()`. */
  readonly beganMs: number;
  /** When a node was chosen as the master, became one, or was one no longer. */
  readonly masteryChangesMs: readonly number[];
  readonly accounts: readonly Account[];
  /** The longest time for which this process stood still. Its proxies carry the replication. */
  readonly stoodStillMs: number;
}

/** A replica is promoted 50 ms after it was chosen. After a standstill this long it lacks writes by then. */
const tooStillMs = 40;

/** Whether a crash, or a standstill of the replication, explains that acknowledged writes are lost. */
export function isExcused({ plan, stoodStillMs }: Pick<Evidence, 'plan' | 'stoodStillMs'>): boolean {
  return (
    plan.mayLose || (stoodStillMs >= tooStillMs && plan.steps.some(({ fault }) => fault.cost === 'planned'))
  );
}

/** The observer sees a new master late, above all on a busy machine. */
const slackMs = 300;
/** A connected replica has every write after this time. */
const replicationLagMs = 1000;

/** What should not have happened, in words. */
export function violations(evidence: Evidence): string[] {
  const { beganMs, masteryChangesMs, accounts } = evidence;
  return accounts.flatMap(({ client, figures }) => {
    const { hung, lost, lostRuns } = figures;
    const found: string[] = [];
    if (hung > 0) found.push(`${client}: ${hung} writes never had an answer`);
    if (lost > 0 && repeatsDeletes(client)) found.push(`${client}: ${lost} deleted entries are back`);
    else if (lost > 0 && !isExcused(evidence))
      found.push(`${client}: ${lost} acknowledged writes lost without a crash`);
    else
      for (const run of lostRuns)
        if (!isExplained(run, beganMs, masteryChangesMs)) found.push(`${client}: ${describe(run, beganMs)}`);
    return found;
  });
}

/** After a crash, a store repeats its latest deletes: nothing excuses one that is forgotten. */
function repeatsDeletes(client: string): boolean {
  return client === 'cache-manager';
}

/**
 * A master that crashes loses its latest writes: all that it acknowledged from some moment on. Its successor loses none. So a
 * run of lost writes has to end when the master changed.
 */
function isExplained(run: LostRun, beganMs: number, masteryChangesMs: readonly number[]): boolean {
  if (run.fromMs < beganMs - replicationLagMs) return false;
  return masteryChangesMs.some(
    (changeMs) => run.toMs <= changeMs + slackMs && (run.untilMs ?? Infinity) >= changeMs - slackMs,
  );
}

function describe({ count, fromMs, toMs, untilMs }: LostRun, beganMs: number): string {
  const at = (ms: number | undefined): string =>
    ms === undefined ? 'never' : `${(ms - beganMs).toFixed()} ms`;
  return `${count} acknowledged writes lost that no change of the master explains (acknowledged from ${at(fromMs)} to ${at(toMs)}, the next one still there: ${at(untilMs)})`;
}
