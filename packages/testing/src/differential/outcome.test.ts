import { expect, test } from 'vitest';
import { compare, outcomeOf, watchAborted, type Comparison, type Outcome } from './outcome.ts';

const one: Outcome = { reply: 1 };
const aborted: Outcome = { error: watchAborted };
const closed: Outcome = { error: 'Connection is closed.' };

test.each<[what: string, plain: Outcome, subject: Outcome, mayRefuse: boolean, Comparison]>([
  ['the same answer', one, { reply: 1 }, false, 'same'],
  ['another answer', one, { reply: 2 }, false, 'wrong'],
  ['an answer in place of an error', closed, one, false, 'wrong'],
  ['an error in place of an answer', one, closed, false, 'doubt'],
  ['the same error', { error: 'ERR no' }, { error: 'ERR no' }, false, 'same'],
  ['a key was overwritten that had changed', aborted, { reply: ['OK'] }, true, 'wrong'],
  ['a key is watched, and its connection was lost', one, aborted, true, 'doubt'],
  ['no key is watched', one, aborted, false, 'wrong'],
])('%s', (_, plain, subject, mayAbort, expected) => {
  expect(compare(plain, subject, mayAbort)).toBe(expected);
});

test('answers of all clients are made alike', async () => {
  const reply = [Buffer.from('text'), 5n, undefined, '1700000000000-0', new Map([['key', new Set([1])]])];
  expect(await outcomeOf(Promise.resolve(reply))).toEqual({
    reply: ['text', 5, null, 'an id of the time', [['key', [1]]]],
  });
  expect(await outcomeOf(Promise.reject(new Error('gone')))).toEqual({ error: 'gone' });
});
