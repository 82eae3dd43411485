import { eventually } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { isPromotionExpected } from '../../src/event-loop/event-loop-lag.ts';
import { assertNoLeaks, at, fastResolver, startFakes, within } from '../support/index.ts';

assertNoLeaks();

// The reply check then trusts a poll for 10 ms instead of 50, which is less than the time until the promotion.
test("a leader's event makes the process expect a promotion", async () => {
  await using fakes = await startFakes({ sentinels: 1 });
  await using resolver = fastResolver({ sentinels: fakes.addresses });
  await resolver.master(within(20_000));
  // A failover in an earlier test file must not count.
  await eventually(() => expect(isPromotionExpected()).toBe(false));
  let wasExpected = false;
  // The expectation is short, so it is read in the same iteration of the event loop.
  resolver.on('hold', () => queueMicrotask(() => (wasExpected ||= isPromotionExpected())));
  fakes.select(at(fakes.sentinels, 0), fakes.replica);
  await eventually(() => expect(wasExpected).toBe(true));
});
