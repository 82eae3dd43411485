import { addressKey } from '../../address.ts';
import { reportingSentinels } from '../state/consensus.ts';
import type { Topology } from '../state/topology.ts';

/*
 * A leader that was cut off can finish its failover after a newer one. It then makes the announced master a replica of
 * its own candidate, which looks like a manual `REPLICAOF`. The sentinels never announce that promotion, because its
 * config epoch is lower, so writes to the candidate can be lost.
 */

/** Updates {@link Topology.superseded}. It outlasts the leader's report until the master has confirmed its role. */
export function trackSupersededPromotion(topology: Topology, now: number): Topology {
  const { master, superseded } = topology;
  const candidate = reportingSentinels(topology.sentinels).find(
    ([, { failover, configEpoch }]) => failover?.stage === 'promoted' && configEpoch < topology.configEpoch,
  )?.[1].failover?.candidate;
  if (candidate) return { ...topology, superseded: { candidate, reportedAt: now } };
  const role = superseded && master && topology.roles.get(addressKey(master));
  const isOver = superseded && role?.kind === 'master' && role.askedAt > superseded.reportedAt;
  return isOver ? { ...topology, superseded: undefined } : topology;
}
