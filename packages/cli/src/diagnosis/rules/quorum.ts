import { runAt } from '../advice.ts';
import { toNumber } from '../../servers/replies.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { count } from '../../terminal/format.ts';

export const quorum: Rule = {
  name: 'quorum',
  summary: 'A quorum that is too low or too high, or too few responding sentinels.',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: true,
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const known = Math.max(sentinels.length, ...sentinels.map(({ peers }) => peers.length + 1));
    const needed = Math.max(0, ...sentinels.map(({ master }) => toNumber(master.get('quorum')) ?? 0));
    const majority = Math.floor(known / 2) + 1;
    return [
      ...(needed > known ? [unattainable(needed, known, snapshot.name, sentinels)] : []),
      ...(known >= needed && sentinels.length < Math.max(needed, majority)
        ? [tooFewRespond(known, Math.max(needed, majority), sentinels)]
        : []),
      ...(needed === 1 && known > 2 ? [quorumOfOne(known, majority, snapshot.name, sentinels)] : []),
      ...(known > 2 && sentinels.every(({ master }) => master.get('quorum') === String(known))
        ? [quorumOfAll(known, majority, snapshot.name, sentinels)]
        : []),
    ];
  },
};

function unattainable(
  needed: number,
  known: number,
  name: string,
  sentinels: readonly SentinelSnapshot[],
): Finding {
  return {
    severity: 'problem',
    what: `The quorum is ${needed}, but there ${known === 1 ? 'is' : 'are'} only ${count(known, 'sentinel')}.`,
    why: 'The sentinels can never agree that the master is down, so they will not fail over.',
    todo: {
      text: 'Lower it to a majority, or add sentinels.',
      commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'quorum', Math.floor(known / 2) + 1]),
    },
    about: addressesOf(sentinels),
  };
}

function tooFewRespond(known: number, needed: number, sentinels: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `Only ${sentinels.length} of ${count(known, 'sentinel')} respond, but a failover needs ${needed}.`,
    why: 'If the master crashes now, there is no automatic failover.',
    todo: 'Restart the sentinels that are down. To remove a decommissioned sentinel, see the rule leftover-sentinel.',
    about: addressesOf(sentinels),
  };
}

function quorumOfOne(
  known: number,
  majority: number,
  name: string,
  sentinels: readonly SentinelSnapshot[],
): Finding {
  return {
    severity: 'warning',
    what: `The quorum is 1 of ${count(known, 'sentinel')}.`,
    why: 'One sentinel with a bad connection can start a failover of a healthy master.',
    todo: {
      text: 'Raise it to a majority.',
      commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'quorum', majority]),
    },
    about: addressesOf(sentinels),
  };
}

function quorumOfAll(
  known: number,
  majority: number,
  name: string,
  sentinels: readonly SentinelSnapshot[],
): Finding {
  return {
    severity: 'warning',
    what: `The quorum needs all ${known} sentinels.`,
    why: "If one sentinel is down, for example together with the master's host, there is no automatic failover.",
    todo: {
      text: 'Lower it to a majority.',
      commands: runAt(sentinels, ['SENTINEL', 'SET', name, 'quorum', majority]),
    },
    about: addressesOf(sentinels),
  };
}
