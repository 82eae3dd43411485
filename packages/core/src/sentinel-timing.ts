/*
 * Sentinel advances a failover by one state per tick of its timer. `sentinelTimer()` in sentinel.c sets `hz` to a random
 * number from 10 to 19 for each tick. The leader publishes `+try-failover`, then `+selected-slave` one or two ticks later,
 * and promotes the replica one tick after that.
 */

const hz = { min: 10, max: 19 } as const;

export const minTickMs: number = Math.floor(1000 / hz.max);
const maxTickMs = 1000 / hz.min;

/** The shortest time from the first event of a failover to the promotion. */
export const minTimeToPromotionMs: number = 2 * minTickMs;

/** The longest such time, with one tick as a margin. */
export const maxTimeToPromotionMs: number = 4 * maxTickMs;

/** The longest time from the selection to the promotion, with a margin for a late timer. */
export const promotionOverdueMs: number = maxTickMs + 20;
