import type { Random } from '../../random.ts';
import type { DifferentialClient } from '../types.ts';
import { command, together, type Command, type Concurrent } from './commands.ts';
import { crowd, type ConcurrentIncr } from './concurrent-incr.ts';
import { messages, type Messages } from './messages.ts';
import { scan, type Scan } from './scans.ts';
import { script, type Script } from './scripts.ts';
import { duplicate, leave, select, type Duplicate, type Leave, type Select } from './sessions.ts';
import type { StepKind } from './step.ts';
import { inline, multi, watch, type Inline, type Multi, type Watch } from './transactions.ts';
import { workers, type Workers } from './workers.ts';

/** One line of a program. */
export type Step =
  | Command
  | Concurrent
  | Watch
  | Multi
  | Inline
  | Script
  | Scan
  | Workers
  | ConcurrentIncr
  | Messages
  | Select
  | Duplicate
  | Leave;

export type Kind = Step['kind'];

const stepKinds: { readonly [K in Kind]: StepKind<Extract<Step, { kind: K }>> } = {
  command,
  together,
  watch,
  multi,
  inline,
  script,
  scan,
  workers,
  crowd,
  messages,
  select,
  duplicate,
  leave,
};

/** The relative frequency of each kind of step. */
const weights: Readonly<Record<Kind, number>> = {
  command: 24,
  together: 12,
  watch: 10,
  multi: 14,
  inline: 8,
  script: 6,
  scan: 3,
  workers: 2,
  crowd: 2,
  messages: 2,
  select: 3,
  duplicate: 2,
  leave: 3,
};

export const kinds: readonly Kind[] = Object.keys(stepKinds) as Kind[];

export function kindOf(step: Step): StepKind<Step> {
  return stepKinds[step.kind] as unknown as StepKind<Step>;
}

/** The kinds of steps that a client supports. */
export function kindsFor(client: DifferentialClient, without: readonly Kind[]): readonly Kind[] {
  return kinds.filter((kind) => {
    const { needs } = stepKinds[kind];
    return !without.includes(kind) && (needs === undefined || client[needs] !== undefined);
  });
}

export function generateStep(random: Random, among: readonly Kind[]): Step {
  let at = random.below(among.reduce((sum, kind) => sum + weights[kind], 0));
  const kind = among.find((one) => (at -= weights[one]) < 0) ?? 'command';
  return stepKinds[kind].generate(random);
}
