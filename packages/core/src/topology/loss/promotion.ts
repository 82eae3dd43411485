import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import { currentPhases } from '../state/selectors.ts';
import type { FailoverPhases, Promotion, Topology } from '../state/topology.ts';

/*
 * The facts about a promotion that are the same for every client. The resolver has them from its own polls when it moves,
 * so no client depends on a master that is busy or has been stopped by then.
 */

/** The hidden property of a `switch` event with its {@link Promotion}. Other copies of core read it too. */
export const promotionBrand: unique symbol = Symbol.for('switchmaster.promotion');

/** `undefined` for an event from a custom resolver or an older copy of core. */
export function promotionIn(event: {
  readonly name: string;
  readonly [promotionBrand]?: Promotion;
}): Promotion | undefined {
  return event[promotionBrand];
}

export function promotionOf(topology: Topology, to: NodeAddress): Promotion {
  const role = topology.roles.get(addressKey(to));
  if (role?.kind !== 'master') return { position: undefined, hasOldMasterSurvived: false };
  const { failover, offsets } = topology;
  const promotingSince =
    failover && sameAddress(failover.candidate, to) ? failover.promotingSince : undefined;
  const promotedBy = Math.max(role.since, promotingSince ?? Infinity);
  const { downAt = Infinity } = currentPhases(topology);
  const hasReplied = offsets.samples.some(({ askedAt }) => promotedBy < askedAt && askedAt < downAt);
  // A master that has restarted has another replication ID.
  return { position: role.before, hasOldMasterSurvived: hasReplied && offsets.id === role.before?.id };
}

/** An old master that stops after the promotion, while clients wait for the announcement, has not caused the failover. */
export function phasesAtMove(
  topology: Topology,
  to: NodeAddress,
  { hasOldMasterSurvived }: Promotion,
  now: number,
): FailoverPhases {
  const { failover } = topology;
  const promotedAt = failover && sameAddress(failover.candidate, to) ? failover.promotedAt : undefined;
  const phases = { promotedAt: promotedAt ?? now, ...currentPhases(topology), movedAt: now };
  if (hasOldMasterSurvived) delete phases.downAt;
  return phases;
}
