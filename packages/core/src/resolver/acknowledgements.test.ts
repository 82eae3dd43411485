import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Acknowledgements } from './acknowledgements.ts';
import { expectPromotion } from '../event-loop/event-loop-lag.ts';

test('before a promotion, polls the master once after the replies of an event-loop iteration', async () => {
  const poll = vi.fn<() => void>();
  const acknowledgements = new Acknowledgements(poll);
  expectPromotion();
  for (const readAt of [1, 3, 2]) acknowledgements.record(readAt);
  await setImmediate();
  acknowledgements.record(3);
  await setImmediate();
  expect([acknowledgements.through, poll.mock.calls.length]).toEqual([3, 1]);
});
