import { backupNote } from '../../snapshot/replication-history.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const masterAuth: Rule = {
  name: 'master-auth',
  summary: 'Nodes without the masterauth that they need as replicas.',
  evidence: [fromNode('CONFIG GET'), fromNode('ACL GETUSER')],
  blocksSwitchover: true,
  check(snapshot) {
    const { nodes } = snapshot;
    const requiresAuth = nodes.some(({ allowsAnonymous }) => allowsAnonymous === false);
    const affected = nodes.filter(({ hasMasterAuth }) => hasMasterAuth === false);
    if (!requiresAuth || affected.length === 0) return [];
    return [
      {
        severity: 'problem',
        what: `The nodes require a password, but masterauth is not set at ${list(addressesOf(affected))}.`,
        why: 'After a failover, such a node cannot authenticate to the new master and stops replicating.',
        todo: `${backupNote(snapshot)}Run CONFIG SET masterauth and CONFIG REWRITE on every node, including the master. Set masteruser too, unless replication uses the default user.`,
        about: addressesOf(affected),
      },
    ];
  },
};
