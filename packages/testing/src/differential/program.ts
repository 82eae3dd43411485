import { seededRandom } from '../random.ts';
import { kindOf, generateStep, type Kind, type Step } from './steps/index.ts';

/** The steps that run on both sides. The fault starts before the step at index `faultAt`. */
export interface Program {
  readonly steps: readonly Step[];
  readonly faultAt: number;
}

/** Generates a random program. The same arguments always give the same program. */
export function makeProgram(seed: number, kinds: readonly Kind[]): Program {
  const random = seededRandom(seed);
  const steps = random.array(12, 28, () => generateStep(random, kinds));
  return { steps, faultAt: random.below(steps.length >> 1) };
}

/** Whether a key is watched at this step, so that a transaction may be aborted. */
export function isWatching({ steps }: Program, at: number): boolean {
  const before = steps.slice(0, at).findLast(({ kind }) => endsWatch.has(kind) || kind === 'watch');
  return before?.kind === 'watch';
}

const endsWatch: ReadonlySet<Kind> = new Set<Kind>(['multi', 'inline', 'duplicate', 'leave']);

/** Truncates a program after a step, since later steps cannot have caused its wrong reply. */
export function upTo({ steps, faultAt }: Program, at: number): Program {
  return { steps: steps.slice(0, at + 1), faultAt: Math.min(faultAt, at) };
}

/** Smaller versions of a program, smallest first. */
export function shrinkCandidates(program: Program): Program[] {
  const { steps } = program;
  const found: Program[] = [];
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let from = 0; from < steps.length; from += size) found.push(without(program, from, size));
  }
  const simpler = steps.flatMap((step, i) =>
    (kindOf(step).shrink?.(step) ?? []).map((one) => ({ ...program, steps: steps.with(i, one) })),
  );
  return [...found.filter((one) => one.steps.length > 0), ...simpler];
}

function without({ steps, faultAt }: Program, from: number, size: number): Program {
  const before = Math.min(Math.max(faultAt - from, 0), size);
  return { steps: steps.toSpliced(from, size), faultAt: faultAt - before };
}

/** Formats a program as lines of test code. */
export function formatProgram({ steps, faultAt }: Program): string[] {
  const lines = steps.map((step) => `await ${kindOf(step).format(step)};`);
  return lines.toSpliced(faultAt, 0, '// the fault starts here');
}
