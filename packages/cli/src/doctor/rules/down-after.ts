import { patienceIn } from '@switchmaster/core';
import { pauseOf } from '../../pause/state.ts';
import { toNumber } from '../../replies.ts';
import { type Advice, runAt } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelFacts, watching } from '../survey.ts';
import { duration } from '../words.ts';

/** A sentinel dials a new master once a second. With a shorter time, it takes that master for dead. */
const hastyMs = 1000;
const leisurelyMs = 30_000;
const endlessMs = 60_000;

export const downAfter: Rule = {
  name: 'down-after',
  summary: 'A down-after-milliseconds that raises false alarms, or makes every crash a long outage.',
  check(survey) {
    const sentinels = watching(survey);
    const values = sentinels.flatMap(({ master }) => toNumber(master.get('down-after-milliseconds')) ?? []);
    const shortest = Math.min(...values);
    const longest = Math.max(...values);
    // A pause is told by a rule of its own.
    if (values.length === 0 || pauseOf(survey)) return [];
    const raised = values.find((ms) => patienceIn(ms) !== undefined);
    if (raised !== undefined) return [left(raised, survey.name, sentinels)];
    if (shortest < hastyMs) return [hasty(shortest, survey.name, sentinels)];
    return longest >= leisurelyMs ? [leisurely(longest, survey.name, sentinels)] : [];
  },
};

function hasty(ms: number, name: string, sentinels: readonly SentinelFacts[]): Finding {
  return {
    severity: 'problem',
    what: `down-after-milliseconds is ${ms}.`,
    why: 'Sentinels dial a new master once a second and take it for dead before: one crash becomes several failovers, and each may lose writes. A slow command is enough to begin one.',
    todo: setting('Let them wait longer: 1000 ms or more.', name, 2000, sentinels),
    about: addressesOf(sentinels),
  };
}

function left(ms: number, name: string, sentinels: readonly SentinelFacts[]): Finding {
  return {
    severity: 'warning',
    what: `down-after-milliseconds is ${ms}: a guard has raised it from ${patienceIn(ms)} for a failover.`,
    why: 'It is set back when the failover is over, unless the guard was killed and none is running.',
    todo: setting('With 1000 ms or more there is nothing to raise.', name, 2000, sentinels),
    about: addressesOf(sentinels),
  };
}

function leisurely(ms: number, name: string, sentinels: readonly SentinelFacts[]): Finding {
  return {
    severity: ms > endlessMs ? 'warning' : 'note',
    what: `down-after-milliseconds is ${ms}${ms === leisurelyMs ? ', the default' : ''}.`,
    why: `After a crash nothing can be written for ${duration(ms)} at least: no failover begins before.`,
    todo: setting('Unless the network needs so much patience, lower it.', name, 5000, sentinels),
    about: addressesOf(sentinels),
  };
}

function setting(say: string, name: string, ms: number, sentinels: readonly SentinelFacts[]): Advice {
  return { say, commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'down-after-milliseconds', ms]) };
}
