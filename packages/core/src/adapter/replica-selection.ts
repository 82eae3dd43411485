import { sameAddress, type NodeAddress } from '../address.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** Remembers which replicas a reader could choose from, so that it chooses again when there is another one. */
export class ReplicaSelection {
  readonly #resolver: Resolver;
  readonly #prefer: ReplicaSelector | undefined;
  #known: readonly NodeAddress[] = [];

  constructor(resolver: Resolver, prefer: ReplicaSelector | undefined = resolver.prefer) {
    this.#resolver = resolver;
    this.#prefer = prefer;
  }

  /** The reader's preference, or else the resolver's. It notes which replicas have answered. */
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

  /** The healthy replicas that did not answer when the reader chose. Without a preference it does not matter which one it has. */
  get newReplicas(): readonly NodeAddress[] {
    if (!this.#prefer) return [];
    return this.#resolver.replicas().filter((one) => !this.#known.some((known) => sameAddress(one, known)));
  }
}
