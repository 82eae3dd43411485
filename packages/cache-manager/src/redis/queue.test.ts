import { describe, expect, it } from 'vitest';
import { Queue } from './queue.ts';

function drain(queue: Queue<number>): number[] {
  return Array.from({ length: queue.size }, () => queue.shift() ?? NaN);
}

describe('Queue', () => {
  it('returns items in insertion order', () => {
    const queue = new Queue<number>();
    const seen: (number | undefined)[] = [queue.shift()];
    for (const item of [1, 2, 3, 4]) {
      queue.push(item);
      queue.push(-item);
      seen.push(queue.shift());
    }
    expect([seen, queue.size, drain(queue), queue.size]).toEqual([
      [undefined, 1, -1, 2, -2],
      4,
      [3, -3, 4, -4],
      0,
    ]);
  });

  it.each([0, 1, 3])('puts items back in order after %s were removed', (taken) => {
    const queue = new Queue<number>();
    for (const item of [10, 11, 12, 13, 14, 15, 16]) queue.push(item);
    for (let i = 0; i < taken; i++) queue.shift();
    for (const item of [1, 3, 2]) queue.putBack(item, (one, other) => one < other);
    expect(drain(queue)).toEqual([1, 2, 3, ...[10, 11, 12, 13, 14, 15, 16].slice(taken)]);
  });

  it('removes and returns the items that match', () => {
    const queue = new Queue<number>();
    for (const item of [1, 2, 3, 4, 5]) queue.push(item);
    queue.shift();
    expect([queue.take((item) => item % 2 === 0), drain(queue)]).toEqual([
      [2, 4],
      [3, 5],
    ]);
  });
});
