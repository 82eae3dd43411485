import type { EpisodeResult } from './episode.ts';
import { isLossExpected } from './invariants.ts';

/** The totals of a chaos run. An episode is one sequence of injected faults, followed by a check of all writes. */
export interface Summary {
  readonly seed: number;
  readonly episodes: number;
  /** How often each fault was planned, by name. */
  readonly faults: Readonly<Record<string, number>>;
  /** The number of faults that could not be injected, such as a failover while another was in progress. */
  readonly refused: number;
  /** The number of episodes that were not verified, because `SENTINEL RESET` had broken the deployment. */
  readonly skipped: number;
  readonly clients: Readonly<Record<string, ClientSummary>>;
  /** One message for each broken guarantee, such as a write that was lost without a crash. */
  readonly violations: readonly string[];
}

export interface ClientSummary {
  acknowledged: number;
  /** Acknowledged writes lost in episodes without a crash. Any value above 0 is a violation. */
  lostWithoutCrash: number;
  /**
   * Acknowledged writes lost in planned failovers while this process, which proxies the replication, had an
   * event-loop stall.
   */
  lostDuringStall: number;
  /**
   * Acknowledged writes lost when the master was killed, frozen or isolated. Expected, since replication is
   * asynchronous.
   */
  lostInCrashes: number;
  failed: number;
  /** Writes that never got a reply. */
  hung: number;
  /** The longest time without an acknowledged write. */
  longestGapMs: number;
}

export function summarize(seed: number, outcomes: readonly EpisodeResult[]): Summary {
  const faults: Record<string, number> = {};
  const clients: Record<string, ClientSummary> = {};
  for (const { plan, clientStats, maxStallMs } of outcomes) {
    for (const { fault } of plan.steps) faults[fault.name] = (faults[fault.name] ?? 0) + 1;
    const lossKey = isLossExpected({ plan, maxStallMs }) ? 'lostDuringStall' : 'lostWithoutCrash';
    for (const { client, stats } of clientStats) {
      const sum = (clients[client] ??= {
        acknowledged: 0,
        lostWithoutCrash: 0,
        lostDuringStall: 0,
        lostInCrashes: 0,
        failed: 0,
        hung: 0,
        longestGapMs: 0,
      });
      sum.acknowledged += stats.acked;
      sum[plan.mayLose ? 'lostInCrashes' : lossKey] += stats.lost;
      sum.failed += stats.failed;
      sum.hung += stats.hung;
      sum.longestGapMs = Math.max(sum.longestGapMs, stats.longestGapMs);
    }
  }
  const skipped = outcomes.filter((outcome) => outcome.skipped !== undefined).length;
  const violations = outcomes.flatMap((outcome) =>
    outcome.violations.map((message) => `episode ${outcome.number}: ${message}`),
  );
  return {
    seed,
    episodes: outcomes.length,
    faults,
    refused: outcomes.reduce((sum, { refused }) => sum + refused.length, 0),
    skipped,
    clients,
    violations: skipped === outcomes.length ? [...violations, 'no episode was verified'] : violations,
  };
}

/**
 * Formats an episode as one line, plus one line for each fault that could not be injected and for each
 * violation.
 */
export function formatEpisode({
  number,
  plan,
  clientStats,
  refused,
  violations,
  skipped,
  tookMs,
}: EpisodeResult): string {
  const steps = plan.steps
    .map(
      ({ fault, afterMs, stall }) =>
        `${fault.name} +${afterMs} ms${stall ? ` (client ${stall.kind} ${stall.durationMs} ms)` : ''}`,
    )
    .join(', ');
  const clientResults = clientStats.map(({ client, stats: { acked, lost, failed, longestGapMs } }) =>
    [
      `${client}: ${acked} acknowledged`,
      lost && `${lost} lost`,
      failed && `${failed} failed`,
      `longest gap ${longestGapMs} ms`,
    ]
      .filter(Boolean)
      .join(', '),
  );
  const verdict = violations.length > 0 ? 'FAILED' : skipped ? 'skip  ' : 'ok    ';
  const head = `${verdict} ${number}  ${(tookMs / 1000).toFixed(1)} s  ${steps}`;
  return [
    `${head}  |  ${clientResults.join('  |  ')}`,
    ...refused.map((message) => `       fault not injected: ${message}`),
    ...(skipped ? [`       not verified after SENTINEL RESET: ${skipped}`] : []),
    ...violations.map((message) => `       ${message}`),
  ].join('\n');
}
