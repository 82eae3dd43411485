import type { ThrottlerStorage } from '@nestjs/throttler';

type RunScript = (script: string, key: string, args: string[]) => Promise<unknown>;

const countHit = `
  local hits = redis.call('INCR', KEYS[1])
  if hits == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end
  if hits == ARGV[2] + 1 then redis.call('PEXPIRE', KEYS[1], ARGV[3]) end
  return { hits, math.ceil(redis.call('PTTL', KEYS[1]) / 1000) }`;

/** Counts requests across all instances of the service. */
export class RateLimitStorage implements ThrottlerStorage {
  constructor(private readonly runScript: RunScript) {}

  async increment(key: string, ttl: number, limit: number, blockDuration: number) {
    const args = [ttl, limit, blockDuration].map(String);
    // Requests pass while Redis cannot reply. Where none may pass uncounted, as for logins, remove the `catch`.
    const reply = await this.runScript(countHit, `throttle:${key}`, args).catch(() => [0, 0]);
    const [totalHits, seconds] = reply as [number, number];
    return { totalHits, isBlocked: totalHits > limit, timeToExpire: seconds, timeToBlockExpire: seconds };
  }
}
