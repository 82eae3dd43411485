import { sameAddress, type NodeAddress } from '../address.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** Remembers which replicas a reader chose from, so that it can choose again when a new one appears. */
export class PreferredReplicas {
  readonly #resolver: Resolver;
  readonly #prefer: ReplicaSelector | undefined;
  #known: readonly NodeAddress[] = [];

  constructor(resolver: Resolver, prefer: ReplicaSelector | undefined = resolver.prefer) {
    this.#resolver = resolver;
    this.#prefer = prefer;
  }

  /** The reader's selector, or else the resolver's, wrapped to record the candidates. */
  get prefer(): ReplicaSelector | undefined {
    const prefer = this.#prefer;
    return (
      prefer &&
      ((replicas) => {
        this.#known = replicas;
        return prefer(replicas);
      })
    );
  }

  /**
   * The healthy replicas that have appeared since the last selection. Empty if there is no selector, because all
   * replicas are then equally good.
   */
  newReplicas(current: NodeAddress | undefined): readonly NodeAddress[] {
    if (!this.#prefer) return [];
    const replicas = this.#resolver.replicas();
    const isListed = current !== undefined && replicas.some((one) => sameAddress(one, current));
    // Without Sentinel, DNS may only have rotated to another replica, which cannot be compared with the current one.
    if (!isListed && this.#resolver.topology.sentinels.length === 0) return [];
    return replicas.filter((one) => !this.#known.some((known) => sameAddress(one, known)));
  }
}
