import { isDeepStrictEqual } from 'node:util';
import type { RedisClient } from '../wire/redis-client.ts';
import { compare, outcomeOf, watchAborted, type Outcome } from './outcome.ts';
import type { Scheduler } from './scheduler.ts';
import { isWatching, type Program } from './program.ts';
import { type Random, seededRandom } from '../random.ts';
import { findExplanation, type LatestExecution, type Execution, readState } from './reference.ts';
import { ProgramSession, retry, type SideContext } from './session.ts';
import { kindOf, type Step } from './steps/index.ts';

/** A reply that differs from the plain client's, or stored data that no failed command explains. */
export interface Mismatch {
  /** The index of the step. An index past the last step means the final comparison of the stored data. */
  readonly at: number;
  readonly expected: unknown;
  readonly actual: unknown;
}

/** What the programs of one batch share. */
export interface RunContext {
  readonly plain: SideContext;
  readonly subject: SideContext;
  readonly scheduler: Scheduler;
  /** Whether the fault may lose the last acknowledged writes. */
  readonly mayLose: boolean;
  /** The server that never fails. */
  readonly reference: RedisClient;
  /** Resolves when the fault starts, which is after all programs have called this. */
  fault(): Promise<void>;
  /** A connection to the subject's master. Once the fault has started, this waits for the new master. */
  currentMaster(): Promise<RedisClient>;
  /** Called for each error that is accepted as correct. */
  onError(message: string): void;
}

/** A step that takes longer is treated as hung. */
const stepTimeoutMs = 40_000;

/**
 * Runs one program (a random command sequence) step by step on two sides, and compares the replies. `plain`
 * is the plain client on a server that never fails; `subject` is the client under test on a deployment that
 * fails.
 */
export class ProgramRunner {
  readonly #program: Program;
  readonly #context: RunContext;
  readonly #name: string;
  /** The prefix of the program's keys on the servers. */
  readonly #prefix: string;
  readonly #pace: Random;
  readonly #history: Execution[] = [];
  /** Whether `UNWATCH` was sent after an error, so that the program's latest `WATCH` no longer applies. */
  #isUnwatched = false;

  constructor(program: Program, context: RunContext, name: string, pace: number) {
    this.#program = program;
    this.#context = context;
    this.#name = name;
    this.#prefix = `${program.options?.keyPrefix ?? ''}${name}:`;
    this.#pace = seededRandom(pace);
  }

  async run(): Promise<Mismatch | undefined> {
    const { steps, faultAt, options = {} } = this.#program;
    const pause = (): Promise<void> => this.#context.scheduler.pause(this.#pace.below(12));
    await this.#context.scheduler.pause(0);
    const [plain, subject] = await Promise.all([
      ProgramSession.start(this.#context.plain, `${this.#name}:`, options, pause),
      ProgramSession.start(this.#context.subject, `${this.#name}:`, options, pause),
    ]);
    try {
      for (const [at, step] of steps.entries()) {
        if (at === faultAt) await this.#waitForFault();
        const mismatch = await this.#compare(at, step, plain, subject).catch((error: unknown) => ({
          at,
          expected: 'a client that keeps working after an error',
          actual: String(error),
        }));
        if (mismatch) return mismatch;
        await this.#context.scheduler.pause(this.#pace.below(25));
      }
      return await this.#compareStates();
    } finally {
      plain.end();
      subject.end();
    }
  }

  async #waitForFault(): Promise<void> {
    // A client reads from the master for a while after each write. Let that time pass.
    const { readReplicas } = this.#program.options ?? {};
    if (readReplicas) await this.#context.scheduler.pause(readReplicas.afterWriteMs);
    await this.#context.fault();
    await this.#context.scheduler.pause(this.#pace.below(400));
  }

  async #compare(
    at: number,
    step: Step,
    plain: ProgramSession,
    subject: ProgramSession,
  ): Promise<Mismatch | undefined> {
    const { run, units } = kindOf(step);
    const db = 'by' in step && step.by === 'other' ? 0 : plain.db;
    const runOn = (session: ProgramSession): Promise<readonly Outcome[]> =>
      run(step, session).catch((error: unknown) => [{ error: String(error) }]);
    const [expected, actual] = await Promise.all([runOn(plain), withTimeout(runOn(subject))]);
    const mayAbort = !this.#isUnwatched && isWatching(this.#program, at);
    if (step.kind === 'watch') this.#isUnwatched = false;
    const comparisons = expected.map((one, i) =>
      compare(one, actual[i] ?? actual[0] ?? { reply: null }, mayAbort),
    );
    const followsUnknown = (i: number): boolean => comparisons.slice(0, i).includes('unknown');
    if (comparisons.some((comparison, i) => comparison === 'wrong' && !followsUnknown(i)))
      return { at, expected, actual };
    const latest = (units?.(step) ?? []).map((unit, i) => ({
      db,
      unit,
      isUnknown: comparisons[i] === 'unknown',
      repliesMatch: comparisons[i] === 'wrong' ? () => repliesMatch(plain, unit, actual[i]) : undefined,
      isAborted: [expected[i], actual[i]].some((one) => isWatchAbort(one)),
    }));
    const runs = latest.filter(({ isAborted }) => !isAborted);
    if (!comparisons.includes('unknown')) {
      this.#history.push(...runs);
      return undefined;
    }
    // Closing a client with commands in flight causes errors by design, so do not count them.
    for (const one of step.kind === 'leave' ? [] : actual)
      if ('error' in one) this.#context.onError(one.error);
    return await this.#resolveUnknownOutcomes(at, runs, plain, subject);
  }

  /**
   * Brings the reference server to the subject's state. It is a mismatch if the failed commands cannot explain that
   * state.
   */
  async #resolveUnknownOutcomes(
    at: number,
    latest: readonly LatestExecution[],
    plain: ProgramSession,
    subject: ProgramSession,
  ): Promise<Mismatch | undefined> {
    // After an error, a program starts its transaction over. A client that reconnected may also be in the wrong
    // database.
    this.#isUnwatched = true;
    for (const session of [plain, subject]) {
      await retry(() => session.client.command('UNWATCH'));
      await retry(() => session.select(session.db));
    }
    // The commands of a destroyed client may still be in flight, or wait up to 500 ms for a master.
    await this.#context.scheduler.pause(this.#program.steps[at]?.kind === 'leave' ? 600 : 100);
    const state = await readState(await this.#context.currentMaster(), this.#prefix);
    const { reference, mayLose } = this.#context;
    const known = await findExplanation(reference, this.#prefix, this.#history, latest, state, mayLose);
    if (!known) return { at, expected: 'each command runs at most once', actual: state };
    this.#history.splice(0, Infinity, ...known);
    return undefined;
  }

  async #compareStates(): Promise<Mismatch | undefined> {
    const expected = await readState(this.#context.reference, this.#prefix);
    const actual = await readState(await this.#context.currentMaster(), this.#prefix);
    if (isDeepStrictEqual(expected, actual)) return undefined;
    return { at: this.#program.steps.length, expected, actual };
  }
}

/** In a step with several outcomes, each unit is a single command. */
async function repliesMatch(
  plain: ProgramSession,
  [args = []]: Execution['unit'],
  actual: Outcome | undefined,
): Promise<boolean> {
  return isDeepStrictEqual(await outcomeOf(plain.client.command(...plain.withKeys(args))), actual);
}

async function withTimeout(outcomes: Promise<readonly Outcome[]>): Promise<readonly Outcome[]> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<readonly Outcome[]>((resolve) => {
    timer = setTimeout(resolve, stepTimeoutMs, [{ reply: 'no reply within 40 s' }]);
  });
  try {
    return await Promise.race([outcomes, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

function isWatchAbort(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && 'error' in outcome && outcome.error === watchAborted;
}
