import { decodeRaisedDownAfter } from '@switchmaster/core/internal';
import { pauseOf } from '../../pause/state.ts';
import { toNumber } from '../../replies.ts';
import { type Advice, runAt } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../snapshot.ts';
import { duration } from '../format.ts';

/** A sentinel dials a new master once a second. With a shorter time, it takes that master for dead. */
const tooShortMs = 1000;
const longMs = 30_000;
const veryLongMs = 60_000;

export const downAfter: Rule = {
  name: 'down-after',
  summary: 'A down-after-milliseconds that raises false alarms, or makes every crash a long outage.',
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const values = sentinels.flatMap(({ master }) => toNumber(master.get('down-after-milliseconds')) ?? []);
    const shortest = Math.min(...values);
    const longest = Math.max(...values);
    // A pause is told by a rule of its own.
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
    why: 'Sentinels dial a new master once a second and take it for dead before: one crash becomes several failovers, and each may lose writes. A slow command is enough to begin one.',
    todo: setting('Let them wait longer: 1000 ms or more.', name, 2000, sentinels),
    about: addressesOf(sentinels),
  };
}

function raisedByGuard(ms: number, name: string, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'warning',
    what: `down-after-milliseconds is ${ms}: a guard has raised it from ${decodeRaisedDownAfter(ms)} for a failover.`,
    why: 'It is set back when the failover is over, unless the guard was killed and none is running.',
    todo: setting('With 1000 ms or more there is nothing to raise.', name, 2000, sentinels),
    about: addressesOf(sentinels),
  };
}

function tooLong(ms: number, name: string, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: ms > veryLongMs ? 'warning' : 'note',
    what: `down-after-milliseconds is ${ms}${ms === longMs ? ', the default' : ''}.`,
    why: `After a crash nothing can be written for ${duration(ms)} at least: no failover begins before.`,
    todo: setting('Unless the network needs so much patience, lower it.', name, 5000, sentinels),
    about: addressesOf(sentinels),
  };
}

function setting(say: string, name: string, ms: number, sentinels: readonly SentinelSnapshot[]): Advice {
  return { text: say, commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'down-after-milliseconds', ms]) };
}
