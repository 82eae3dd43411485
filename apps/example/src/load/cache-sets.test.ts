import type { Keyv } from 'keyv';
import { expect, test } from 'vitest';
import { CacheSets } from './cache-sets.ts';
import { WriteLog } from './write-log.ts';

/** A fake store either stores a value, drops it without an error, or reports a failure. */
type Behavior = 'stores' | 'drops' | 'fails';

async function outcomeOf(behavior: Behavior, mustBeStored: boolean): Promise<string> {
  const redis = new Map<unknown, string>();
  const stats = { failures: 0, bypassed: 0 };
  const set = async (key: string, value: string): Promise<boolean> => {
    if (behavior === 'stores') redis.set(`quotes::${key}`, value);
    if (behavior === 'fails') stats.failures += 1;
    return behavior === 'stores';
  };
  const sets = new CacheSets({ set, store: { stats } } as unknown as Keyv);
  sets.mustBeStored = mustBeStored;
  const log = new WriteLog();
  if (
    await sets.add(log).then(
      () => false,
      () => true,
    )
  )
    return 'failed';
  const master = {
    command: async (_: unknown, ...keys: unknown[]) => keys.map((key) => redis.get(key) ?? null),
  };
  const [survived] = await sets.verify(log.oldest(1, Infinity), master);
  return survived ? 'fine' : 'lost';
}

test.each<{ behavior: Behavior; planned: string }>([
  { behavior: 'stores', planned: 'fine' },
  { behavior: 'drops', planned: 'lost' },
  { behavior: 'fails', planned: 'failed' },
])(
  'a set() that the store $behavior is $planned in a planned failover, and fine in a crash',
  async ({ behavior, planned }) => {
    expect(await outcomeOf(behavior, true)).toBe(planned);
    expect(await outcomeOf(behavior, false)).toBe('fine');
  },
);
