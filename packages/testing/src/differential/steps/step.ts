import type { Outcome } from '../outcome.ts';
import type { Random } from '../../random.ts';
import type { ProgramSession } from '../session.ts';
import type { DifferentialClient, Args } from '../types.ts';

/** Commands that run atomically: a single command, or a transaction. */
export type Unit = readonly Args[];

/** Generates, runs and prints one kind of step. Steps are plain data, so that programs can be shrunk and printed. */
export interface StepKind<Step> {
  /** The optional client method that this step needs. */
  readonly needs?: keyof DifferentialClient | undefined;
  readonly generate: (random: Random) => Step;
  /** The step as a line of test code, in which `client` and `other` are the two clients. */
  readonly format: (step: Step) => string;
  /** Returns one outcome per unit, or a single one. Values that legitimately differ between the sides are omitted. */
  readonly run: (step: Step, session: ProgramSession) => Promise<readonly Outcome[]>;
  /** The step's commands on the shared keys. Default: none. */
  readonly units?: (step: Step) => readonly Unit[];
  /** Smaller versions of the step. Default: none. */
  readonly shrink?: (step: Step) => readonly Step[];
}

/** Every copy of the list with one element removed. */
export function withoutOne<T>(all: readonly T[]): T[][] {
  return all.length < 2 ? [] : all.map((_, i) => all.toSpliced(i, 1));
}
