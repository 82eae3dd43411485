import { persist } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, priorityOf, replicasOf, type Snapshot } from '../snapshot.ts';
import { groupBy, list, plural } from '../format.ts';

export const replicaPriority: Rule = {
  name: 'replica-priority',
  summary: 'Replicas that are never promoted, or that win over replicas with newer data.',
  check(snapshot) {
    return [...neverPromoted(snapshot), ...unequal(snapshot)];
  },
};

function neverPromoted(snapshot: Snapshot): Finding[] {
  const replicas = replicasOf(snapshot);
  const never = replicas.filter((node) => priorityOf(snapshot, node) === '0');
  if (never.length === 0) return [];
  const all = never.length === replicas.length;
  return [
    {
      severity: all ? 'problem' : 'note',
      what: all
        ? 'Every replica has replica-priority 0.'
        : `${list(addressesOf(never))} ${plural(never, 'has', 'have')} replica-priority 0.`,
      why: all
        ? 'No replica can be promoted, so there will be no failover.'
        : 'Sentinel never promotes such a replica.',
      todo: {
        text: `Raise the priority, unless this is intended${all ? '' : ', as for a backup or a remote site'}.`,
        commands: persist(never, ['CONFIG', 'SET', 'replica-priority', 100]),
      },
      about: addressesOf(never),
    },
  ];
}

/** Sentinel compares priorities first, and offsets second. */
function unequal(snapshot: Snapshot): Finding[] {
  const replicas = replicasOf(snapshot).filter((node) => Number(priorityOf(snapshot, node)) > 0);
  const byPriority = groupBy(replicas, (node) => priorityOf(snapshot, node) ?? '');
  if (byPriority.size < 2) return [];
  const each = [...byPriority].map(([priority, nodes]) => `${list(addressesOf(nodes))}: ${priority}`);
  return [
    {
      severity: 'note',
      what: `The replicas have different values of replica-priority (${each.join('; ')}).`,
      why: 'Sentinel promotes the lowest number, even if another replica has newer data. That data is then lost.',
      todo: {
        text: 'Use the same priority everywhere, unless this is intended.',
        commands: persist(replicas, ['CONFIG', 'SET', 'replica-priority', 100]),
      },
      about: addressesOf(replicas),
    },
  ];
}
