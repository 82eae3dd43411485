import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { logEvents } from './log-events.ts';
import { RateLimitedLogger } from './rate-limited-logger.ts';

const from = { host: '10.0.0.1', port: 6379 };
const to = { host: '10.0.0.2', port: 6379 };

function linesFor(...events: [type: string, event: object][]): string[] {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line);
  const resolver = Object.assign(new EventEmitter(), { name: 'mymaster', topology: {} });
  logEvents(resolver as never, new RateLimitedLogger({ log: write, warn: write, error: write }));
  for (const [type, event] of events) resolver.emit(type, { name: 'mymaster', ...event });
  return lines;
}

test('a loss is logged as it was measured', () => {
  expect(linesFor(['loss', { from, to, bytes: 111, final: true }])).toEqual([
    'mymaster: the old master 10.0.0.1:6379 has 111 bytes that the new master lacks, so writes may have been lost',
  ]);
});

test.each([
  [{ downAt: 0, heldAt: 5000, movedAt: 6000 }, ' The old master has been down for at least 6000 ms.'],
  [{ downAt: 0, movedAt: 6000 }, ' The old master has been down for at least 6000 ms.'],
  [{ heldAt: 0, downAt: 500, movedAt: 1000 }, ' Commands were held for 1000 ms.'],
  [{ heldAt: 0, movedAt: 1000 }, ' Commands were held for 1000 ms.'],
  [{ movedAt: 1000 }, ''],
])('a failover with the phases %j is logged with its whole duration', (phases, duration) => {
  expect(linesFor(['switch', { from, to, reason: 'promotion', phases }])).toEqual([
    `mymaster: the master changed from 10.0.0.1:6379 to 10.0.0.2:6379: a replica was promoted.${duration}`,
  ]);
});

test('a switchover that has lost nothing is logged without a loss', () => {
  expect(
    linesFor(
      ['stale-master', { address: from, master: to, forMs: 3 }],
      ['loss', { from, to, bytes: 0, final: true }],
    ),
  ).toEqual(['mymaster: 10.0.0.1:6379 still reports the master role, but the master is 10.0.0.2:6379']);
});

test('one unreachable sentinel is logged without the code for all of them', () => {
  const error = { code: 'SENTINELS_UNREACHABLE', message: 'Sentinel s1:26379 closed the connection.' };
  expect(linesFor(['sentinel', { address: from, state: 'lost', error }])).toEqual([
    `mymaster: ${error.message}`,
  ]);
});

test.each([
  ['connecting', []],
  [
    'lost',
    [
      'mymaster: half or more of the sentinels are unreachable, so the known master may be outdated',
      'mymaster: 2 of 3 sentinels are reachable again',
    ],
  ],
])('a minority at startup, with two sentinels still %s when the master is found', (state, lines) => {
  const sentinels = [{ state: 'connected' }, { state }, { state }];
  expect(
    linesFor(
      ['minority', { minority: true, reachable: 0, known: 3 }],
      ['topology', { master: to, sentinels }],
      ['topology', { master: to, sentinels }],
      ['minority', { minority: false, reachable: 2, known: 3 }],
    ),
  ).toEqual(lines);
});

test('without a logger, nothing listens for restrictions, which would suppress their warning', () => {
  const resolver = new EventEmitter();
  logEvents(resolver as never, new RateLimitedLogger(undefined));
  expect(resolver.listenerCount('restricted')).toBe(0);
});
