import { outcomeOf, watchAborted, type Outcome } from '../outcome.ts';
import type { InlineEnd, Args } from '../types.ts';
import { formatCommands, formatArgs } from '../keys.ts';
import { type StepKind, withoutOne } from './step.ts';
import { randomCommand } from './random-command.ts';

export interface Watch {
  readonly kind: 'watch';
  readonly key: string;
}

/** After this step, the client's next transaction is aborted if the key changes. */
export const watch: StepKind<Watch> = {
  generate: (random) => ({ kind: 'watch', key: random.pick(['@a', '@b']) }),
  format: ({ key }) => `client.command(${formatArgs(['WATCH', key])})`,
  run: async ({ key }, session) => [
    await outcomeOf(session.client.command(...session.withKeys(['WATCH', key]))),
  ],
};

export interface Multi {
  readonly kind: 'multi';
  readonly commands: readonly Args[];
}

export const multi: StepKind<Multi> = {
  generate: (random) => ({ kind: 'multi', commands: random.array(1, 4, () => randomCommand(random)) }),
  format: ({ commands }) => `client.multi(${formatCommands(commands)})`,
  run: async ({ commands }, session) => [
    nullAsAbort(await outcomeOf(session.client.multi(commands.map((args) => session.withKeys(args))))),
  ],
  units: ({ commands }) => [commands],
  shrink: (step) => withoutOne(step.commands).map((commands) => ({ ...step, commands })),
};

export interface Inline {
  readonly kind: 'inline';
  readonly end: InlineEnd;
  readonly commands: readonly Args[];
}

/** A transaction that is sent one command at a time, so that the fault can interrupt it. */
export const inline: StepKind<Inline> = {
  needs: 'inline',
  generate: (random) => ({
    kind: 'inline',
    end: random.pick(['EXEC', 'EXEC', 'DISCARD', 'RESET']),
    commands: random.array(2, 5, () => randomCommand(random)),
  }),
  format: ({ end, commands }) => `client.inline(${formatCommands(commands)}, '${end}')`,
  run: async ({ end, commands }, session) => {
    const { client, pause } = session;
    const resolved = commands.map((args) => session.withKeys(args));
    const outcome = nullAsAbort(
      await outcomeOf(client.inline?.(resolved, end, pause) ?? client.multi(resolved)),
    );
    if (end === 'RESET') await session.select(session.db);
    return [outcome];
  },
  units: ({ end, commands }) => (end === 'EXEC' ? [commands] : []),
  shrink: (step) => withoutOne(step.commands).map((commands) => ({ ...step, commands })),
};

function nullAsAbort(outcome: Outcome): Outcome {
  return 'reply' in outcome && outcome.reply === null ? { error: watchAborted } : outcome;
}
