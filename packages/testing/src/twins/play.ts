import { found } from './found.ts';
import type { Complaint } from './player.ts';
import { makeProgram, upTo, type Program } from './program.ts';
import { shrink } from './shrink.ts';
import { kindsFor, type Kind } from './steps/index.ts';
import { Theatre, type Performance } from './theatre.ts';
import type { TwinFault, TwinHarness } from './types.ts';

/** Options of {@link playTwins}. */
export interface PlayOptions {
  readonly client: TwinHarness;
  /** How many programs. Default: 60, which one failover meets. */
  readonly programs?: number | undefined;
  /** How many programs meet one fault. More need fewer failovers, and keep the process busier. Default: 60. */
  readonly atOnce?: number | undefined;
  /** The seed of the first program. Each further one has the next. Default: 1. */
  readonly seed?: number | undefined;
  /** Default: `planned`. */
  readonly fault?: TwinFault | undefined;
  /** Kinds of steps to leave out of programs. Default: none. */
  readonly without?: readonly Kind[] | undefined;
  /** How many of the programs with a wrong answer to cut down to a few lines. Each takes some ten failovers. Default: 1. */
  readonly shrink?: number | undefined;
}

/** A program with a wrong answer. */
export interface Finding {
  /** The seed of the program, or the fault that it once showed. */
  readonly name: string;
  readonly program: Program;
  readonly complaint: Complaint;
  /**
   * How often it failed again in 60 attempts. `undefined`: it was not tried again. If it failed again, it was cut
   * down.
   */
  readonly repeats: number | undefined;
  /**
   * How long this process stood still in the failover. A client that hears of the promotion 40 ms late may lose
   * writes.
   */
  readonly stoodStillMs: number;
}

/** The findings of {@link playTwins}. */
export interface TwinVerdict {
  readonly programs: number;
  readonly findings: readonly Finding[];
  /** Honest errors, and how often each came. */
  readonly errors: ReadonlyMap<string, number>;
}

/** A program that is played once. */
interface Entry extends Performance {
  readonly name: string;
}

/** How many random programs meet one fault. */
const perFault = 60;
/** How often a program that once got a wrong answer is played, each time at another pace. */
const triesOfFound = 12;
/** The same for a program that is cut down. */
const tries = 12;

/**
 * Plays random programs on a plain client with a server that never fails, and at the same time on your client, whose
 * deployment fails in the middle. The programs that once got a wrong answer are played with the first fault.
 */
export async function playTwins(options: PlayOptions): Promise<TwinVerdict> {
  const {
    client,
    programs = perFault,
    atOnce = perFault,
    seed = 1,
    fault = 'planned',
    without = [],
  } = options;
  if (!Number.isInteger(atOnce) || atOnce < 1)
    throw new RangeError(`\`atOnce\` has to be a whole number, 1 or more, and is ${atOnce}`);
  await using theatre = await Theatre.open(client);
  const kinds = kindsFor(theatre.client, without);
  const entries = [...foundEntries(kinds), ...randomEntries(kinds, seed, programs)];
  const findings: Finding[] = [];
  for (let rest = entries; rest.length > 0; rest = rest.slice(atOnce)) {
    findings.push(...(await playEntries(theatre, rest.slice(0, atOnce), fault)));
  }
  for (const [i, finding] of findings.slice(0, options.shrink ?? 1).entries()) {
    findings[i] = await cutDown(theatre, finding, fault);
  }
  return { programs, findings, errors: theatre.errors };
}

function foundEntries(kinds: readonly Kind[]): Entry[] {
  const able = Object.entries(found).filter(([, { steps }]) =>
    steps.every(({ kind }) => kinds.includes(kind)),
  );
  return able.flatMap(([name, program]) =>
    Array.from({ length: triesOfFound }, (_, pace) => ({ name, program, pace })),
  );
}

function randomEntries(kinds: readonly Kind[], first: number, count: number): Entry[] {
  const seeds = Array.from({ length: count }, (_, i) => first + i);
  return seeds.map((seed) => ({ name: `seed ${seed}`, program: makeProgram(seed, kinds), pace: seed }));
}

async function playEntries(
  theatre: Theatre,
  entries: readonly Entry[],
  fault: TwinFault,
): Promise<Finding[]> {
  const { complaints, stoodStillMs } = await theatre.play(entries, fault);
  return entries.flatMap(({ name, program }, i) => {
    const complaint = complaints[i];
    if (!complaint) return [];
    return [{ name, program: upTo(program, complaint.at), complaint, repeats: undefined, stoodStillMs }];
  });
}

/** First it is played again as it is, to see how often it fails. */
async function cutDown(theatre: Theatre, finding: Finding, fault: TwinFault): Promise<Finding> {
  let { complaint, stoodStillMs } = finding;
  const countFailures = async (programs: readonly Program[], times: number): Promise<readonly number[]> => {
    const all = programs.flatMap((program) =>
      Array.from({ length: times }, (_, pace) => ({ program, pace })),
    );
    const evening = await theatre.play(all, fault);
    const wrong = programs.map((_, i) =>
      evening.complaints.slice(i * times, (i + 1) * times).filter((one) => one !== undefined),
    );
    const [first] = wrong.flat();
    if (first) {
      complaint = first;
      stoodStillMs = Math.min(stoodStillMs, evening.stoodStillMs);
    }
    return wrong.map((one) => one.length);
  };
  const [repeats = 0] = await countFailures([finding.program], perFault);
  const fails = async (candidates: readonly Program[]): Promise<readonly boolean[]> =>
    (await countFailures(candidates, tries)).map((times) => times > 0);
  const program =
    repeats > 0 ? await shrink(finding.program, { fails, atOnce: 6, rounds: 40 }) : finding.program;
  return { ...finding, program, complaint, stoodStillMs, repeats };
}
