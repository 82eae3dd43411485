import type { AclUser, NodeSnapshot } from '../snapshot/snapshot.ts';
import { quote } from '../terminal/quote.ts';

/** Why a replica may reject a client that is logged in to the master. */
type Rejection = 'missing' | 'disabled' | 'lacks-password' | 'needs-password';

/** How an ACL user on a replica differs from that on the master. It contains no password and no hash. */
export interface UserDifference {
  readonly kind: Rejection | 'other';
  readonly onlyOnMaster: readonly string[];
  readonly onlyOnReplica: readonly string[];
}

export function compareUser(
  name: string,
  master: NodeSnapshot,
  replica: NodeSnapshot,
): UserDifference | undefined {
  const [ours, theirs] = [master.users.get(name), replica.users.get(name)];
  if (!ours) return undefined;
  if (!theirs) return { kind: 'missing', onlyOnMaster: [], onlyOnReplica: [] };
  const isComparable = hasSameVersion(master, replica);
  // A connection has the default user until it logs in, so only a sentinel's name proves that a disabled one has clients.
  const hasClients = name !== 'default' || ours.isEnabled || master.sentinelUsers.includes(name);
  const masterLogins = hasClients ? [] : extraLogins(ours, theirs);
  const onlyOnMaster = isComparable ? [...masterLogins, ...extraPermissions(ours, theirs)] : [];
  const onlyOnReplica = isComparable ? [...extraLogins(theirs, ours), ...extraPermissions(theirs, ours)] : [];
  const isDifferent = onlyOnMaster.length + onlyOnReplica.length > 0;
  const kind = (hasClients ? rejection(ours, theirs) : undefined) ?? (isDifferent ? 'other' : undefined);
  return kind && { kind, onlyOnMaster, onlyOnReplica };
}

/** A user that is disabled on the master too keeps its open connections there. All versions hash passwords alike. */
function rejection(master: AclUser, replica: AclUser): Rejection | undefined {
  if (!replica.isEnabled) return 'disabled';
  if (replica.passwords === 'nopass') return undefined;
  if (master.passwords === 'nopass') return 'needs-password';
  return master.passwords.isSubsetOf(replica.passwords) ? undefined : 'lacks-password';
}

function extraLogins(user: AclUser, other: AclUser): string[] {
  const flags = user.isEnabled && !other.isEnabled ? ['on'] : [];
  if (other.passwords === 'nopass') return flags;
  if (user.passwords === 'nopass') return [...flags, 'nopass'];
  return user.passwords.isSubsetOf(other.passwords) ? flags : [...flags, 'another password'];
}

function extraPermissions(user: AclUser, other: AclUser): string[] {
  return [...user.permissions.difference(other.permissions)].map((rule) => quote(rule, 'redis-cli'));
}

/** Different versions describe the same permissions differently. */
function hasSameVersion(one: NodeSnapshot, other: NodeSnapshot): boolean {
  return ['redis_version', 'valkey_version'].every((field) => one.info.get(field) === other.info.get(field));
}
