import { toNumber } from '../../replies.ts';
import { runAt } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../snapshot.ts';
import { duration } from '../format.ts';

/** A leader learns of a promotion by INFO, once a second. */
const shortestMs = 3000;
const harmlessMs = 60_000;
const proportion = 20;

export const failoverTimeout: Rule = {
  name: 'failover-timeout',
  summary:
    'A failover-timeout that is too short to promote in, or out of proportion to down-after-milliseconds.',
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const [first] = sentinels.flatMap((sentinel) => judge(sentinel, snapshot.name, sentinels));
    return first ? [first] : [];
  },
};

function judge({ master }: SentinelSnapshot, name: string, all: readonly SentinelSnapshot[]): Finding[] {
  const timeoutMs = toNumber(master.get('failover-timeout'));
  const downAfterMs = toNumber(master.get('down-after-milliseconds'));
  if (timeoutMs === undefined || downAfterMs === undefined) return [];
  if (timeoutMs < shortestMs) return [tooShort(timeoutMs, name, all)];
  const retryMs = 2 * timeoutMs;
  return retryMs > harmlessMs && retryMs > proportion * downAfterMs
    ? [tooLong(timeoutMs, downAfterMs, name, all)]
    : [];
}

function tooShort(timeoutMs: number, name: string, all: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `failover-timeout is ${timeoutMs}.`,
    why: 'Sentinels learn of a promotion by asking once a second; a failover that has no time for that is called off.',
    todo: {
      text: 'Give it ten seconds or more.',
      commands: runAt(all, ['SENTINEL', 'SET', name, 'failover-timeout', 10_000]),
    },
    about: addressesOf(all),
  };
}

function tooLong(
  timeoutMs: number,
  downAfterMs: number,
  name: string,
  all: readonly SentinelSnapshot[],
): Finding {
  const shorterMs = Math.max(harmlessMs / 2, 6 * downAfterMs);
  return {
    severity: 'note',
    what: `failover-timeout is ${timeoutMs} while down-after-milliseconds is ${downAfterMs}.`,
    why: `A crash is noticed after ${duration(downAfterMs)}, but when the first attempt fails, as with a split vote, the next one comes ${duration(2 * timeoutMs)} later (twice the failover-timeout).`,
    todo: {
      text: 'Lower it. A failover that takes longer than this setting has all remaining replicas synchronize at once, whatever parallel-syncs says.',
      question: `Do all replicas together synchronize in less than ${duration(shorterMs)}?`,
      commands: runAt(all, ['SENTINEL', 'SET', name, 'failover-timeout', shorterMs]),
    },
    about: addressesOf(all),
  };
}
