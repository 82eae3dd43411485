import { regressions } from './regressions.ts';
import type { Mismatch } from './program-runner.ts';
import { makeProgram, upTo, type Program } from './program.ts';
import { shrink } from './shrink.ts';
import { kindsFor, type Kind } from './steps/index.ts';
import { Fixture, type ProgramRun } from './fixture.ts';
import type { DifferentialFault, DifferentialHarness } from './types.ts';

/** Options of {@link runDifferential}. */
export interface DifferentialOptions {
  readonly client: DifferentialHarness;
  /** How many programs. Default: 60, which one failover meets. */
  readonly programs?: number | undefined;
  /** How many programs meet one fault. More need fewer failovers, and keep the process busier. Default: 60. */
  readonly concurrency?: number | undefined;
  /** The seed of the first program. Each further one has the next. Default: 1. */
  readonly seed?: number | undefined;
  /** Default: `planned`. */
  readonly fault?: DifferentialFault | undefined;
  /** Kinds of steps to leave out of programs. Default: none. */
  readonly without?: readonly Kind[] | undefined;
  /** How many of the programs with a wrong answer to cut down to a few lines. Each takes some ten failovers. Default: 1. */
  readonly shrink?: number | undefined;
}

/** A program with a wrong answer. */
export interface DifferentialFailure {
  /** The seed of the program, or the fault that it once showed. */
  readonly name: string;
  readonly program: Program;
  readonly mismatch: Mismatch;
  /**
   * How often it failed again in 60 attempts. `undefined`: it was not tried again. If it failed again, it was cut
   * down.
   */
  readonly reproductions: number | undefined;
  /**
   * How long this process stood still in the failover. A client that hears of the promotion 40 ms late may lose
   * writes.
   */
  readonly stalledMs: number;
}

/** The findings of {@link runDifferential}. */
export interface DifferentialResult {
  readonly programs: number;
  readonly failures: readonly DifferentialFailure[];
  /** Honest errors, and how often each came. */
  readonly errors: ReadonlyMap<string, number>;
}

/** A program that is played once. */
interface NamedRun extends ProgramRun {
  readonly name: string;
}

/** How many random programs meet one fault. */
const programsPerFault = 60;
/** How often a program that once got a wrong answer is played, each time at another pace. */
const runsPerRegression = 12;
/** The same for a program that is cut down. */
const runsPerCandidate = 12;

/**
 * Plays random programs on a plain client with a server that never fails, and at the same time on your client, whose
 * deployment fails in the middle. The programs that once got a wrong answer are played with the first fault.
 */
export async function runDifferential(options: DifferentialOptions): Promise<DifferentialResult> {
  const {
    client,
    programs = programsPerFault,
    concurrency = programsPerFault,
    seed = 1,
    fault = 'planned',
    without = [],
  } = options;
  if (!Number.isInteger(concurrency) || concurrency < 1)
    throw new RangeError(`\`atOnce\` has to be a whole number, 1 or more, and is ${concurrency}`);
  await using fixture = await Fixture.open(client);
  const kinds = kindsFor(fixture.client, without);
  const runs = [...regressionRuns(kinds), ...randomRuns(kinds, seed, programs)];
  const failures: DifferentialFailure[] = [];
  for (let rest = runs; rest.length > 0; rest = rest.slice(concurrency)) {
    failures.push(...(await runBatch(fixture, rest.slice(0, concurrency), fault)));
  }
  for (const [i, failure] of failures.slice(0, options.shrink ?? 1).entries()) {
    failures[i] = await minimize(fixture, failure, fault);
  }
  return { programs, failures, errors: fixture.errors };
}

function regressionRuns(kinds: readonly Kind[]): NamedRun[] {
  const supported = Object.entries(regressions).filter(([, { steps }]) =>
    steps.every(({ kind }) => kinds.includes(kind)),
  );
  return supported.flatMap(([name, program]) =>
    Array.from({ length: runsPerRegression }, (_, pace) => ({ name, program, pace })),
  );
}

function randomRuns(kinds: readonly Kind[], first: number, count: number): NamedRun[] {
  const seeds = Array.from({ length: count }, (_, i) => first + i);
  return seeds.map((seed) => ({ name: `seed ${seed}`, program: makeProgram(seed, kinds), pace: seed }));
}

async function runBatch(
  fixture: Fixture,
  runs: readonly NamedRun[],
  fault: DifferentialFault,
): Promise<DifferentialFailure[]> {
  const { mismatches, stalledMs } = await fixture.runBatch(runs, fault);
  return runs.flatMap(({ name, program }, i) => {
    const mismatch = mismatches[i];
    if (!mismatch) return [];
    return [
      {
        name,
        program: upTo(program, mismatch.at),
        mismatch,
        reproductions: undefined,
        stalledMs,
      },
    ];
  });
}

/** First it is played again as it is, to see how often it fails. */
async function minimize(
  fixture: Fixture,
  failure: DifferentialFailure,
  fault: DifferentialFault,
): Promise<DifferentialFailure> {
  let { mismatch, stalledMs } = failure;
  const countFailures = async (programs: readonly Program[], times: number): Promise<readonly number[]> => {
    const all = programs.flatMap((program) =>
      Array.from({ length: times }, (_, pace) => ({ program, pace })),
    );
    const batch = await fixture.runBatch(all, fault);
    const wrong = programs.map((_, i) =>
      batch.mismatches.slice(i * times, (i + 1) * times).filter((one) => one !== undefined),
    );
    const [first] = wrong.flat();
    if (first) {
      mismatch = first;
      stalledMs = Math.min(stalledMs, batch.stalledMs);
    }
    return wrong.map((one) => one.length);
  };
  const [reproductions = 0] = await countFailures([failure.program], programsPerFault);
  const fails = async (candidates: readonly Program[]): Promise<readonly boolean[]> =>
    (await countFailures(candidates, runsPerCandidate)).map((times) => times > 0);
  const program =
    reproductions > 0 ? await shrink(failure.program, { fails, batchSize: 6, rounds: 40 }) : failure.program;
  return { ...failure, program, mismatch, stalledMs, reproductions };
}
