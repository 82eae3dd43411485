import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import type { LastWrite, Loss, Replication } from '../replies/replication.ts';
import type { RoleReport, MasterChange, Topology } from '../state/topology.ts';

/*
 * A failover loses what the old master wrote after the offset at which the new one was promoted. The result is 0 only if
 * the polls show no write beyond that offset. What they cannot show is reported as unknown.
 *
 * The old master's replication stream, at a later measurement:
 *
 *             common       countedThrough          after          through
 *   ────────────┼────────────────┼───────────────────┼───────────────┼────────────▶
 *    replicated │ counted before │ no write          │ counted now   │ no write
 *
 * `common` is the offset of the promotion. `after` and `through` are those of the polls around the last write.
 */

/** The data lost in the last change of master; `undefined` until the old master has been polled again. */
export function lossOf(topology: Topology, change: MasterChange): Loss | undefined {
  const { from, since, replication, loss } = change;
  const role = topology.roles.get(addressKey(from));
  const isFinal = !topology.formerMasters.some(({ address }) => sameAddress(address, from));
  if (!isFinal && (role === undefined || role.askedAt <= since)) return undefined;
  const lastWrite = role && currentLastWrite(role, change);
  const measured = lastWrite && measure(role, lastWrite, replication, loss);
  // If the old master is down, or has replaced its data, keep the last measurement.
  return { bytes: undefined, ...loss, ...measured, isFinal };
}

/** Whether the master has been demoted, and the node `to` was promoted with all of its writes. */
export function hasAllWritesOfDemotedMaster(topology: Topology, to: NodeAddress): boolean {
  const [old, fresh] = [topology.master, to].map(
    (address) => address && topology.roles.get(addressKey(address)),
  );
  if (old?.kind !== 'replica' || !old.lastWrite?.isFinal || fresh?.kind !== 'master') return false;
  const { seen, through } = old.lastWrite;
  return fresh.before?.id === seen.history.id && through <= fresh.before.offset;
}

function currentLastWrite(role: RoleReport, { hasOldMasterSurvived }: MasterChange): LastWrite | undefined {
  // The last poll of a master that was stopped after the promotion covers the failover.
  if (role.kind === 'unreachable' && hasOldMasterSurvived) return role.lastWrite;
  const isCurrent = role.kind === 'master' ? role.history !== undefined : role.lastWrite?.isFinal;
  return isCurrent ? role.lastWrite : undefined;
}

/** The bytes that the old master wrote after the two replication histories diverged. */
function measure(
  old: RoleReport,
  { after, through, isObserved, seen }: LastWrite,
  fresh: Replication,
  known: Loss | undefined,
): Pick<Loss, 'bytes' | 'countedThrough'> | undefined {
  const common = commonOffset(old, seen.history.id, fresh);
  if (common === undefined) {
    // The IDs are unrelated, as when a replica is promoted before its first synchronization. It cannot have more of the
    // old master's stream than its own offset, which gives a lower bound.
    const bytes = through - ((fresh.before ?? fresh.history)?.offset ?? Infinity);
    return bytes > 0 ? { bytes } : undefined;
  }
  // The first poll came after the promotion, so the bytes before it may all be hello messages.
  if (!isObserved && through > common) return undefined;
  const { bytes = 0, countedThrough } = known ?? {};
  if (countedThrough === undefined) return { bytes: Math.max(0, through - common), countedThrough: through };
  const added = through - Math.max(common, countedThrough, after);
  return { bytes: bytes + Math.max(0, added), countedThrough: through };
}

function commonOffset(old: RoleReport, id: string, fresh: Replication): number | undefined {
  if (fresh.before?.id === id) return fresh.before.offset;
  // The promotion was undone.
  return old.kind === 'master' && old.before?.id === fresh.history?.id ? old.before?.offset : undefined;
}
