import { runAt } from '../advice.ts';
import { toNumber } from '../../replies.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../snapshot.ts';
import { count } from '../format.ts';

export const quorum: Rule = {
  name: 'quorum',
  summary: 'A quorum that cannot be reached, a majority that is out of sight, or a quorum of one.',
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const known = Math.max(sentinels.length, ...sentinels.map(({ peers }) => peers.length + 1));
    const needed = Math.max(0, ...sentinels.map(({ master }) => toNumber(master.get('quorum')) ?? 0));
    const majority = Math.floor(known / 2) + 1;
    return [
      ...(needed > known ? [impossible(needed, known, snapshot.name, sentinels)] : []),
      ...(known >= needed && sentinels.length < Math.max(needed, majority)
        ? [outOfSight(known, Math.max(needed, majority), sentinels)]
        : []),
      ...(needed === 1 && known > 2 ? [single(known, majority, snapshot.name, sentinels)] : []),
    ];
  },
};

function impossible(
  needed: number,
  known: number,
  name: string,
  sentinels: readonly SentinelSnapshot[],
): Finding {
  return {
    severity: 'problem',
    what: `The quorum is ${needed}, and there ${known === 1 ? 'is' : 'are'} only ${count(known, 'sentinel')}.`,
    why: 'A crash of the master will never be agreed upon: there will be no failover.',
    todo: {
      text: 'Lower it to a majority, or add sentinels.',
      commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'quorum', Math.floor(known / 2) + 1]),
    },
    about: addressesOf(sentinels),
  };
}

function outOfSight(known: number, needed: number, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `Only ${sentinels.length} of ${count(known, 'sentinel')} answer, and a failover needs ${needed}.`,
    why: 'While that is so, a crash of the master is an outage without end.',
    todo: 'Bring back the sentinels that do not answer. How to have one forgotten that was removed for good is the matter of leftover-sentinel.',
    about: addressesOf(sentinels),
  };
}

function single(
  known: number,
  majority: number,
  name: string,
  sentinels: readonly SentinelSnapshot[],
): Finding {
  return {
    severity: 'warning',
    what: `The quorum is 1 of ${count(known, 'sentinel')}.`,
    why: 'One sentinel with a bad connection is enough to begin a failover of a master that is well.',
    todo: {
      text: 'Raise it to a majority.',
      commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'quorum', majority]),
    },
    about: addressesOf(sentinels),
  };
}
