import { outcomeOf } from '../outcome.ts';
import type { Args } from '../types.ts';
import { formatCommands, formatArgs } from '../keys.ts';
import { type StepKind, withoutOne } from './step.ts';
import { randomCommand } from './random-command.ts';

export interface Command {
  readonly kind: 'command';
  readonly by: 'client' | 'other';
  readonly args: Args;
}

/** A single command, sent by the program's client or by the shared second client. */
export const command: StepKind<Command> = {
  generate: (random) => ({
    kind: 'command',
    by: random.pick(['client', 'client', 'other']),
    args: randomCommand(random),
  }),
  format: ({ by, args }) => `${by}.command(${formatArgs(args)})`,
  run: async ({ by, args }, session) => [await outcomeOf(session[by].command(...session.withKeys(args, by)))],
  units: ({ args }) => [[args]],
};

export interface Concurrent {
  readonly kind: 'together';
  readonly how: 'at once' | 'pipeline';
  readonly commands: readonly Args[];
}

/** Commands that are sent without waiting for each other's replies. */
export const together: StepKind<Concurrent> = {
  generate: (random) => ({
    kind: 'together',
    how: random.pick(['at once', 'pipeline']),
    commands: random.array(2, 6, () => randomCommand(random)),
  }),
  format: ({ how, commands }) =>
    how === 'pipeline'
      ? `client.pipeline(${formatCommands(commands)})`
      : `Promise.all([${commands.map((args) => `client.command(${formatArgs(args)})`).join(', ')}])`,
  run: async ({ how, commands }, session) => {
    const resolved = commands.map((args) => session.withKeys(args));
    if (how === 'at once') {
      return await Promise.all(resolved.map((args) => outcomeOf(session.client.command(...args))));
    }
    const outcome = await outcomeOf(session.client.pipeline(resolved));
    return commands.map((_, i) =>
      'reply' in outcome ? { reply: (outcome.reply as readonly unknown[])[i] } : outcome,
    );
  },
  units: ({ commands }) => commands.map((args) => [args]),
  shrink: (step) => withoutOne(step.commands).map((commands) => ({ ...step, commands })),
};
