import { formatAddress, type TopologySnapshot } from '@switchmaster/core';

/** The result of a health check. */
export interface Health {
  readonly state: 'up' | 'degraded' | 'down';
  readonly data: HealthData;
}

export interface HealthData {
  readonly [key: string]: unknown;
  readonly master: string | undefined;
  readonly phase: TopologySnapshot['phase'];
  /** How many of the known sentinels are connected, such as `3 of 3`. */
  readonly sentinels: string;
  /** Why the state is not `up`. */
  readonly message?: string;
}

/** What the resolver knows besides the topology. */
interface ResolverFacts {
  /** The resolver's explanation, used while no master is known. */
  readonly noMasterReason?: string | undefined;
  /** Whether a failover may have delayed the `PING`, even if it has ended since. */
  readonly hasOverlappedFailover?: boolean;
  /** Whether the master rejects writes with `NOREPLICAS`. It still replies to `PING` then. */
  readonly rejectsWrites?: boolean;
  /** Why the writes of a durable client wait or are rejected. A `PING` queues behind those that wait. */
  readonly replicaShortage?: string | undefined;
}

/** Derives the health of a connection from its topology and the error of a `PING`, if any. */
export function evaluateHealth(
  topology: TopologySnapshot,
  failure: Error | undefined,
  facts: ResolverFacts = {},
): Health {
  const { master, phase, sentinels } = topology;
  const connected = sentinels.filter(({ state }) => state === 'connected').length;
  const data = {
    master: master && formatAddress(master),
    phase,
    sentinels: `${connected} of ${sentinels.length}`,
  };
  const problems = problemsOf(topology, connected, facts);
  if (failure) {
    const hasEnded = facts.hasOverlappedFailover === true && !isFailover(topology);
    if (hasEnded) problems.push('a failover has just ended');
    const isDelayed =
      hasEnded || isFailover(topology) || (topology.verified && facts.replicaShortage !== undefined);
    const state = phase !== 'closed' && isDelayed ? 'degraded' : 'down';
    return { state, data: { ...data, message: join([failure.message, ...problems]) } };
  }
  if (problems.length === 0) return { state: 'up', data };
  return { state: phase === 'closed' ? 'down' : 'degraded', data: { ...data, message: join(problems) } };
}

const join = (problems: string[]): string => problems.join('; ').replaceAll('.; ', '; ');

/**
 * Whether a failover is in progress. Holding commands for lack of a majority of the sentinels does not count,
 * since that state can last indefinitely.
 */
export function isFailover({ phase, candidate, minority }: TopologySnapshot): boolean {
  return phase === 'provisional' || candidate !== undefined || (phase === 'holding' && !minority);
}

function problemsOf(topology: TopologySnapshot, connected: number, facts: ResolverFacts): string[] {
  const { phase, verified, minority } = topology;
  const problems: string[] = [];
  if (phase === 'closed') problems.push('the resolver is closed');
  if (phase === 'discovering') problems.push(facts.noMasterReason ?? 'no master is known yet');
  if (isFailover(topology)) problems.push('a failover is in progress');
  // A standalone deployment has no sentinels.
  if (connected === 0 && topology.sentinels.length > 0)
    problems.push('no sentinel is connected: the topology may be stale');
  else if (minority) problems.push('half or more of the sentinels are unreachable');
  if (phase === 'following' && !verified) problems.push('the master has not confirmed its role');
  if (facts.rejectsWrites)
    problems.push(
      'the master rejects writes with NOREPLICAS: it has fewer replicas than min-replicas-to-write',
    );
  if (facts.replicaShortage !== undefined) problems.push(facts.replicaShortage);
  return problems;
}
