import { addressKey, parseAddress, sameAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { invalid, show } from '../validate.ts';

/** A reachable replica, as passed to a {@link ReplicaSelector}. */
export interface ReadableReplica extends NodeAddress {
  /** Its `availability-zone`. `undefined` for Redis, and for Valkey before 8.1. */
  readonly zone: string | undefined;
  /** How many bytes it lags behind the most up-to-date reachable replica. */
  readonly lagBytes: number;
}

/** Sorts replicas by preference, best first. The input order is random. Omitted replicas are tried last. */
export type ReplicaSelector = (replicas: readonly ReadableReplica[]) => readonly ReadableReplica[];

/**
 * Prefers replicas in an availability zone. Other replicas are used if none of those is reachable.
 *
 * @example
 * createResolver({ name: 'mymaster', sentinels, prefer: sameZone('eu-central-1a') });
 */
export function sameZone(zone: string): ReplicaSelector {
  return (replicas) => replicas.toSorted((a, b) => Number(b.zone === zone) - Number(a.zone === zone));
}

/** Prefers the replica with the least replication lag. */
export const leastLag: ReplicaSelector = (replicas) => replicas.toSorted((a, b) => a.lagBytes - b.lagBytes);

/**
 * Chooses replicas in proportion to their weights, 1 by default. A replica with weight 0 is the last resort.
 *
 * @example
 * createResolver({ name: 'mymaster', sentinels, prefer: weighted({ 'r1:6379': 3, 'r2:6379': 1 }) });
 */
export function weighted(weights: Readonly<Record<string, number>>): ReplicaSelector {
  const rates = new Map(Object.entries(weights).map((entry) => parseWeight(...entry)));
  // Weighted random order: draw from an exponential distribution with the weight as its rate. A replica's chance of
  // the smallest value is then proportional to its weight.
  const draw = (replica: NodeAddress): number => {
    const rate = rates.get(addressKey(replica)) ?? 1;
    return rate === 0 ? Infinity : -Math.log(1 - Math.random()) / rate;
  };
  return (replicas) =>
    replicas
      .map((replica) => ({ replica, at: draw(replica) }))
      .toSorted((a, b) => (a.at < b.at ? -1 : Number(a.at > b.at)))
      .map(({ replica }) => replica);
}

function parseWeight(address: string, weight: unknown): [string, number] {
  if (typeof weight !== 'number' || !(weight >= 0 && weight < Infinity))
    throw invalid('weighted()', 'non-negative weights', show(weight));
  try {
    return [addressKey(parseAddress(address, 6379)), weight];
  } catch (error) {
    throw new SwitchmasterError('INVALID_OPTION', `weighted(): ${(error as Error).message}`);
  }
}

/** Sorts `replicas` with `prefer`, and appends those that it omitted. */
export function sortReplicas<Replica extends ReadableReplica>(
  replicas: readonly Replica[],
  prefer: ReplicaSelector,
): readonly Replica[] {
  const first = prefer(replicas).flatMap(
    (address) => replicas.find((replica) => sameAddress(replica, address)) ?? [],
  );
  return [...new Set([...first, ...replicas])];
}
