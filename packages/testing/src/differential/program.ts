import { seededRandom } from '../random.ts';
import { type ClientOptionName, type ClientOptions, drawOptions } from './client-options.ts';
import { kindOf, generateStep, type Kind, type Step } from './steps/index.ts';

/**
 * A sequence of steps that runs both on the plain client and on the client under test. The fault starts
 * before the step at index `faultAt`.
 */
export interface Program {
  readonly steps: readonly Step[];
  readonly faultAt: number;
  /** The options of the program's clients. Default: none. */
  readonly options?: ClientOptions;
}

/** Generates a random program. The same arguments always give the same program. */
export function makeProgram(
  seed: number,
  kinds: readonly Kind[],
  optionNames: readonly ClientOptionName[] = [],
  canSubscribe: (options: ClientOptions) => boolean = () => true,
): Program {
  const random = seededRandom(seed);
  const options = drawOptions(random, optionNames);
  const excluded = new Set(excludedKinds(options));
  if (!canSubscribe(options)) excluded.add('messages');
  const allowed = kinds.filter((kind) => !excluded.has(kind));
  const steps = random.array(12, 28, () => generateStep(random, allowed));
  const program = { steps, faultAt: random.below(steps.length >> 1), options };
  return options.readReplicas ? forReplicaReads(program) : program;
}

/** The kinds of steps whose replies are not predictable with these options. */
function excludedKinds({ readReplicas, keyPrefix }: ClientOptions): readonly Kind[] {
  return [
    // A client is only guaranteed to read its own writes, and these steps read those of another client.
    ...(readReplicas ? (['duplicate', 'leave', 'crowd'] as const) : []),
    // The libraries do not prefix scan patterns, and differ in whether they prefix the keys of blocking commands.
    ...(keyPrefix ? (['scan', 'workers'] as const) : []),
  ];
}

/** Sends every step through the program's own client, and starts the fault with reads, which go to a replica. */
function forReplicaReads(program: Program): Program {
  const steps = program.steps.map((step): Step => ('by' in step ? { ...step, by: 'client' } : step));
  const reads = ['@a', '@number', '@text'].map((key): Step => ({
    kind: 'command',
    by: 'client',
    args: ['GET', key],
  }));
  return { ...program, steps: steps.toSpliced(program.faultAt, 0, ...reads) };
}

/** Whether a key is watched at this step, so that a transaction may be aborted. */
export function isWatching({ steps }: Program, at: number): boolean {
  const before = steps.slice(0, at).findLast(({ kind }) => endsWatch.has(kind) || kind === 'watch');
  return before?.kind === 'watch';
}

const endsWatch: ReadonlySet<Kind> = new Set<Kind>(['multi', 'inline', 'duplicate', 'leave']);

/** Truncates a program after a step, since later steps cannot have caused its wrong reply. */
export function upTo(program: Program, at: number): Program {
  const { steps, faultAt } = program;
  return { ...program, steps: steps.slice(0, at + 1), faultAt: Math.min(faultAt, at) };
}

/** Smaller versions of a program, smallest first. */
export function shrinkCandidates(program: Program): Program[] {
  const { steps } = program;
  const shorter: Program[] = [];
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let from = 0; from < steps.length; from += size) shorter.push(without(program, from, size));
  }
  const simpler = steps.flatMap((step, i) =>
    (kindOf(step).shrink?.(step) ?? []).map((one) => ({ ...program, steps: steps.with(i, one) })),
  );
  const options = Object.entries(program.options ?? {});
  const fewerOptions = options.map((_, i) => ({
    ...program,
    options: Object.fromEntries(options.toSpliced(i, 1)),
  }));
  return [...shorter.filter((one) => one.steps.length > 0), ...fewerOptions, ...simpler];
}

function without(program: Program, from: number, size: number): Program {
  const { steps, faultAt } = program;
  const before = Math.min(Math.max(faultAt - from, 0), size);
  return { ...program, steps: steps.toSpliced(from, size), faultAt: faultAt - before };
}

/** Formats a program as lines of test code. */
export function formatProgram({ steps, faultAt, options = {} }: Program): string[] {
  const lines = steps.map((step) => `await ${kindOf(step).format(step)};`);
  const header = Object.keys(options).length > 0 ? [`// options: ${JSON.stringify(options)}`] : [];
  return [...header, ...lines.toSpliced(faultAt, 0, '// the fault starts here')];
}
