import { addressKey, sameAddress } from '../address.ts';
import type { Loss, Replication } from './replication.ts';
import type { RoleReport, MasterChange, Topology } from './topology.ts';

/** The data lost in the last change of master; `undefined` until the old master has been polled again. */
export function lossOf(t: Topology, { from, since, replication, loss }: MasterChange): Loss | undefined {
  const role = t.roles.get(addressKey(from));
  const isFinal = !t.formerMasters.some(({ address }) => sameAddress(address, from));
  if (!isFinal && (role === undefined || role.at <= since)) return undefined;
  const bytes = role?.kind === 'master' ? bytesOnlyIn(role, replication) : undefined;
  // If the old master is down or was demoted, keep the last measurement.
  return { bytes: bytes ?? loss?.bytes, isFinal };
}

/** The bytes that the old master wrote after the two replication histories diverged. */
function bytesOnlyIn(old: RoleReport & Replication, fresh: Replication): number | undefined {
  const { history, lastWriteOffset } = old;
  if (history === undefined || lastWriteOffset === undefined) return undefined;
  const isOlder = fresh.before?.id === history.id;
  const common = isOlder ? fresh.before : old.before?.id === fresh.history?.id ? old.before : undefined;
  if (common) return Math.max(0, lastWriteOffset - common.offset);
  // The IDs are unrelated, as when a replica is promoted before its first synchronization. It cannot have more of the old
  // master's stream than its own offset, which gives a lower bound.
  const missing = lastWriteOffset - ((fresh.before ?? fresh.history)?.offset ?? Infinity);
  return missing > 0 ? missing : undefined;
}
