import { expect, it } from 'vitest';
import { retryAfter, type FailedAttempt, type Retry } from './retry-policy.ts';

const reset: FailedAttempt = {
  ...{ failure: 'lost', error: new Error('read ECONNRESET'), repeat: 'lost' },
  ...{ retries: 0, losses: 1, hasMoved: false },
};
const timeout = new DOMException('The operation was aborted', 'TimeoutError');

it.each<[string, Partial<FailedAttempt>, Retry]>([
  ['a refusal', { failure: 'refused', repeat: undefined }, 'after-delay'],
  ["a refusal with repeat: 'never'", { failure: 'refused', repeat: 'never' }, 'never'],
  ['the 17th refusal', { failure: 'refused', retries: 16 }, 'never'],
  ['a lost call by default', { repeat: undefined, hasMoved: true }, 'never'],
  ["a lost call with repeat: 'moved'", { repeat: 'moved' }, 'never'],
  ["a lost call with repeat: 'moved', after a move", { repeat: 'moved', hasMoved: true }, 'now'],
  ['a broken connection', {}, 'when-reachable'],
  ['a TCP timeout', { error: new Error('read ETIMEDOUT') }, 'when-reachable'],
  ['a rejection that is not an Error', { error: undefined }, 'when-reachable'],
  ['the third loss on one master', { losses: 3 }, 'if-moved'],
  ['a TimeoutError', { error: timeout }, 'if-moved'],
  ["ioredis' command timeout", { error: new Error('Command timed out') }, 'if-moved'],
  ['a timeout after a move', { error: timeout, hasMoved: true }, 'now'],
])('decides whether to retry %s', (_, attempt, expected) => {
  expect(retryAfter({ ...reset, ...attempt })).toBe(expected);
});
