import { createRequire } from 'node:module';
import type { Redis } from 'ioredis';
import type { Start } from '../workload.ts';

interface Redlock {
  using(resources: string[], durationMs: number, routine: () => Promise<void>): Promise<void>;
}

// The package's `exports` hide its types.
const { default: Redlock } = createRequire(import.meta.url)('redlock') as {
  default: new (clients: Redis[]) => Redlock;
};

export const start: Start = ({ name, client, work }) => {
  const redis = client();
  const redlock = new Redlock([redis]);
  return {
    run: (item) => redlock.using([`${name}:${item}`], 120_000, () => work(item)),
    count: async (item) => 1 - (await redis.exists(`${name}:${item}`)),
  };
};
