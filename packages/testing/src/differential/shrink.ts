import { shrinkCandidates, type Program } from './program.ts';

export interface ShrinkOptions {
  /** Returns for each program whether it still fails. */
  readonly fails: (candidates: readonly Program[]) => Promise<readonly boolean[]>;
  /** How many candidates to pass to `fails` at a time. */
  readonly batchSize: number;
  /** The maximum number of calls to `fails`. */
  readonly rounds: number;
}

/** Searches for the smallest failing program: takes the first smaller candidate that still fails, and repeats. */
export async function shrink(program: Program, options: ShrinkOptions): Promise<Program> {
  let smallest = program;
  let candidates = shrinkCandidates(smallest);
  for (let roundsLeft = options.rounds; roundsLeft > 0 && candidates.length > 0; roundsLeft--) {
    const batch = candidates.slice(0, options.batchSize);
    const failing = (await options.fails(batch)).indexOf(true);
    const found = batch[failing];
    smallest = found ?? smallest;
    candidates = found ? shrinkCandidates(found) : candidates.slice(options.batchSize);
  }
  return smallest;
}
