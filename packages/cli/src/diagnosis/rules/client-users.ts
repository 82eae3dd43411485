import { fromMaster, fromReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  replicasOf,
} from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';
import { quote } from '../../terminal/quote.ts';

export const clientUsers: Rule = {
  name: 'client-users',
  summary: 'ACL users of connected clients that are missing or different on a replica.',
  evidence: [fromMaster('CLIENT LIST'), fromMaster('ACL GETUSER'), fromReplica('ACL GETUSER')],
  blocksSwitchover: true,
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    const replicas = replicasOf(snapshot).filter((one) => isQueryable(one) && one.users.size > 0);
    return master.clientUsers.flatMap((user) => {
      const expected = master.users.get(user);
      if (expected === undefined) return [];
      const missing = replicas.filter(({ users }) => !users.has(user));
      const different = replicas.filter((one) => {
        return one.users.has(user) && one.users.get(user) !== expected && hasSameVersion(one, master);
      });
      return [
        ...(missing.length > 0 ? [finding(user, missing, 'does not exist', 'problem')] : []),
        ...(different.length > 0
          ? [finding(user, different, 'has different permissions or passwords', 'warning')]
          : []),
      ];
    });
  },
};

/** Different versions describe the same permissions differently. */
function hasSameVersion(one: NodeSnapshot, other: NodeSnapshot): boolean {
  return ['redis_version', 'valkey_version'].every((field) => one.info.get(field) === other.info.get(field));
}

function finding(
  user: string,
  nodes: readonly NodeSnapshot[],
  what: string,
  severity: Finding['severity'],
): Finding {
  const addresses = list(addressesOf(nodes));
  return {
    severity,
    what: `Clients log in to the master as '${user}', but that user ${what} at ${addresses}.`,
    why: 'ACL users are not replicated. After a failover, these clients may get WRONGPASS or NOPERM.',
    todo: `Copy the rules of "user ${user}" from ACL LIST on the master. Run ACL SETUSER ${quote(user, 'redis-cli')} reset with those rules at ${addresses}, then ACL SAVE or CONFIG REWRITE.`,
    about: addressesOf(nodes),
  };
}
