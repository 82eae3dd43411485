import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Writer } from './writer.ts';

describe('a writer', () => {
  test('counts acknowledged, failed and lost writes', async () => {
    const stored = new Map<string, string>();
    const writer = new Writer({
      prefix: 'k:',
      set: async (key, value) => {
        if (Number(value) % 10 === 1) throw new Error('no room');
        if (Number(value) % 10 !== 2) stored.set(key, value);
      },
    });
    writer.start();
    await writer.more(100);
    await writer.stop();
    const { acked, lost, failed, hung, errors } = await writer.check(async (keys) =>
      keys.map((key) => stored.get(key) ?? null),
    );
    expect(acked).toBeGreaterThanOrEqual(100);
    expect(lost).toBe(acked - stored.size);
    expect(failed).toBe(writer.failed);
    expect(failed).toBeGreaterThanOrEqual(10);
    expect(errors).toEqual(['no room']);
    expect(hung).toBe(0);
  });

  test('groups consecutive lost writes', async () => {
    const stored = new Map<string, string>();
    const isLost = (number: number): boolean => (number >= 10 && number < 14) || number >= 30;
    const writer = new Writer({
      set: async (key, value) => void (isLost(Number(value)) || stored.set(key, value)),
    });
    writer.start();
    await writer.more(40);
    await writer.stop();
    const { acked, lost, lostRuns } = await writer.check(async (keys) =>
      keys.map((key) => stored.get(key) ?? null),
    );
    expect(lost).toBe(4 + acked - 30);
    expect(lostRuns.map(({ count }) => count)).toEqual([4, acked - 30]);
    expect(lostRuns.map(({ untilMs }) => untilMs === undefined)).toEqual([false, true]);
    for (const { fromMs, toMs } of lostRuns) expect(fromMs).toBeLessThanOrEqual(toMs);
  });

  test('respects maxPending, and counts the writes that never settle', async () => {
    let started = 0;
    const writer = new Writer({
      maxPending: 3,
      set: () => (started++ < 5 ? Promise.resolve() : new Promise(() => {})),
    });
    writer.start();
    await writer.more(5);
    await expect(writer.more(1, { timeoutMs: 50 })).rejects.toThrow(/1 remaining, 3 in flight, 0 failed/);
    await writer.stop({ timeoutMs: 20 });
    const { acked, hung, longestGapMs } = await writer.check(async (keys) => keys.map((_, i) => String(i)));
    expect({ acked, hung, started }).toEqual({ acked: 5, hung: 3, started: 8 });
    expect(longestGapMs).toBeGreaterThanOrEqual(50);
  });

  test('records when the longest gap ended', async () => {
    let release = (): void => {};
    const gate = new Promise<void>((resolve) => {
      release = resolve;
    });
    const writer = new Writer({ maxPending: 1, set: () => gate });
    writer.start();
    setTimeout(release, 30);
    await writer.more(20);
    await writer.stop();
    expect(writer.longestGapMs).toBeGreaterThanOrEqual(29);
    expect(writer.resumedAt).toBeLessThanOrEqual(writer.lastAckAt);
  });
});

describe('a writer with a fake clock', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  test.each([1, 10, 19, 30])('writes %i keys per second', async (perSecond) => {
    const writer = new Writer({ perSecond, set: () => Promise.resolve() });
    writer.start();
    await vi.advanceTimersByTimeAsync(2020);
    await writer.stop();
    expect(writer.acked).toBe(2 * perSecond);
  });

  test('counts an outage that has not ended, until it is stopped', async () => {
    const writer = new Writer({
      perSecond: 100,
      set: (_, value) => (Number(value) < 10 ? Promise.resolve() : Promise.reject(new Error('OOM'))),
    });
    writer.start();
    await vi.advanceTimersByTimeAsync(500);
    await writer.stop();
    await vi.advanceTimersByTimeAsync(1000);
    await writer.stop();
    expect(writer.longestGapMs).toBe(400);
    expect(performance.now() - writer.lastAckAt).toBe(1400);
  });
});
