import { masterState } from '../outage.ts';
import type { Rule } from '../rule.ts';
import {
  addressesOf,
  isConnected,
  isDown,
  isQueryable,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
  viewsOf,
} from '../snapshot.ts';
import { list, plural } from '../format.ts';

export const replicaLink: Rule = {
  name: 'replica-link',
  summary: 'Replicas that have lost their master.',
  check(snapshot) {
    // In an outage every replica has lost its link, and can still be promoted.
    if (masterState(snapshot) !== 'well') return [];
    // Another rule reports replicas that are down.
    const replicas = replicasOf(snapshot).filter((node) => !isDown(snapshot, node));
    const cut = replicas.filter((node) => isCut(snapshot, node));
    if (cut.length === 0) return [];
    const all = cut.length === replicas.length;
    return [
      {
        severity: all ? 'problem' : 'warning',
        what: `${all ? 'No replica is' : `${list(addressesOf(cut))} ${plural(cut, 'is', 'are')} not`} connected to the master.`,
        why: all
          ? 'Every write is on one machine only, and nobody can be promoted without losing data.'
          : 'Such a replica falls behind with each write, and is not promoted once it has been cut off for too long.',
        todo: 'Look into the log there. Usual causes: masterauth or masteruser is wrong, the master is not reachable from there, or a full synchronization fails again and again (client-output-buffer-limit replica).',
        about: addressesOf(cut),
      },
    ];
  },
};

function isCut(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (!isQueryable(node))
    return (
      !isConnected(snapshot, node) &&
      viewsOf(snapshot, node).some((row) => row.get('master-link-status') === 'err')
    );
  return node.role === 'replica' && node.info.get('master_link_status') === 'down';
}
