import { RateLimiterRedis } from 'rate-limiter-flexible';
import type { Start } from '../workload.ts';

export const start: Start = ({ name, client, work }) => {
  const limiter = new RateLimiterRedis({ storeClient: client(), keyPrefix: name, points: 10, duration: 600 });
  return {
    run: (item) => work(item).then(() => limiter.consume(item)),
    count: async (item) => (await limiter.get(item))?.consumedPoints ?? 0,
  };
};
