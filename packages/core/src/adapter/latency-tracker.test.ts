import { expect, test } from 'vitest';
import { LatencyTracker } from './latency-tracker.ts';

type Step = [at: number, what: 'asked' | 'answered', unreadMs?: number];

const histories: [title: string, steps: Step[], at: number, slowestMs: number][] = [
  ['nothing was asked', [], 0, 0],
  [
    'the slower of two',
    [
      [0, 'asked'],
      [40, 'answered'],
      [50, 'asked'],
      [51, 'answered'],
    ],
    60,
    40,
  ],
  [
    'commands behind a slow one do not hide it',
    [
      [0, 'asked'],
      [30, 'asked'],
      [40, 'answered'],
    ],
    60,
    40,
  ],
  [
    'an answer that was there before it was read',
    [
      [0, 'asked'],
      [40, 'answered', 35],
    ],
    60,
    5,
  ],
  [
    'a message that nobody asked for',
    [
      [0, 'asked'],
      [1, 'answered'],
      [500, 'answered'],
    ],
    600,
    1,
  ],
  [
    'one that waits for a list is not slow',
    [
      [0, 'asked'],
      [5000, 'answered'],
    ],
    5000,
    0,
  ],
  [
    'one that is long past',
    [
      [0, 'asked'],
      [40, 'answered'],
    ],
    11_000,
    0,
  ],
];

test.each(histories)('%s', (_, steps, at, slowestMs) => {
  const times = new LatencyTracker();
  for (const [when, what, unreadMs = 0] of steps) times[what](when, () => unreadMs);
  expect(times.slowestMs(at)).toBe(slowestMs);
});
