import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { logEvents } from './log-events.ts';
import { RateLimitedLogger } from './rate-limited-logger.ts';

const from = { host: '10.0.0.1', port: 6379 };
const to = { host: '10.0.0.2', port: 6379 };

function linesFor(type: string, event: object): string[] {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line);
  const resolver = Object.assign(new EventEmitter(), { topology: { master: to } });
  logEvents(resolver as never, new RateLimitedLogger({ log: write, warn: write, error: write }));
  resolver.emit(type, { name: 'mymaster', ...event });
  return lines;
}

test('a loss is logged as it was measured', () => {
  expect(linesFor('loss', { from, to, bytes: 111, final: true })).toEqual([
    'mymaster: the old master 10.0.0.1:6379 has 111 bytes that the new master lacks, so writes may have been lost',
  ]);
});

test('the end of a minority is not logged if its start was not', () => {
  expect(linesFor('minority', { minority: false, reachable: 2, known: 3 })).toEqual([]);
});
