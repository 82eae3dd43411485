import { expect, test } from 'vitest';
import { LatencyTracker } from './latency-tracker.ts';

type Step = [at: number, event: 'sent' | 'received', unreadMs?: number];

const histories: [title: string, steps: Step[], at: number, slowestMs: number][] = [
  ['is 0 without commands', [], 0, 0],
  [
    'is the higher of two latencies',
    [
      [0, 'sent'],
      [40, 'received'],
      [50, 'sent'],
      [51, 'received'],
    ],
    60,
    40,
  ],
  [
    'is measured from the first of several commands',
    [
      [0, 'sent'],
      [30, 'sent'],
      [40, 'received'],
    ],
    60,
    40,
  ],
  [
    'excludes the time that a reply was unread',
    [
      [0, 'sent'],
      [40, 'received', 35],
    ],
    60,
    5,
  ],
  [
    'ignores Pub/Sub messages',
    [
      [0, 'sent'],
      [1, 'received'],
      [500, 'received'],
    ],
    600,
    1,
  ],
  [
    'ignores blocking commands',
    [
      [0, 'sent'],
      [5000, 'received'],
    ],
    5000,
    0,
  ],
  [
    'ignores old commands',
    [
      [0, 'sent'],
      [40, 'received'],
    ],
    11_000,
    0,
  ],
];

test.each(histories)('slowestMs %s', (_, steps, at, slowestMs) => {
  const tracker = new LatencyTracker();
  for (const [when, event, unreadMs = 0] of steps) tracker[event](when, () => unreadMs);
  expect(tracker.slowestMs(at)).toBe(slowestMs);
});
