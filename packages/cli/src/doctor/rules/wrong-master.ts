import { formatAddress, type NodeAddress, sameAddress } from '@switchmaster/core';
import { runAt } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { masterOf, type NodeSnapshot, replicasOf, type Snapshot } from '../snapshot.ts';

export const wrongMaster: Rule = {
  name: 'wrong-master',
  summary: 'Replicas of another node than the master, and replicas of replicas.',
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    return [
      ...replicasOf(snapshot).flatMap((node) => aboutReplica(node, master, snapshot)),
      ...snapshot.unmonitored.flatMap((node) => aboutStranger(node, master, snapshot)),
    ];
  },
};

function aboutReplica(node: NodeSnapshot, master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  const { address, replicates } = node;
  if (!replicates || sameAddress(replicates, master.address)) return [];
  const leader = nodeAt(snapshot, replicates);
  // A node may have several addresses.
  if (leader && idOf(leader) !== undefined && idOf(leader) === idOf(master)) return [];
  return [
    {
      severity: 'warning',
      what: `Replica ${formatAddress(address)} replicates ${formatAddress(replicates)}, and not the master ${formatAddress(master.address)}.`,
      why: 'It has what that node has: later than others at best, and none of the new writes at worst.',
      todo: {
        text: 'The sentinels turn it within a minute. If they do not, turn it yourself.',
        question: leader
          ? undefined
          : `Are ${formatAddress(replicates)} and the master two nodes, and not two addresses of one?`,
        commands: runAt([node], ['REPLICAOF', master.address.host, master.address.port]),
      },
      about: [formatAddress(address)],
    },
  ];
}

/** Sentinels learn of replicas from the master alone. */
function aboutStranger(
  { address, replicates }: NodeSnapshot,
  master: NodeSnapshot,
  snapshot: Snapshot,
): Finding[] {
  const leader = replicates && nodeAt(snapshot, replicates);
  if (!leader || leader.role !== 'replica' || idOf(leader) === idOf(master)) return [];
  return [
    {
      severity: 'note',
      what: `${formatAddress(address)} is a replica of the replica ${formatAddress(leader.address)}.`,
      why: 'The sentinels do not know it: it is never promoted, and a failover leaves it where it is.',
      todo: {
        text: 'Unless that is meant, as for a backup, have it replicate the master.',
        commands: runAt([{ address }], ['REPLICAOF', master.address.host, master.address.port]),
      },
      about: [formatAddress(address)],
    },
  ];
}

function nodeAt({ nodes, unmonitored: others }: Snapshot, address: NodeAddress): NodeSnapshot | undefined {
  return [...nodes, ...others].find((node) => sameAddress(node.address, address));
}

function idOf({ info }: NodeSnapshot): string | undefined {
  return info.get('run_id');
}
