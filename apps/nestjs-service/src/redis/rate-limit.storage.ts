import type { ThrottlerStorage } from '@nestjs/throttler';
import type { RunScript } from './run-script.js';

// The first hit over the limit starts the block. Without a block, the count stays until its window ends.
const countHit = `
  local hits = redis.call('INCR', KEYS[1])
  if hits == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
  if hits == ARGV[2] + 1 and tonumber(ARGV[3]) > 0 then redis.call('PEXPIRE', KEYS[1], ARGV[3]) end
  return { hits, math.ceil(redis.call('PTTL', KEYS[1]) / 1000) }`;

/** Counts requests across all instances of the service. If Redis fails, `fallback` counts, or else the call rejects. */
export class RateLimitStorage implements ThrottlerStorage {
  readonly #runScript: RunScript;
  readonly #fallback: ThrottlerStorage | undefined;

  constructor(runScript: RunScript, fallback?: ThrottlerStorage) {
    this.#runScript = runScript;
    this.#fallback = fallback;
  }

  async increment(key: string, ttl: number, limit: number, blockDuration: number, throttlerName: string) {
    const args = [Math.ceil(ttl), Math.floor(limit), Math.ceil(blockDuration)].map(finite);
    try {
      const reply = await this.#runScript(countHit, `throttle:${throttlerName}:${key}`, args);
      const [totalHits, seconds] = reply as [number, number];
      return { totalHits, isBlocked: totalHits > limit, timeToExpire: seconds, timeToBlockExpire: seconds };
    } catch (error) {
      if (!this.#fallback) throw error;
      return await this.#fallback.increment(key, ttl, limit, blockDuration, throttlerName);
    }
  }
}

/** Redis rejects `Infinity`, as it does a fraction. */
function finite(integer: number): string {
  // Otherwise the script would fail after it has counted, and that count would never expire.
  if (Number.isNaN(integer))
    throw new RangeError('A rate limit needs numbers for ttl, limit and blockDuration');
  return String(Math.min(integer, Number.MAX_SAFE_INTEGER));
}
