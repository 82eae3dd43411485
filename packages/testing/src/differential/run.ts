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
  /** How many random programs to run. Default: 60. */
  readonly programs?: number | undefined;
  /**
   * How many programs run concurrently during one fault. A higher value needs fewer failovers but more CPU.
   * Default: 60.
   */
  readonly concurrency?: number | undefined;
  /** The seed of the first program. The others use the following numbers. Default: 1. */
  readonly seed?: number | undefined;
  /** Default: `planned`. */
  readonly fault?: DifferentialFault | undefined;
  /** Kinds of steps to exclude. Default: none. */
  readonly without?: readonly Kind[] | undefined;
  /** How many of the failing programs to reduce to a few lines. Each takes about ten failovers. Default: 1. */
  readonly shrink?: number | undefined;
}

/** A program that got a wrong reply. */
export interface DifferentialFailure {
  /** The program's seed, or the title of a regression program. */
  readonly name: string;
  readonly program: Program;
  readonly mismatch: Mismatch;
  /**
   * How many of 60 reruns failed too, or `undefined` if it was not rerun. If any failed, `program` is the reduced one.
   */
  readonly reproductions: number | undefined;
  /** The longest event-loop stall during the failover, in milliseconds. */
  readonly stalledMs: number;
  /** @internal How many failovers the sentinels ran for the fault that led to `mismatch`. */
  readonly failovers?: number | undefined;
}

/** The result of {@link runDifferential}. */
export interface DifferentialResult {
  readonly programs: number;
  readonly failures: readonly DifferentialFailure[];
  /** The errors that were accepted as correct, with the count of each. */
  readonly errors: ReadonlyMap<string, number>;
}

interface NamedRun extends ProgramRun {
  readonly name: string;
}

const programsPerFault = 60;
/** Each run has a different pace, so that the fault hits a different step. */
const runsPerRegression = 12;
const runsPerCandidate = 12;

/**
 * Runs each random program twice at once: with the plain client on a server that never fails, and with your client on a
 * deployment that fails midway. The regression programs run first.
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
    throw new RangeError(`concurrency must be a positive integer, but is ${concurrency}.`);
  await using fixture = await Fixture.open(client);
  const kinds = kindsFor(fixture.client, without);
  // After a crash or a hang, `repeat` may run a command twice by design, which no reference can predict.
  const optionNames = (client.options ?? []).filter((name) => name !== 'repeat' || fault === 'planned');
  const generate = (one: number): Program => makeProgram(one, kinds, optionNames, client.canSubscribe);
  const runs = [...regressionRuns(kinds), ...randomRuns(generate, seed, programs)];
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

function randomRuns(generate: (seed: number) => Program, first: number, count: number): NamedRun[] {
  const seeds = Array.from({ length: count }, (_, i) => first + i);
  return seeds.map((seed) => ({
    name: `seed ${seed}`,
    program: generate(seed),
    pace: seed,
  }));
}

async function runBatch(
  fixture: Fixture,
  runs: readonly NamedRun[],
  fault: DifferentialFault,
): Promise<DifferentialFailure[]> {
  const { mismatches, stalledMs, failovers } = await fixture.runBatch(runs, fault);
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
        failovers,
      },
    ];
  });
}

/** Reruns a failing program to see how often it fails, and shrinks it if the failure is reproducible. */
async function minimize(
  fixture: Fixture,
  failure: DifferentialFailure,
  fault: DifferentialFault,
): Promise<DifferentialFailure> {
  let { mismatch, stalledMs, failovers } = failure;
  const countFailures = async (programs: readonly Program[], times: number): Promise<readonly number[]> => {
    const all = programs.flatMap((program) =>
      Array.from({ length: times }, (_, pace) => ({ program, pace })),
    );
    const batch = await fixture.runBatch(all, fault);
    const mismatches = programs.map((_, i) =>
      batch.mismatches.slice(i * times, (i + 1) * times).filter((one) => one !== undefined),
    );
    const [first] = mismatches.flat();
    if (first) {
      mismatch = first;
      stalledMs = Math.min(stalledMs, batch.stalledMs);
      failovers = batch.failovers;
    }
    return mismatches.map((one) => one.length);
  };
  const [reproductions = 0] = await countFailures([failure.program], programsPerFault);
  const fails = async (candidates: readonly Program[]): Promise<readonly boolean[]> =>
    (await countFailures(candidates, runsPerCandidate)).map((times) => times > 0);
  const program =
    reproductions > 0 ? await shrink(failure.program, { fails, batchSize: 6, rounds: 40 }) : failure.program;
  return { ...failure, program, mismatch, stalledMs, failovers, reproductions };
}
