import { expect, test } from 'vitest';
import { fullPoll } from '../../test/support/full-poll.ts';
import { SendCheck } from './send-check.ts';

test.each([
  ['while the events are known', { isLate: false, safeUntil: -Infinity, isReplaced: true }, true],
  ['late, if the events show no failover', { isLate: true, safeUntil: Infinity, isReplaced: false }, true],
  ['late, if they show a promotion', { isLate: true, safeUntil: -Infinity, isReplaced: false }, false],
  ['late, if traffic has moved since', { isLate: true, safeUntil: Infinity, isReplaced: true }, false],
])('a call that is sent %s', async (_, { isLate, safeUntil, isReplaced }, passes) => {
  const acknowledged: number[] = [];
  let knownThrough = isLate ? -Infinity : Infinity;
  const checkReply = (readAt: number): number => {
    acknowledged.push(readAt);
    return safeUntil;
  };
  const check = new SendCheck({ knownThrough: () => knownThrough, checkReply }, () => isReplaced);
  const sentAt = check.begin();
  await fullPoll();
  expect(check.hasPassed(sentAt)).toBe(!isLate);
  knownThrough = Infinity;
  await fullPoll();
  expect(check.hasPassed(sentAt)).toBe(passes);
  expect(Math.max(...acknowledged)).toBe(-Infinity);
});
