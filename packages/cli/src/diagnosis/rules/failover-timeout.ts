import { toNumber } from '../../servers/replies.ts';
import { runAt } from '../advice.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { duration } from '../../terminal/format.ts';

/** The leader detects a promotion by polling `INFO` once a second. */
const minTimeoutMs = 3000;
const acceptableRetryMs = 60_000;
const maxRatio = 20;

export const failoverTimeout: Rule = {
  name: 'failover-timeout',
  summary:
    'A failover-timeout that is too short for a promotion, or much longer than down-after-milliseconds.',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: true,
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const [first] = sentinels.flatMap((sentinel) => checkSentinel(sentinel, snapshot.name, sentinels));
    return first ? [first] : [];
  },
};

function checkSentinel(
  { master }: SentinelSnapshot,
  name: string,
  all: readonly SentinelSnapshot[],
): Finding[] {
  const timeoutMs = toNumber(master.get('failover-timeout'));
  const downAfterMs = toNumber(master.get('down-after-milliseconds'));
  if (timeoutMs === undefined || downAfterMs === undefined) return [];
  if (timeoutMs < minTimeoutMs) return [tooShort(timeoutMs, name, all)];
  const retryMs = 2 * timeoutMs;
  return retryMs > acceptableRetryMs && retryMs > maxRatio * downAfterMs
    ? [tooLong(timeoutMs, downAfterMs, name, all)]
    : [];
}

function tooShort(timeoutMs: number, name: string, all: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `failover-timeout is ${timeoutMs}.`,
    why: 'Sentinels poll for the promotion once a second, and abort a failover that times out before they see it.',
    todo: {
      text: 'Raise it to at least 10 s.',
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
  const shorterMs = Math.max(acceptableRetryMs / 2, 6 * downAfterMs);
  return {
    severity: 'note',
    what: `failover-timeout is ${timeoutMs} while down-after-milliseconds is ${downAfterMs}.`,
    why: `A crash is detected after ${duration(downAfterMs)}. But if the first failover attempt fails, for example on a split vote, the next one starts ${duration(2 * timeoutMs)} later (twice the failover-timeout).`,
    todo: {
      text: 'Lower it. If a failover takes longer than this, all remaining replicas resync at once, regardless of parallel-syncs.',
      question: `Can all replicas resync within ${duration(shorterMs)} in total?`,
      commands: runAt(all, ['SENTINEL', 'SET', name, 'failover-timeout', shorterMs]),
    },
    about: addressesOf(all),
  };
}
