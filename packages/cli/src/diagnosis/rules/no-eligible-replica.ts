import { formatAddress } from '@switchmaster/core';
import {
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
  type ReplicaExclusion,
} from '@switchmaster/core/internal/cli';
import { toAddress, toNumber } from '../../servers/replies.ts';
import { list, plural } from '../../terminal/format.ts';
import { masterState } from '../../snapshot/master-state.ts';
import { listedReplica, noFailover, workingMaster } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, hasFlag, monitoringSentinels, type SentinelSnapshot } from '../../snapshot/snapshot.ts';

const reasons: Readonly<Record<ReplicaExclusion, string>> = {
  down: 'is down or unreachable',
  'priority-zero': 'has replica-priority 0',
  'stale-info': 'has not replied to INFO recently',
  'link-down-too-long': 'has been disconnected from the master for too long',
};

export const noEligibleReplica: Rule = {
  name: 'no-eligible-replica',
  summary: 'Sentinels that can promote none of the replicas (NOGOODSLAVE).',
  evidence: [listedReplica, workingMaster, noFailover],
  blocksSwitchover: false,
  check(snapshot) {
    const sentinels = monitoringSentinels(snapshot);
    const isFailingOver = sentinels.some(({ master }) => hasFlag(master, 'failover_in_progress'));
    // During an outage, the advice that ends the outage is more useful.
    if (isFailingOver || masterState(snapshot) !== 'healthy') return [];
    const hasReplicas = sentinels.some(({ replicas }) => replicas.length > 0);
    const groups = Map.groupBy(sentinels, (sentinel) => whyNoneIsEligible(sentinel, hasReplicas) ?? '');
    groups.delete('');
    return [...groups].map(([why, group]) => ({
      severity: 'problem',
      what: `${plural(group, 'Sentinel', 'Sentinels')} ${list(addressesOf(group))} cannot promote any replica: ${why}.`,
      why: 'SENTINEL FAILOVER fails there with NOGOODSLAVE, and so does an automatic failover that such a sentinel leads.',
      todo: 'Fix at least one replica, as the other findings describe. If a server has only just started, run the doctor again in 10 s.',
      about: addressesOf(group),
    }));
  },
};

/** The rules `no-replica` and `replica-priority` report a deployment without replicas, or with only priority 0. */
function whyNoneIsEligible({ master, replicas }: SentinelSnapshot, hasReplicas: boolean): string | undefined {
  // A replica with `replica-announced no` is not listed, but can be promoted.
  const known = toNumber(master.get('num-slaves')) ?? replicas.length;
  if (known !== replicas.length) return undefined;
  if (known === 0) return hasReplicas ? 'none is known there' : undefined;
  const exclusions = replicas.map((row) => replicaExclusion(parseReplicaView(row), parseMasterView(master)));
  if (exclusions.includes(undefined) || exclusions.every((one) => one === 'priority-zero')) return undefined;
  const descriptions = replicas.flatMap((row, index) => {
    const [address, exclusion] = [toAddress(row.get('ip'), row.get('port')), exclusions[index]];
    return address && exclusion ? `${formatAddress(address)} ${reasons[exclusion]}` : [];
  });
  return list(descriptions.toSorted());
}
