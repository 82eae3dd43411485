import { addressKey, sameAddress, type NodeAddress, type Replica, type Resolver } from '@switchmaster/core';
import type { Client } from './client.ts';

/** Makes a client that reads from this replica, and from another one while it is away. */
export type CreateReader = (replica: NodeAddress) => Client;

/** The clients that read from replicas: the same number for each replica, while replicas come and go. */
export class Readers {
  readonly #size: number;
  readonly #create: CreateReader;
  readonly #clients = new Map<string, readonly Client[]>();
  #next = 0;

  constructor(size: number, create: CreateReader) {
    this.#size = size;
    this.#create = create;
  }

  get all(): readonly Client[] {
    return [...this.#clients.values()].flat();
  }

  /** The next client in turn that can read at once. `undefined` if there is none. */
  next(): Client | undefined {
    const ready = this.all.filter(({ isReady }) => isReady);
    return ready[this.#next++ % ready.length];
  }

  /** To be called when the replicas may have changed. Resolves when the clients of new ones are connected. */
  async follow(resolver: Resolver): Promise<void> {
    if (this.#size === 0) return;
    const replicas = new Map(
      resolver.topology.replicas.map((replica): [string, Replica] => [addressKey(replica), replica]),
    );
    for (const [key, clients] of this.#clients) if (!replicas.has(key)) this.#end(key, clients);
    const fresh = [...replicas].filter(([key, { healthy }]) => healthy && !this.#clients.has(key));
    await Promise.all(fresh.map(([key, replica]) => this.#begin(key, replica)));
  }

  /** How many connections lead to a replica. */
  count(replica: NodeAddress): number {
    return this.all.filter(({ isReady, options }) => isReady && sameAddress(options.socket, replica)).length;
  }

  async #begin(key: string, replica: NodeAddress): Promise<void> {
    const clients = Array.from({ length: this.#size }, () => this.#create(replica));
    this.#clients.set(key, clients);
    await Promise.all(clients.map((client) => client.connect()));
  }

  #end(key: string, clients: readonly Client[]): void {
    this.#clients.delete(key);
    for (const client of clients) client.close().catch(() => {});
  }
}
