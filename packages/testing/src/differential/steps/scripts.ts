import { outcomeOf } from '../outcome.ts';
import type { StepKind } from './step.ts';

export interface Script {
  readonly kind: 'script';
  readonly by: 'client' | 'other';
  readonly value: string;
}

/** Changes two keys, so that a half-run script would be noticed. */
const lua = `
redis.call('RPUSH', KEYS[1], ARGV[1])
return redis.call('INCR', KEYS[2])`;

const keys = ['@list', '@number'];

/** A script that is called by its SHA1, which a new master may not have cached. */
export const script: StepKind<Script> = {
  generate: (random) => ({
    kind: 'script',
    by: random.pick(['client', 'other']),
    value: String(random.below(9)),
  }),
  format: ({ by, value }) => `${by}.script(rpushAndIncr, ['list', 'number'], ['${value}'])`,
  run: async ({ by, value }, session) => {
    const client = session[by];
    const resolved = session.withKeys(keys, by);
    const evalArgs = ['EVAL', lua, '2', ...resolved, value];
    return [await outcomeOf(client.script?.(lua, resolved, [value]) ?? client.command(...evalArgs))];
  },
  units: ({ value }) => [[['EVAL', lua, '2', ...keys, value]]],
};
