import { isDeepStrictEqual } from 'node:util';
import type { RedisClient } from '../wire/redis-client.ts';
import { compare, outcomeOf, refusal, type Outcome } from './outcome.ts';
import type { Pauses } from './pauses.ts';
import { isWatching, type Program } from './program.ts';
import { type Random, randomOf } from './random.ts';
import { explain, type LatestRun, type Run, stateOf } from './reference.ts';
import { again } from './again.ts';
import { type Place, Session } from './session.ts';
import { familyOf, type Step } from './steps/index.ts';

/** A wrong answer: another one than the plain client gets, or a state that no honest error explains. */
export interface Complaint {
  /** The step. After the last one, what is stored is compared. */
  readonly at: number;
  readonly expected: unknown;
  readonly got: unknown;
}

/** Both sides of a stage on which programs are played, and its fault. */
export interface Stage {
  readonly plain: Place;
  readonly tried: Place;
  readonly pauses: Pauses;
  /** Whether what the master acknowledged last may be lost. */
  readonly mayLose: boolean;
  /** The server that never fails. */
  readonly steady: RedisClient;
  /** Resolves when the fault has begun, which waits for all programs. */
  fault(): Promise<void>;
  /** The master. Once the fault has begun, this waits for the new master. */
  truth(): Promise<RedisClient>;
  /** Told of each error that is no wrong answer. */
  onError(message: string): void;
}

/** An answer that takes longer than this never comes. */
const patienceMs = 40_000;

/** One program, side by side. */
export class Player {
  readonly #program: Program;
  readonly #stage: Stage;
  readonly #prefix: string;
  readonly #pace: Random;
  readonly #past: Run[] = [];
  #isUnwatched = false;

  constructor(program: Program, stage: Stage, name: string, pace: number) {
    this.#program = program;
    this.#stage = stage;
    this.#prefix = `${name}:`;
    this.#pace = randomOf(pace);
  }

  async play(): Promise<Complaint | undefined> {
    const { steps, faultAt } = this.#program;
    const pause = (): Promise<void> => this.#stage.pauses.take(this.#pace.below(12));
    await this.#stage.pauses.take(0);
    const [plain, tried] = await Promise.all([
      Session.start(this.#stage.plain, this.#prefix, pause),
      Session.start(this.#stage.tried, this.#prefix, pause),
    ]);
    try {
      for (const [at, step] of steps.entries()) {
        if (at === faultAt) await this.#meetFault();
        const complaint = await this.#compare(at, step, plain, tried).catch((error: unknown) => ({
          at,
          expected: 'a client that goes on after an error',
          got: String(error),
        }));
        if (complaint) return complaint;
        await this.#stage.pauses.take(this.#pace.below(25));
      }
      return await this.#compareStates();
    } finally {
      plain.end();
      tried.end();
    }
  }

  async #meetFault(): Promise<void> {
    await this.#stage.fault();
    await this.#stage.pauses.take(this.#pace.below(400));
  }

  async #compare(at: number, step: Step, plain: Session, tried: Session): Promise<Complaint | undefined> {
    const { play, units } = familyOf(step);
    const db = 'by' in step && step.by === 'other' ? 0 : plain.db;
    const playOn = (session: Session): Promise<readonly Outcome[]> =>
      play(step, session).catch((error: unknown) => [{ error: String(error) }]);
    const [expected, got] = await Promise.all([playOn(plain), inTime(playOn(tried))]);
    const mayRefuse = !this.#isUnwatched && isWatching(this.#program, at);
    if (step.kind === 'watch') this.#isUnwatched = false;
    const verdicts = expected.map((one, i) => compare(one, got[i] ?? got[0] ?? { answer: null }, mayRefuse));
    const followsDoubt = (i: number): boolean => verdicts.slice(0, i).includes('doubt');
    if (verdicts.some((verdict, i) => verdict === 'wrong' && !followsDoubt(i))) return { at, expected, got };
    const latest = (units?.(step) ?? []).map((unit, i) => ({
      ...{ db, unit, inDoubt: verdicts[i] === 'doubt' },
      answersAlike: verdicts[i] === 'wrong' ? () => answersAlike(plain, unit, got[i]) : undefined,
      isRefused: [expected[i], got[i]].some((one) => isRefusal(one)),
    }));
    const runs = latest.filter(({ isRefused }) => !isRefused);
    if (!verdicts.includes('doubt')) {
      this.#past.push(...runs);
      return undefined;
    }
    // A client that leaves expects errors, so they are not counted.
    for (const one of step.kind === 'leave' ? [] : got) if ('error' in one) this.#stage.onError(one.error);
    return await this.#clearDoubts(at, runs, plain, tried);
  }

  /** Gives the steady server the state of the tried one. Complains if the commands in doubt cannot explain that state. */
  async #clearDoubts(
    at: number,
    latest: readonly LatestRun[],
    plain: Session,
    tried: Session,
  ): Promise<Complaint | undefined> {
    // After an error, a program begins its transaction anew. A client that has lost its connection may have lost its database.
    this.#isUnwatched = true;
    for (const session of [plain, tried]) {
      await again(() => session.client.command('UNWATCH'));
      await again(() => session.select(session.db));
    }
    // The commands of a client that has left may still be on their way, on its old connection.
    await this.#stage.pauses.take(100);
    const state = await stateOf(await this.#stage.truth(), this.#prefix);
    const { steady, mayLose } = this.#stage;
    const known = await explain(steady, this.#prefix, this.#past, latest, state, mayLose);
    if (!known) return { at, expected: 'each command run once or not at all', got: state };
    this.#past.splice(0, Infinity, ...known);
    return undefined;
  }

  async #compareStates(): Promise<Complaint | undefined> {
    const expected = await stateOf(this.#stage.steady, this.#prefix);
    const got = await stateOf(await this.#stage.truth(), this.#prefix);
    if (isDeepStrictEqual(expected, got)) return undefined;
    return { at: this.#program.steps.length, expected, got };
  }
}

/** In a step with several outcomes, each unit is one command. */
async function answersAlike(
  plain: Session,
  [words = []]: Run['unit'],
  got: Outcome | undefined,
): Promise<boolean> {
  return isDeepStrictEqual(await outcomeOf(plain.client.command(...plain.named(words))), got);
}

async function inTime(outcomes: Promise<readonly Outcome[]>): Promise<readonly Outcome[]> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<readonly Outcome[]>((resolve) => {
    timer = setTimeout(resolve, patienceMs, [{ answer: 'none within 40 s' }]);
  });
  try {
    return await Promise.race([outcomes, late]);
  } finally {
    clearTimeout(timer);
  }
}

function isRefusal(outcome: Outcome | undefined): boolean {
  return outcome !== undefined && 'error' in outcome && outcome.error === refusal;
}
