import * as fc from 'fast-check';
import { check } from './check.ts';
import { realSubject, type Subject } from './client/load-core.ts';
import { evictionHistories, evictionScript } from './scenarios/eviction.ts';
import { fuzzHistories, runFuzzHistory } from './scenarios/fuzz.ts';
import { guardHistories, runGuardHistory } from './guard/history.ts';
import { histories, sentinelScript } from './scenarios/sentinel.ts';
import {
  handoverHistories,
  interruptedHistories,
  partitionHistories,
  interruptedScript,
} from './scenarios/interrupted.ts';
import type { Invariant } from './checkers/invariants.ts';
import { latePromotionHistories, latePromotionScript } from './scenarios/late-promotion.ts';
import { plannedHistories, plannedScript } from './scenarios/planned.ts';
import { shortageHistories, shortageScript } from './scenarios/shortage.ts';
import { silentHostHistories, silentHostScript } from './scenarios/silent-host.ts';
import { Simulation, type BaseHistory, type Outcome, type RunOptions, type Script } from './simulation.ts';
import { outageTimings, realTimings, shortTimings, type Timings } from './servers/timings.ts';
import { startScript, startHistories } from './scenarios/start.ts';

export interface SearchResult {
  readonly numRuns: number;
  /** In how many histories the judge made each remark. */
  readonly counts: Readonly<Record<string, number>>;
  /** The shortest failing history that was found. `path` replays it. */
  readonly failure: (Outcome & { readonly path: string; readonly history: unknown }) | undefined;
}

export interface Finding {
  readonly kind: Kind;
  readonly history: object;
  readonly violation: Error;
}

export interface Search {
  readonly runs: number;
  readonly seed: number;
  /** Replays only the failing history with this path. */
  readonly path?: string | undefined;
  readonly subject?: Subject;
  readonly shrink?: boolean;
  /** Ignores the violations of other invariants. */
  readonly only?: Invariant;
  /** Replaces these fields of each history. */
  readonly fixed?: object | undefined;
  /** Receives each failing history. The search then continues, and has no `failure`. */
  readonly onFinding?: ((finding: Finding) => void) | undefined;
}

interface Definition {
  readonly histories: fc.Arbitrary<unknown>;
  /** Runs a history, which is plain data. */
  readonly run: (history: unknown, options: RunOptions) => Promise<Outcome>;
  /** Its percentage of a search of all kinds. The guard's histories take long, so they run only on request. */
  readonly share: number;
}

export type Kind =
  | 'planned'
  | 'sentinel'
  | 'start'
  | 'eviction'
  | 'interrupted'
  | 'host'
  | 'late'
  | 'partition'
  | 'handover'
  | 'shortage'
  | 'fuzz'
  | 'guard';

function define<T>(
  share: number,
  arbitrary: fc.Arbitrary<T>,
  run: (history: T, options: RunOptions) => Promise<Outcome>,
): Definition {
  return { share, histories: arbitrary, run: (history, options) => run(history as T, options) };
}

function simulate<T extends BaseHistory>(
  share: number,
  arbitrary: fc.Arbitrary<T>,
  timings: Timings,
  script: (simulation: Simulation, history: T) => Script,
): Definition {
  return define(share, fc.noBias(arbitrary), (history, options) => {
    const simulation = new Simulation(history, timings, options);
    return simulation.run(script(simulation, history));
  });
}

/** See `README.md`. */
export const kinds: Readonly<Record<Kind, Definition>> = {
  planned: simulate(47, plannedHistories, realTimings, plannedScript),
  sentinel: simulate(5, histories, shortTimings, sentinelScript),
  start: simulate(8, startHistories, shortTimings, startScript),
  eviction: simulate(2, evictionHistories, shortTimings, evictionScript),
  interrupted: simulate(7, interruptedHistories, outageTimings, interruptedScript),
  host: simulate(3, silentHostHistories, realTimings, silentHostScript),
  late: simulate(3, latePromotionHistories, realTimings, latePromotionScript),
  partition: simulate(3, partitionHistories, outageTimings, interruptedScript),
  handover: simulate(2, handoverHistories, outageTimings, interruptedScript),
  shortage: simulate(2, shortageHistories, realTimings, shortageScript),
  fuzz: define(18, fuzzHistories, runFuzzHistory),
  guard: define(0, guardHistories, (history, { withTrace }) =>
    runGuardHistory(history, undefined, withTrace),
  ),
};

export function replay(kind: Kind, history: unknown, withTrace: boolean = false): Promise<Outcome> {
  return kinds[kind].run(history, { subject: realSubject, withTrace });
}

/** Runs random histories until an invariant is violated. */
export async function search(
  kind: Kind,
  { runs, seed, path, subject = realSubject, shrink = true, only, fixed, onFinding }: Search,
): Promise<SearchResult> {
  const { histories: arbitrary, run } = kinds[kind];
  const counts: Record<string, number> = {};
  const property = fc.property(
    arbitrary.map((one) => ({ ...(one as object), ...fixed })),
    async (history) => {
      const { violation, remarks = [] } = await run(history, { subject, withTrace: false });
      for (const remark of remarks) counts[remark] = (counts[remark] ?? 0) + 1;
      if (violation) onFinding?.({ kind, history, violation });
      return onFinding !== undefined || !violation?.message.startsWith(only ?? '');
    },
  );
  const extent =
    path === undefined ? { numRuns: runs, endOnFailure: !shrink } : { path, numRuns: 1, endOnFailure: true };
  const { numRuns, counterexample, counterexamplePath } = await check(property, { seed, ...extent });
  if (counterexample === null) return { numRuns, counts, failure: undefined };
  const [history] = counterexample;
  const outcome = await run(history, { subject, withTrace: true });
  return { numRuns, counts, failure: { ...outcome, path: counterexamplePath ?? '', history } };
}
