import { decodeRaisedDownAfter } from '@switchmaster/core/internal/cli';
import { pauseOf } from '../../temporary-settings/pause/state.ts';
import { toNumber } from '../../servers/replies.ts';
import { type Advice, runAt } from '../advice.ts';
import { fromSentinel, noPause } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { duration } from '../../terminal/format.ts';

/**
 * A sentinel may take a second to connect to a new master. With a shorter `down-after-milliseconds`, it marks the new
 * master as down before it has connected.
 */
const tooShortMs = 1000;
const longMs = 30_000;
const veryLongMs = 60_000;

export const downAfter: Rule = {
  name: 'down-after',
  summary: 'A down-after-milliseconds that causes false alarms or long outages.',
  evidence: [fromSentinel('SENTINEL MASTER'), noPause],
  blocksSwitchover: false,
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const values = sentinels.flatMap(({ master }) => toNumber(master.get('down-after-milliseconds')) ?? []);
    const shortest = Math.min(...values);
    const longest = Math.max(...values);
    // The rule `paused` reports a pause.
    if (values.length === 0 || pauseOf(snapshot)) return [];
    const raised = values.find((ms) => decodeRaisedDownAfter(ms) !== undefined);
    if (raised !== undefined) return [raisedByGuard(raised, snapshot.name, sentinels)];
    if (shortest < tooShortMs) return [tooShort(shortest, snapshot.name, sentinels)];
    return longest >= longMs ? [tooLong(longest, snapshot.name, sentinels)] : [];
  },
};

function tooShort(ms: number, name: string, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `down-after-milliseconds is ${ms}.`,
    why: 'Sentinels can take a second to connect to a new master, and mark it as down before that. One crash then causes several failovers, each of which may lose writes. A slow command can also trigger one.',
    todo: setDownAfter('Raise it to between 2000 and 5000.', name, 2000, sentinels),
    about: addressesOf(sentinels),
  };
}

function raisedByGuard(ms: number, name: string, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'warning',
    what: `down-after-milliseconds is ${ms}: a guard raised it from ${decodeRaisedDownAfter(ms)} for a failover.`,
    why: 'The guard restores it after the failover. It stays raised if the guard was killed and no other guard runs.',
    todo: setDownAfter(
      'Set it to between 2000 and 5000, so that the guard does not need to raise it.',
      name,
      2000,
      sentinels,
    ),
    about: addressesOf(sentinels),
  };
}

function tooLong(ms: number, name: string, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: ms > veryLongMs ? 'warning' : 'note',
    what: `down-after-milliseconds is ${ms}${ms === longMs ? ', the default' : ''}.`,
    why: `After a crash, writes are unavailable for at least ${duration(ms)} before a failover starts.`,
    todo: setDownAfter('Lower it, unless your network needs such a long timeout.', name, 5000, sentinels),
    about: addressesOf(sentinels),
  };
}

function setDownAfter(
  text: string,
  name: string,
  ms: number,
  sentinels: readonly SentinelSnapshot[],
): Advice {
  return { text, commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'down-after-milliseconds', ms]) };
}
