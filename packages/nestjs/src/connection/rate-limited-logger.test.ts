import { expect, test } from 'vitest';
import { RateLimitedLogger } from './rate-limited-logger.ts';

test('logs the first message of a kind at once, then one per interval with a count', () => {
  let now = 0;
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(`${now}: ${line}`);
  const log = new RateLimitedLogger({ log: write, warn: write, error: write }, 10_000, () => now);
  for (; now < 25_000; now += 1000) log.limited('warn', 'lost', 'connection lost');
  log.limited('warn', 'other', 'something else');
  expect(lines).toEqual([
    '0: connection lost',
    '10000: connection lost (9 similar messages suppressed)',
    '20000: connection lost (9 similar messages suppressed)',
    '25000: something else',
  ]);
});

test('does nothing without a logger', () => {
  expect(() => new RateLimitedLogger(undefined).write('error', 'ignored')).not.toThrow();
});
