import type { Finding, Rule } from '../rule.ts';
import { addressesOf, isQueryable, masterOf, type NodeSnapshot, replicasOf } from '../snapshot.ts';
import { list } from '../format.ts';

export const clientUsers: Rule = {
  name: 'client-users',
  summary:
    'ACL users of connected clients that replicas do not know, or know with other rights or passwords.',
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    const replicas = replicasOf(snapshot).filter((one) => isQueryable(one) && one.users.size > 0);
    return master.clientUsers.flatMap((user) => {
      const known = master.users.get(user);
      if (known === undefined) return [];
      const without = replicas.filter(({ users }) => !users.has(user));
      const otherwise = replicas.filter((one) => {
        return one.users.has(user) && one.users.get(user) !== known && isAlike(one, master);
      });
      return [
        ...(without.length > 0 ? [finding(user, without, 'is not known', 'problem')] : []),
        ...(otherwise.length > 0
          ? [finding(user, otherwise, 'has other rights or another password', 'warning')]
          : []),
      ];
    });
  },
};

/** Versions describe the same rights in different words. */
function isAlike(one: NodeSnapshot, other: NodeSnapshot): boolean {
  return ['redis_version', 'valkey_version'].every((field) => one.info.get(field) === other.info.get(field));
}

function finding(
  user: string,
  nodes: readonly NodeSnapshot[],
  what: string,
  severity: Finding['severity'],
): Finding {
  const where = list(addressesOf(nodes));
  return {
    severity,
    what: `The user '${user}' has clients at the master, and ${what} at ${where}.`,
    why: 'Users are not replicated: after a failover these clients may be refused (WRONGPASS, NOPERM).',
    todo: `ACL LIST at the master has a line "user ${user} …". Run ACL SETUSER ${user} reset with the rest of that line at ${where}, and ACL SAVE or CONFIG REWRITE.`,
    about: addressesOf(nodes),
  };
}
