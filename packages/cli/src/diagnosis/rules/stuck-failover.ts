import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { escapeGlob } from '../../terminal/quote.ts';
import { runAt } from '../advice.ts';
import { list, plural } from '../../terminal/format.ts';
import { isProcessDown } from '../../snapshot/master-state.ts';
import { type StuckLeader, stuckLeaders } from '../recovery/stuck-leader.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isUnresponsive,
  type SentinelSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';

type Explanation = Pick<Finding, 'why' | 'todo'>;

export const stuckFailover: Rule = {
  name: 'stuck-failover',
  summary: 'A failover that cannot end, because the promoted replica is down.',
  evidence: [fromSentinel('SENTINEL MASTER'), fromSentinel('SENTINEL REPLICAS')],
  blocksSwitchover: true,
  check: (snapshot) =>
    stuckLeaders(snapshot).map((stuck) => {
      const [leader, promoted] = labelsOf(stuck);
      return {
        severity: 'problem',
        what: `Sentinel ${leader} cannot end its failover, because ${promoted}, which it promoted, is down.`,
        ...explain(stuck, snapshot),
        about: [leader, promoted],
      };
    }),
};

function explain(stuck: StuckLeader, snapshot: Snapshot): Explanation {
  switch (stuck.kind) {
    case 'no-failover':
      return restartLeader(stuck, snapshot);
    case 'failed-attempt':
      return restartBeforeRetry(stuck, snapshot);
    case 'superseded':
      return resetLeader(stuck, stuck.master, snapshot);
    case 'unknown':
      return queryOthers(stuck, stuck.unqueried);
  }
}

/** The leader has saved the promoted replica as the master, so it monitors that node after a restart, and can vote. */
function restartLeader(stuck: StuckLeader, snapshot: Snapshot): Explanation & { readonly todo: string } {
  const [leader, promoted] = labelsOf(stuck);
  const steps = [
    `Restart sentinel ${leader}, unless you can start ${promoted} now with an append-only file that has all its data.`,
    'Then run the doctor again.',
    `The restart needs a sentinel.conf that it could save: the "sentinel monitor" line must name ${promoted}.`,
    'Do not run SENTINEL FAILOVER instead, because that can lose writes later.',
    `After the restart, do not start ${promoted} until all sentinels report another master.`,
    'It then discards the writes that no replica has received, so copy its data files first.',
    ...stopSilentSentinels(snapshot),
  ];
  return {
    why: 'It does not give up, even after failover-timeout, and the other sentinels cannot fail over. There is no master until you act.',
    todo: steps.join(' '),
  };
}

/** A successful retry can supersede the leader, which then needs a reset instead. */
function restartBeforeRetry(stuck: StuckLeader, snapshot: Snapshot): Explanation {
  return {
    why: 'It does not give up, even after failover-timeout. The other sentinels have not failed over, for example because of a split vote, and retry only after twice failover-timeout. There is no master until then.',
    todo: `${restartLeader(stuck, snapshot).todo} Run the doctor right before the restart too, because the fix changes if their retry succeeds.`,
  };
}

/** A reset ends the failover and keeps the address that the leader monitors. A restart would keep the promoted replica's. */
function resetLeader(stuck: StuckLeader, masterAddress: NodeAddress, snapshot: Snapshot): Explanation {
  const [leader, promoted] = labelsOf(stuck);
  const master = formatAddress(masterAddress);
  const steps = [
    `Reset sentinel ${leader} before ${promoted} starts or becomes reachable again.`,
    'Do not restart that sentinel instead, and start no other server until then.',
    ...stopSilentSentinels(snapshot),
  ];
  return {
    why: `The other sentinels have promoted ${master} again, but this one still reports ${promoted}. When that node returns, the two replicate each other, and the writes to ${master} are lost.`,
    todo: {
      text: steps.join(' '),
      commands: runAt([stuck.leader], ['SENTINEL', 'RESET', escapeGlob(snapshot.name)]),
      preconditions: [],
    },
  };
}

function queryOthers(stuck: StuckLeader, unqueried: readonly SentinelSnapshot[]): Explanation {
  const [, promoted] = labelsOf(stuck);
  return {
    why: 'It does not give up, even after failover-timeout. The fix depends on whether the other sentinels have failed over since.',
    todo: `Run the doctor where it can query ${list(addressesOf(unqueried))} too. Do not start ${promoted} until then.`,
  };
}

/** A sentinel that was only cut off can send `REPLICAOF` before it learns of the later failover. */
function stopSilentSentinels({ sentinels }: Snapshot): string[] {
  const silent = sentinels.filter((one) => isUnresponsive(one) && !isProcessDown(one));
  if (silent.length === 0) return [];
  const names = `${plural(silent, 'sentinel', 'sentinels')} ${list(addressesOf(silent))}`;
  return [
    `Stop ${names} before ${plural(silent, 'it becomes', 'they become')} reachable again: a sentinel that was only cut off can demote the next master.`,
  ];
}

function labelsOf({ leader, promoted }: StuckLeader): [leader: string, promoted: string] {
  return [formatAddress(leader.address), formatAddress(promoted)];
}
