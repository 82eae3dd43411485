import type { Outcome } from '../outcome.ts';
import type { Random } from '../../random.ts';
import type { ProgramSession } from '../session.ts';
import type { DifferentialClient, Args } from '../types.ts';

/** A unit that is run whole or not at all: one command, or the commands of a transaction. */
export type Unit = readonly Args[];

/** One kind of step. Steps are plain data, so that a program can be cut down and printed. */
export interface StepKind<Step> {
  /** The ability that a client needs for it. */
  readonly needs?: keyof DifferentialClient | undefined;
  readonly generate: (random: Random) => Step;
  /** The step as a line of a test. `client` and `other` are two clients. */
  readonly format: (step: Step) => string;
  /** One outcome for each unit, or a single one. Values that differ by nature are left out. */
  readonly run: (step: Step, session: ProgramSession) => Promise<readonly Outcome[]>;
  /** The changes to the keys that all steps share. Default: none. */
  readonly units?: (step: Step) => readonly Unit[];
  /** Smaller versions of the step. Default: none. */
  readonly shrink?: (step: Step) => readonly Step[];
}

/** Each list without one of its elements. */
export function withoutOne<T>(all: readonly T[]): T[][] {
  return all.length < 2 ? [] : all.map((_, i) => all.toSpliced(i, 1));
}
