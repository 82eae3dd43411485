import type { EpisodeResult } from './episode.ts';
import { isLossExpected } from './invariants.ts';

export interface Summary {
  readonly seed: number;
  readonly episodes: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly refused: number;
  readonly clients: Readonly<Record<string, ClientSummary>>;
  readonly violations: readonly string[];
}

export interface ClientSummary {
  acknowledged: number;
  /** Lost in episodes without a crash. Anything but 0 is a violation. */
  lostWithoutCrash: number;
  /** Lost in planned failovers during an event-loop stall of this process, which proxies the replication. */
  lostStandingStill: number;
  /** Lost when the master was killed, frozen or cut off, since replication is asynchronous. */
  lostInCrashes: number;
  failed: number;
  hung: number;
  longestGapMs: number;
}

export function summarize(seed: number, outcomes: readonly EpisodeResult[]): Summary {
  const faults: Record<string, number> = {};
  const clients: Record<string, ClientSummary> = {};
  for (const { plan, clientStats, maxStallMs } of outcomes) {
    for (const { fault } of plan.steps) faults[fault.name] = (faults[fault.name] ?? 0) + 1;
    const lossKey = isLossExpected({ plan, maxStallMs }) ? 'lostStandingStill' : 'lostWithoutCrash';
    for (const { client, stats } of clientStats) {
      const sum = (clients[client] ??= {
        acknowledged: 0,
        lostWithoutCrash: 0,
        lostStandingStill: 0,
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
  return {
    seed,
    episodes: outcomes.length,
    faults,
    refused: outcomes.reduce((sum, { refused }) => sum + refused.length, 0),
    clients,
    violations: outcomes.flatMap(({ number, violations }) =>
      violations.map((message) => `episode ${number}: ${message}`),
    ),
  };
}

/** Formats an episode as one line, plus one line per refused fault and violation. */
export function formatEpisode({
  number,
  plan,
  clientStats,
  refused,
  violations,
  tookMs,
}: EpisodeResult): string {
  const steps = plan.steps
    .map(
      ({ fault, afterMs, stall }) =>
        `${fault.name} +${afterMs}${stall ? ` (client ${stall.kind} ${stall.durationMs} ms)` : ''}`,
    )
    .join(', ');
  const losses = clientStats.map(({ client, stats: { acked, lost, failed, longestGapMs } }) =>
    [`${client} ${acked}`, lost && `${lost} lost`, failed && `${failed} failed`, `gap ${longestGapMs}`]
      .filter(Boolean)
      .join(' '),
  );
  const head = `${violations.length > 0 ? 'FAILED' : 'ok    '} ${number}  ${(tookMs / 1000).toFixed(1)} s  ${steps}`;
  return [
    `${head}  |  ${losses.join('  |  ')}`,
    ...refused.map((message) => `       refused: ${message}`),
    ...violations.map((message) => `       ${message}`),
  ].join('\n');
}
