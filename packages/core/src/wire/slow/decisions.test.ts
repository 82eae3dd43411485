import { expect, it } from 'vitest';
import {
  continuing,
  keeping,
  isRetryWithoutProbesDue,
  outlastsTimeout,
  pathAfterProbe,
  type Facts,
  type HandshakeProbe,
  type NextAttempt,
  type ReplyTimes,
  type ResponseTimes,
} from './decisions.ts';

type Situation = Facts &
  NextAttempt &
  ReplyTimes &
  HandshakeProbe &
  ResponseTimes & { readonly isBackendSlow: boolean };

const usual: Situation = {
  ...{ stage: 'silent', caller: 'retries', isMonitor: false, mayBeBalanced: false },
  ...{ isSameCaller: true, login: 'same', isBackendSlow: false },
  ...{ waitedMs: 0, waitMs: 30_000, keptMs: 0, ageMs: 0 },
  ...{ path: 'unknown', result: 'responded', sinceCountedMs: Infinity },
  ...{ sinceResponseMs: 0, connectTimeoutMs: 1000 },
};

const decide = {
  timeout: (situation: Situation) => (outlastsTimeout(situation, 30_000) ? 'stay open' : 'close'),
  keep: (situation: Situation) =>
    Object.entries(keeping(situation, 30_000))
      .map(([key, value]) => (value === true ? key : String(value)))
      .join(' '),
  continue: continuing,
  probe: pathAfterProbe,
  retry: (situation: Situation) => (isRetryWithoutProbesDue(situation, 30_000) ? 'repeat' : 'keep'),
};

const balanced = { mayBeBalanced: true };
const monitor = { isMonitor: true };
const gaveUp = { caller: 'gave-up', isSameCaller: false } as const;
const handshake = { stage: 'handshake' } as const;
const replied = { stage: 'replied' } as const;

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
  ['keep', 'a probe has shown a slow server', { ...balanced, isBackendSlow: true }, 'close probe'],
  ['keep', 'a cancelled handshake', { ...handshake, caller: 'cancelled' }, 'close abandoned'],
  ['keep', 'a caller has given up', gaveUp, 'keep 30000'],
  ['keep', 'the same behind a load balancer', { ...gaveUp, ...balanced }, 'close abandoned'],
  ['keep', 'the same on an unused socket', { ...gaveUp, ...balanced, stage: 'unused' }, 'close abandoned'],
  ['keep', 'the same during the handshake', { ...gaveUp, ...balanced, ...handshake }, 'keep 30000'],
  ['keep', 'a monitor just before the limit', { ...monitor, keptMs: 29_999 }, 'keep 30000'],
  ['keep', 'a monitor at the limit', { ...monitor, keptMs: 30_000 }, 'keep 30000 isNextAttemptLast'],
  ['keep', 'the same during the handshake', { ...monitor, ...handshake, keptMs: 30_000 }, 'close limit'],
  ['keep', "the same for its check's socket", { ...monitor, ...gaveUp, keptMs: 30_000 }, 'close limit'],
  ['keep', 'a monitor after a probe', { ...monitor, ...balanced, ...replied, isBackendSlow: true }, 'keep 30000 isNextAttemptLast'],
  ['keep', 'the same before the first reply', { ...monitor, ...balanced, isBackendSlow: true }, 'close probe'],

  ['continue', 'the same caller', balanced, 'continue'],
  ['continue', 'another caller', { isSameCaller: false }, 'continue'],
  ['continue', 'the same behind a load balancer', { ...balanced, isSameCaller: false }, 'skip'],
  ['continue', 'a handshake that its caller will retry', { ...balanced, ...handshake, isSameCaller: false }, 'skip'],
  ['continue', 'a handshake that its caller has given up', { ...balanced, ...handshake, ...gaveUp }, 'continue'],
  ['continue', 'an anonymous attempt', { login: 'other-kind' }, 'skip'],
  ['continue', 'another user', { login: 'other-user' }, 'close'],
  ['continue', 'another user before any login', { login: 'other-user', stage: 'unused' }, 'continue'],
  ['continue', 'another user of a monitor', { ...monitor, login: 'other-user' }, 'continue'],

  ['probe', 'no response', { result: 'silent' }, 'silent'],
  ['probe', 'a response at the end of the wait', { result: 'inconclusive' }, 'unknown'],
  ['probe', 'the same after silence', { result: 'inconclusive', path: 'silent' }, 'silent'],
  ['probe', 'a response after silence', { path: 'silent', sinceCountedMs: 0 }, 'stuck'],
  ['probe', 'a first response', {}, 'router'],
  ['probe', 'the same behind a load balancer', balanced, 'stuck'],
  ['probe', 'the same for another waiting handshake', { ...balanced, sinceCountedMs: -1 }, 'stuck'],
  ['probe', 'the same a little later', { ...balanced, sinceCountedMs: 0 }, 'router'],
  ['probe', 'the same after 30 s', { ...balanced, sinceCountedMs: 30_000 }, 'stuck'],
  ['probe', 'a first response from another machine', { result: 'moved' }, 'stuck'],
  ['probe', 'the same again, as with round-robin DNS', { result: 'moved', sinceCountedMs: 0 }, 'router'],

  ['retry', 'only probes have had responses for a while', { sinceResponseMs: 29_999 }, 'keep'],
  ['retry', 'the same for 30 s', { sinceResponseMs: 30_000 }, 'repeat'],
  ['retry', 'five timeouts later', { sinceResponseMs: 35_000 }, 'keep'],
  ['retry', 'another 30 s later', { sinceResponseMs: 65_000 }, 'repeat'],
])('%s: %s', (decision, _, situation, expected) => {
  expect(decide[decision]({ ...usual, ...situation })).toBe(expected);
});
