import { Mutex } from 'redis-semaphore';
import type { Start } from '../workload.ts';

export const start: Start = async ({ name, client, work, wrong }) => {
  const redis = client();
  const onLockLost = (error: Error): void => wrong(error.message);
  // Nobody can catch a rejection in the timer that refreshes this lock.
  await new Mutex(redis, name, { lockTimeout: 120_000, refreshInterval: 100, onLockLost }).acquire();
  return {
    async run(item) {
      const mutex = new Mutex(redis, `${name}:${item}`, { lockTimeout: 120_000, onLockLost });
      await mutex.acquire();
      await work(item);
      await mutex.release();
    },
    count: async (item) => 1 - (await redis.exists(`mutex:${name}:${item}`)),
  };
};
