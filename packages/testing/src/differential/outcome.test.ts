import { expect, test } from 'vitest';
import { compare, outcomeOf, watchAborted, type Comparison, type Outcome } from './outcome.ts';

const one: Outcome = { reply: 1 };
const aborted: Outcome = { error: watchAborted };
const closed: Outcome = { error: 'Connection is closed.' };

test.each<[what: string, plain: Outcome, subject: Outcome, mayAbort: boolean, Comparison]>([
  ['the same reply', one, { reply: 1 }, false, 'same'],
  ['a different reply', one, { reply: 2 }, false, 'wrong'],
  ['a reply instead of an error', closed, one, false, 'wrong'],
  ['an error instead of a reply', one, closed, false, 'unknown'],
  ['the same error', { error: 'ERR no' }, { error: 'ERR no' }, false, 'same'],
  ['a transaction ran although a watched key had changed', aborted, { reply: ['OK'] }, true, 'wrong'],
  ['a transaction was aborted because its watching connection was lost', one, aborted, true, 'unknown'],
  ['a transaction was aborted although no key was watched', one, aborted, false, 'wrong'],
])('%s', (_, plain, subject, mayAbort, expected) => {
  expect(compare(plain, subject, mayAbort)).toBe(expected);
});

test('normalizes the replies of different clients', async () => {
  const reply = [Buffer.from('text'), 5n, undefined, '1700000000000-0', new Map([['key', new Set([1])]])];
  expect(await outcomeOf(Promise.resolve(reply))).toEqual({
    reply: ['text', 5, null, '<stream id>', [['key', [1]]]],
  });
  expect(await outcomeOf(Promise.reject(new Error('gone')))).toEqual({ error: 'gone' });
});
