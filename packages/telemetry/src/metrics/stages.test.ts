import { expect, it } from 'vitest';
import { stageDurations } from './stages.ts';

it.each([
  [
    'a crash has all stages',
    { downAt: 0, heldAt: 100, selectedAt: 1000, promotedAt: 1250, movedAt: 1500 },
    { choice: 1, promotion: 0.25, move: 0.25, hold: 1.4, all: 1.5 },
  ],
  [
    'a planned failover starts at replica selection',
    { selectedAt: 0, heldAt: 50, promotedAt: 100, movedAt: 100 },
    { promotion: 0.1, move: 0, hold: 0.05, all: 0.1 },
  ],
  ['a stage whose start was not observed is omitted', { movedAt: 100 }, {}],
  ['a stage that ends before it starts is omitted', { promotedAt: 200, movedAt: 100 }, {}],
])('%s', (_, phases, seconds) => expect(Object.fromEntries(stageDurations(phases))).toEqual(seconds));
