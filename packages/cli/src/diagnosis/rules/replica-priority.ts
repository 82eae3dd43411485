import { persist } from '../advice.ts';
import { listedReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, priorityOf, replicasOf, type Snapshot } from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';

export const replicaPriority: Rule = {
  name: 'replica-priority',
  summary: 'Replicas that are never promoted, or that are promoted even if another replica has newer data.',
  evidence: [listedReplica],
  blocksSwitchover: true,
  check(snapshot) {
    return [...neverPromoted(snapshot), ...unequalPriorities(snapshot)];
  },
};

function neverPromoted(snapshot: Snapshot): Finding[] {
  const replicas = replicasOf(snapshot);
  const excluded = replicas.filter((node) => priorityOf(snapshot, node) === '0');
  if (excluded.length === 0) return [];
  const all = excluded.length === replicas.length;
  return [
    {
      severity: all ? 'problem' : 'note',
      what: all
        ? 'Every replica has replica-priority 0.'
        : `${list(addressesOf(excluded))} ${plural(excluded, 'has', 'have')} replica-priority 0.`,
      why: all
        ? 'No replica can be promoted, so there will be no failover.'
        : 'Sentinel never promotes a replica with priority 0.',
      todo: {
        text: `Raise the priority, unless this is intended${all ? '' : ' (for example, for a backup replica or one at a remote site)'}.`,
        commands: persist(excluded, ['CONFIG', 'SET', 'replica-priority', 100]),
      },
      about: addressesOf(excluded),
    },
  ];
}

/**
 * Reports replicas with different priorities. Sentinel compares replication offsets only between replicas of equal
 * priority.
 */
function unequalPriorities(snapshot: Snapshot): Finding[] {
  const replicas = replicasOf(snapshot).filter((node) => Number(priorityOf(snapshot, node)) > 0);
  const byPriority = Map.groupBy(replicas, (node) => priorityOf(snapshot, node) ?? '');
  if (byPriority.size < 2) return [];
  const descriptions = [...byPriority].map(([priority, nodes]) => `${list(addressesOf(nodes))}: ${priority}`);
  return [
    {
      severity: 'note',
      what: `The replicas have different values of replica-priority (${descriptions.join('; ')}).`,
      why: 'Sentinel promotes the replica with the lowest replica-priority, even if another replica has newer data. The newer data is then lost.',
      todo: {
        text: 'Use the same priority everywhere, unless this is intended.',
        commands: persist(replicas, ['CONFIG', 'SET', 'replica-priority', 100]),
      },
      about: addressesOf(replicas),
    },
  ];
}
