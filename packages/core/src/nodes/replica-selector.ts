import { addressKey, parseAddress, sameAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { invalid, show } from '../validate.ts';

/** A replica that has just answered. */
export interface ReadableReplica extends NodeAddress {
  /** Its `availability-zone`. `undefined` for Redis, and for Valkey before 8.1. */
  readonly zone: string | undefined;
  /** How many bytes it lags behind the furthest replica that answered. */
  readonly lagBytes: number;
}

/** Sorts replicas, the best first. They come in a random order. Replicas that are left out come last. */
export type ReplicaSelector = (replicas: readonly ReadableReplica[]) => readonly ReadableReplica[];

/**
 * Prefers the replicas of an availability zone. The others are used if none of these answers.
 *
 * @example
 * createResolver({ name: 'mymaster', sentinels, prefer: sameZone('eu-central-1a') });
 */
export function sameZone(zone: string): ReplicaSelector {
  return (replicas) => replicas.toSorted((a, b) => Number(b.zone === zone) - Number(a.zone === zone));
}

/** Prefers the replica with the newest data. */
export const leastLag: ReplicaSelector = (replicas) => replicas.toSorted((a, b) => a.lagBytes - b.lagBytes);

/**
 * Chooses replicas in proportion to their weights, 1 by default. A replica with weight 0 is the last resort.
 *
 * @example
 * createResolver({ name: 'mymaster', sentinels, prefer: weighted({ 'r1:6379': 3, 'r2:6379': 1 }) });
 */
export function weighted(weights: Readonly<Record<string, number>>): ReplicaSelector {
  const rates = new Map(Object.entries(weights).map((entry) => parseWeight(...entry)));
  // Each replica gets an exponential variate with its weight as the rate. The smallest one then belongs to each
  // replica as often as its weight says.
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

/** All of `replicas`, in the order of `prefer`. */
export function sortReplicas<Replica extends ReadableReplica>(
  replicas: readonly Replica[],
  prefer: ReplicaSelector,
): readonly Replica[] {
  const first = prefer(replicas).flatMap(
    (address) => replicas.find((replica) => sameAddress(replica, address)) ?? [],
  );
  return [...new Set([...first, ...replicas])];
}
