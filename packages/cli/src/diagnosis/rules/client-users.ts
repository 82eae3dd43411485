import { fromMaster, fromReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isQueryable,
  type Login,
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
    return master.clientUsers
      .filter((user) => master.users.has(user))
      .flatMap((user) =>
        [...Map.groupBy(replicas, (replica) => differenceOf(user, master, replica))].flatMap(
          ([difference, nodes]) => (difference ? [finding(user, nodes, difference)] : []),
        ),
      );
  },
};

type Difference = 'missing' | 'disabled' | 'lacks-password' | 'needs-password' | 'other';

const descriptions: Readonly<Record<Difference, Pick<Finding, 'severity' | 'what'>>> = {
  missing: { severity: 'problem', what: 'does not exist' },
  disabled: { severity: 'problem', what: 'is disabled' },
  // No server reports which of a user's passwords its clients send.
  'lacks-password': { severity: 'problem', what: "lacks one of the master's passwords" },
  // The master accepts any password, so the clients may already send the right one.
  'needs-password': { severity: 'warning', what: 'has nopass on the master and needs a password' },
  other: { severity: 'warning', what: 'has different permissions or passwords' },
};

function differenceOf(user: string, master: NodeSnapshot, replica: NodeSnapshot): Difference | undefined {
  if (!replica.users.has(user)) return 'missing';
  const isDifferent = replica.users.get(user) !== master.users.get(user) && hasSameVersion(replica, master);
  return (
    compareLogins(master.logins.get(user), replica.logins.get(user)) ?? (isDifferent ? 'other' : undefined)
  );
}

/** Why the replica would reject a login that the master accepts. All versions hash passwords alike. */
function compareLogins(master: Login | undefined, replica: Login | undefined): Difference | undefined {
  if (!master || !replica || master.kind === 'disabled' || replica.kind === 'nopass') return undefined;
  if (replica.kind === 'disabled') return 'disabled';
  if (master.kind === 'nopass') return 'needs-password';
  return master.hashes.isSubsetOf(replica.hashes) ? undefined : 'lacks-password';
}

/** Different versions describe the same permissions differently. */
function hasSameVersion(one: NodeSnapshot, other: NodeSnapshot): boolean {
  return ['redis_version', 'valkey_version'].every((field) => one.info.get(field) === other.info.get(field));
}

function finding(user: string, nodes: readonly NodeSnapshot[], difference: Difference): Finding {
  const { severity, what } = descriptions[difference];
  const addresses = list(addressesOf(nodes));
  const alternative =
    difference === 'lacks-password'
      ? ' If no client uses that password, remove it from the master instead.'
      : '';
  return {
    severity,
    what: `Clients log in to the master as '${user}', but that user ${what} at ${addresses}.`,
    why: 'ACL users are not replicated. After a failover, these clients may get WRONGPASS or NOPERM.',
    todo: `Copy the rules of "user ${user}" from ACL LIST on the master. Run ACL SETUSER ${quote(user, 'redis-cli')} reset with those rules at ${addresses}, then ACL SAVE or CONFIG REWRITE.${alternative}`,
    about: addressesOf(nodes),
  };
}
