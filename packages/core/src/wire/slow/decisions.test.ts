import { expect, it } from 'vitest';
import {
  continuing,
  findingOf,
  keeping,
  outlastsTimeout,
  replacementTime,
  type Facts,
  type Finding,
  type NextAttempt,
  type ProbeFacts,
  type ReplyTimes,
} from './decisions.ts';

type Situation = Facts & NextAttempt & ReplyTimes & ProbeFacts;

const usual: Situation = {
  ...{ stage: 'silent', sendsProbes: false, mayBeBalanced: false },
  ...{ caller: 'retries', clientRetries: false, isMonitor: false },
  ...{ isSameCaller: true, isSameClient: false, login: 'same' },
  ...{ waitedMs: 0, waitMs: 30_000, keptMs: 0, ageMs: 0 },
  ...{ result: 'responded', mayBeOutdated: false, kind: 'node' },
};

const decide = {
  timeout: (situation: Situation) => (outlastsTimeout(situation, 30_000) ? 'stay open' : 'close'),
  keep: (situation: Situation) =>
    Object.entries(keeping(situation, 30_000))
      .map(([key, value]) => (value === true ? key : String(value)))
      .join(' '),
  continue: continuing,
  probe: findingOf,
};

const balanced = { mayBeBalanced: true };
const monitor = { isMonitor: true };
const gaveUp = { caller: 'gave-up', isSameCaller: false } as const;
const handshake = { stage: 'handshake', sendsProbes: true } as const;
const afterResponse = { ...handshake, sendsProbes: false };

// prettier-ignore
it.each<[keyof typeof decide, string, Partial<Situation>, string]>([
  ['timeout', 'a reply that may take longer', { waitedMs: 2999, waitMs: 3000 }, 'stay open'],
  ['timeout', 'a reply that has had its time', { waitedMs: 3000, waitMs: 3000 }, 'close'],
  ['timeout', 'late replies for 30 s', { keptMs: 30_000 }, 'close'],
  ['timeout', 'an old socket', { ageMs: 30_000 }, 'stay open'],
  ['timeout', 'an old socket behind a load balancer', { ...balanced, ageMs: 30_000 }, 'close'],

  ['keep', 'the first timeout', {}, 'keep 30000'],
  ['keep', 'a later timeout', { keptMs: 20_000 }, 'keep 10000'],
  ['keep', 'the limit', { keptMs: 30_000 }, 'close limit'],
  ['keep', 'a cancelled handshake', { ...handshake, caller: 'cancelled' }, 'close abandoned'],
  ['keep', 'a caller has given up', gaveUp, 'keep 30000'],
  ['keep', 'the same behind a load balancer', { ...gaveUp, ...balanced }, 'close abandoned'],
  ['keep', 'the same for a client that retries', { ...gaveUp, ...balanced, clientRetries: true }, 'keep 30000'],
  ['keep', 'the same during the handshake', { ...gaveUp, ...balanced, ...handshake }, 'keep 30000'],
  ['keep', 'the same after a response to a probe', { ...gaveUp, ...balanced, ...afterResponse }, 'close abandoned'],
  ['keep', 'a monitor just before the limit', { ...monitor, keptMs: 29_999 }, 'keep 30000'],
  ['keep', 'a monitor at the limit', { ...monitor, keptMs: 30_000 }, 'keep 30000 isNextAttemptLast'],
  ['keep', 'the same during the handshake', { ...monitor, ...handshake, keptMs: 30_000 }, 'close limit'],
  ['keep', "the same for its check's socket", { ...monitor, ...gaveUp, keptMs: 30_000 }, 'close limit'],
  ['keep', 'a monitor at the limit behind a load balancer', { ...monitor, ...balanced, stage: 'replied', keptMs: 30_000 }, 'keep 30000 isNextAttemptLast'],
  ['keep', 'the same before the first reply', { ...monitor, ...balanced, keptMs: 30_000 }, 'close limit'],

  ['continue', 'the same caller', balanced, 'continue'],
  ['continue', 'another caller', { isSameCaller: false }, 'continue'],
  ['continue', 'the same behind a load balancer', { ...balanced, isSameCaller: false }, 'skip'],
  ['continue', 'a handshake that its caller will retry', { ...balanced, ...handshake, isSameCaller: false }, 'skip'],
  ['continue', 'a handshake that another client has given up', { ...balanced, ...handshake, ...gaveUp }, 'probe'],
  ['continue', 'the same after a response to a probe', { ...balanced, ...afterResponse, ...gaveUp }, 'skip'],
  ['continue', 'a socket that another client has given up', { ...balanced, ...gaveUp }, 'skip'],
  ['continue', 'a socket that the same client has given up', { ...balanced, ...gaveUp, isSameClient: true }, 'continue'],
  ['continue', 'an anonymous attempt', { login: 'other-kind' }, 'skip'],
  ['continue', 'another user', { login: 'other-user' }, 'close'],
  ['continue', 'another user before any login', { login: 'other-user', stage: 'unused' }, 'continue'],
  ['continue', 'another user of a monitor', { ...monitor, login: 'other-user' }, 'continue'],

  ['probe', 'a first response', {}, 'router'],
  ['probe', 'the same behind a load balancer', balanced, 'suspect'],
  ['probe', 'the same from a sentinel', { ...balanced, kind: 'sentinel' }, 'stuck'],
  ['probe', 'a response after silence, or for another client', { mayBeOutdated: true }, 'stuck'],
  ['probe', 'a response from another machine', { result: 'moved' }, 'stuck'],
])('%s: %s', (decision, _, situation, expected) => {
  expect(decide[decision]({ ...usual, ...situation })).toBe(expected);
});

it.each<[Finding, number, number]>([
  ['suspect', 0, 8000],
  ['suspect', 8000, 23_000],
  ['suspect', 23_000, 53_000],
  ['stuck', 1000, 9000],
  ['router', 0, Infinity],
])('after the finding %s at 1000, a handshake that starts at %i is replaced at %d', (finding, start, end) => {
  expect(replacementTime({ finding, at: 1000 }, start, 1000)).toBe(end);
});
