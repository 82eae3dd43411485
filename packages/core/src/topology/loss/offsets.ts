import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import type { NodeRole } from '../replies/node-role.ts';
import { fitnessOf } from '../replicas/replica-fitness.ts';
import { isConfirmingByOffsets } from '../holds/pending-promotion.ts';
import { hasAllWritesOfDemotedMaster } from './loss.ts';
import { isMaster } from '../state/selectors.ts';
import type { Offsets } from '../replies/replication.ts';
import type { Topology, Unreachable } from '../state/topology.ts';

/*
 * The master's offset in the reply to a query covers every write that was acknowledged before the query was sent. If the
 * new master has reached that offset, it has those writes, whatever other clients wrote later.
 */

export const noOffsets: Offsets = { samples: [] };

/** Covers more than half a second of fast polls, and so the time from the first event to the promotion. */
const maxSamples = 256;
/** After a stall, the latest samples can follow the promotion, although the hold has not begun. */
const maxSamplesBeforeHold = 4;

export function recordOffset(
  topology: Topology,
  address: NodeAddress,
  role: NodeRole | Unreachable,
  askedAt: number | undefined,
): Offsets {
  const { offsets, failover } = topology;
  if (role.kind === 'unreachable' || role.detail) return offsets;
  if (failover && sameAddress(failover.candidate, address) && role.kind === 'replica') {
    const isFit = fitnessOf(topology, address, role) === 'fit';
    return { ...offsets, candidate: isFit ? { address, offset: role.offset } : undefined };
  }
  if (role.kind !== 'master' || !isMaster(topology, address) || askedAt === undefined) return offsets;
  const id = role.history?.id ?? offsets.id;
  const known = id === (offsets.id ?? id) ? offsets : noOffsets;
  const keepsAll = topology.hold !== undefined || isConfirmingByOffsets(topology);
  const earlier = keepsAll ? known.samples : known.samples.slice(-maxSamplesBeforeHold);
  const last = earlier.at(-1);
  const { offset, changes } = role;
  // Pings and Sentinel's hello messages raise the offset too, but not the number of changes, which is read before it.
  const isUnchanged =
    last && (last.offset === offset || (topology.hold && changes !== undefined && last.changes === changes));
  const samples = isUnchanged
    ? [...earlier.slice(0, -1), { ...last, askedAt, changes }]
    : [...earlier, { askedAt, offset, changes }].slice(0, maxSamples);
  return { id, samples, candidate: failover && known.candidate };
}

/**
 * The node `to` has every write that the master acknowledged before the returned time. `-Infinity` if nothing is proven,
 * and `undefined` if the user may not read offsets.
 */
export function replicatedThrough(topology: Topology, to: NodeAddress): number | undefined {
  if (hasAllWritesOfDemotedMaster(topology, to)) return Infinity;
  const roles = [topology.master, to].map((address) => address && topology.roles.get(addressKey(address)));
  // Without Sentinel, a hold can only follow the promotion, so its time proves nothing either.
  if (roles.some((role) => role && role.kind !== 'unreachable' && role.detail))
    return topology.settings.standalone ? -Infinity : undefined;
  const reached = offsetReached(topology, to) ?? -Infinity;
  return Math.max(
    ...topology.offsets.samples.filter(({ offset }) => offset <= reached).map((one) => one.askedAt),
  );
}

/** How far `to` got in the master's replication stream. */
function offsetReached({ roles, offsets }: Topology, to: NodeAddress): number | undefined {
  const role = roles.get(addressKey(to));
  if (role?.kind !== 'unreachable' && role?.history && offsets.id !== undefined)
    return [role.before, role.history].find((history) => history?.id === offsets.id)?.offset;
  // `ROLE` shows no replication ID, and the offset of a promoted node includes its own writes.
  return offsets.candidate && sameAddress(offsets.candidate.address, to)
    ? offsets.candidate.offset
    : undefined;
}
