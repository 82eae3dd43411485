import { retry } from '../session.ts';
import { outcomeOf } from '../outcome.ts';
import type { Args } from '../types.ts';
import { formatCommands } from '../keys.ts';
import { type StepKind, withoutOne } from './step.ts';
import { randomCommand } from './random-command.ts';

export interface Select {
  readonly kind: 'select';
  readonly db: number;
}

export const select: StepKind<Select> = {
  generate: (random) => ({ kind: 'select', db: random.below(2) }),
  format: ({ db }) => `client.command('SELECT', '${db}')`,
  run: async ({ db }, session) => [await outcomeOf(session.select(db))],
};

export interface Duplicate {
  readonly kind: 'duplicate';
}

/** The program continues with a duplicate of its client. */
export const duplicate: StepKind<Duplicate> = {
  needs: 'duplicate',
  generate: () => ({ kind: 'duplicate' }),
  format: () => `client = await client.duplicate()`,
  run: async (_, session) => {
    const { client } = session;
    const next = await client.duplicate?.();
    if (next) await session.replace(next);
    return [await outcomeOf(client.close())];
  },
};

export interface Leave {
  readonly kind: 'leave';
  readonly how: 'close' | 'destroy';
  readonly commands: readonly Args[];
}

/** Closes the client with commands in flight, and continues with a new one. */
export const leave: StepKind<Leave> = {
  generate: (random) => ({
    kind: 'leave',
    how: random.pick(['close', 'destroy']),
    commands: random.array(1, 4, () => randomCommand(random)),
  }),
  format: ({ how, commands }) => `closeDuring(${formatCommands(commands)}, client.${how}())`,
  run: async ({ how, commands }, session) => {
    const { client } = session;
    const outcomes = commands.map((args) => outcomeOf(client.command(...session.withKeys(args))));
    if (how === 'close' || session.isReference) await outcomeOf(client.close());
    else client.destroy();
    const settled = await Promise.all(outcomes);
    await session.replace(await retry(() => session.connect()));
    return settled;
  },
  units: ({ commands }) => commands.map((args) => [args]),
  shrink: (step) => withoutOne(step.commands).map((commands) => ({ ...step, commands })),
};
