import type { NodeAddress, Replica } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import type { NodeConnection } from './node-connection.ts';

/**
 * Keeps `replicaPoolSize` connections open to each replica, and updates them when replicas are added or
 * removed.
 */
export class ReplicaPool {
  readonly #size: number;
  readonly #open: (replica: NodeAddress) => NodeConnection;
  readonly #discard: (connection: NodeConnection) => void;
  readonly #byReplica = new Map<string, readonly NodeConnection[]>();
  #connections: readonly NodeConnection[] = [];
  #next = 0;

  /** `open` connects to the given replica, or to another node while that replica is down. */
  constructor(
    size: number,
    open: (replica: NodeAddress) => NodeConnection,
    discard: (connection: NodeConnection) => void,
  ) {
    this.#size = size;
    this.#open = open;
    this.#discard = discard;
  }

  get connections(): readonly NodeConnection[] {
    return this.#connections;
  }

  /** The next ready connection, round robin. */
  next(): NodeConnection | undefined {
    if (this.#size === 0) return undefined;
    const ready = this.connections.filter(({ client }) => client.isReady);
    return ready[this.#next++ % ready.length];
  }

  /** Opens connections to new replicas, and closes those to replicas that are gone. */
  update(replicas: readonly Replica[]): void {
    const current = new Map(replicas.map((replica) => [addressKey(replica), replica]));
    for (const [key, connections] of this.#byReplica) {
      if (current.has(key)) continue;
      this.#byReplica.delete(key);
      for (const connection of connections) this.#discard(connection);
    }
    for (const [key, replica] of current) {
      if (!replica.healthy || this.#byReplica.has(key)) continue;
      const connections = Array.from({ length: this.#size }, () => this.#open(replica));
      this.#byReplica.set(key, connections);
    }
    this.#connections = [...this.#byReplica.values()].flat();
  }

  countConnectionsTo(replica: NodeAddress): number {
    const clients = this.connections.map(({ client }) => client);
    return clients.filter(({ isReady, options }) => isReady && sameAddress(options.socket, replica)).length;
  }
}
