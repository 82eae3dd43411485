import type { WriterStats } from '@switchmaster/testing';
import { runLossyFailovers } from '../chaos/lossy-failovers.ts';
import { runSideBySide } from '../chaos/side-by-side.ts';
import { median, sumOf } from '../util/numbers.ts';
import { resultOf, type ScenarioResult } from './results.ts';

/** Totals over planned failovers whose replica is `lagMs` behind. */
export async function measureLag(lagMs: number, failovers: number): Promise<ScenarioResult> {
  const rounds: (readonly WriterStats[])[] = [];
  await runSideBySide({ seed: 1, failovers, clusters: 2 }, (seeds) =>
    runLossyFailovers(seeds, lagMs, (round) => rounds.push(round)),
  );
  const writers = rounds.flat();
  const figures = {
    failovers: rounds.length,
    lost: sumOf(writers, ({ lost }) => lost),
    withLoss: rounds.filter((round) => round.some(({ lost }) => lost > 0)).length,
    rejected: sumOf(writers, ({ failed }) => failed),
    pause: median(writers.map(({ longestGapMs }) => longestGapMs)),
  };
  return {
    scenario: `lag-${lagMs}`,
    title: `${lagMs} ms behind`,
    figures: [
      { name: 'failovers', title: 'failovers', unit: 'count' },
      { name: 'withLoss', title: 'with a loss', unit: 'count' },
      { name: 'lost', title: 'lost writes', unit: 'count' },
      { name: 'rejected', title: 'rejected writes', unit: 'count' },
      { name: 'pause', title: 'median pause', unit: 'ms' },
    ],
    clients: [resultOf({ name: 'switchmaster', kind: 'ours' }, [{ run: 1, figures }])],
  };
}
