import type { EventEmitter } from 'node:events';
import { isSwitchmasterError, type NodeAddress, type Resolver } from '@switchmaster/core';
import { renameOptionsInError, ResolverLease } from '@switchmaster/core/adapter';
import type { Library } from '../start.ts';
import { readSentinelOptions, words, type Read, type SentinelOptions } from '../sentinel-options.ts';
import type { Command, Subscription } from './client.ts';
import { Connections, nodeOf, type Leased } from './connections.ts';

export interface Options extends SentinelOptions {
  readonly maxCommandRediscovers?: number | undefined;
  readonly passthroughClientErrorEvents?: boolean | undefined;
  readonly keyPrefix?: unknown;
}

/** A sentinel object applies these by itself. Its connections must not apply them again. */
const applied = { modules: undefined, functions: undefined, scripts: undefined, keyPrefix: undefined };

/** A sentinel object of node-redis. */
export interface Owner extends EventEmitter {
  readonly clientSideCache?: object | undefined;
}

/** Finds the nodes for a sentinel object of node-redis and for the leases that it gives, and connects to them. */
export class Internals {
  readonly keyPrefix: unknown;
  readonly #library: Library;
  readonly #options: Options;
  readonly #read: Read;
  readonly #lease: ResolverLease;
  readonly #owner: Owner;
  #connections: Connections | undefined;

  /** @throws SwitchmasterError `INVALID_OPTION`. */
  constructor(library: Library, options: Options, owner: Owner) {
    this.keyPrefix = options.keyPrefix;
    this.#library = library;
    this.#options = options;
    // `Connections` makes the clients that read from replicas.
    this.#read = readSentinelOptions({ ...options, replicaPoolSize: 0 });
    this.#lease = new ResolverLease(this.#read.deployment);
    this.#owner = owner;
  }

  get isOpen(): boolean {
    return this.#connections !== undefined;
  }

  get isReady(): boolean {
    return this.#connections?.master.isReady === true;
  }

  get masterNode(): NodeAddress | undefined {
    const { current } = this.#lease;
    const master = current?.topology.master;
    return this.isReady && current && master ? nodeOf(current, master) : undefined;
  }

  get replicaNodes(): Map<NodeAddress, number> {
    return this.#connections?.replicas ?? new Map();
  }

  get sentinelNode(): NodeAddress | undefined {
    const connected = this.#lease.current?.topology.sentinels.find(({ state }) => state === 'connected');
    return connected && { host: connected.host, port: connected.port };
  }

  async connect(): Promise<void> {
    if (this.#connections) throw new Error('already attempting to open');
    const connections = this.#open(this.#lease.acquire(this));
    this.#connections = connections;
    try {
      await connections.connect();
    } catch (error) {
      await this.destroy();
      throw renameOptionsInError(error as Error, words);
    }
  }

  async close(): Promise<void> {
    await this.#end()?.close();
    this.#lease.release(this);
  }

  async destroy(): Promise<void> {
    this.#end()?.destroy();
    this.#lease.release(this);
  }

  /** A command that only reads goes to a replica, if there is a client for that. */
  async run<T>(isReadOnly: boolean, command: Command<T>): Promise<T> {
    return await this.#opened.run(isReadOnly, command);
  }

  /** Goes on in a failover, where node-redis' own method throws. */
  async *scanIterator(commandOptions: object = {}, scan?: object): AsyncGenerator {
    const client = await this.run(false, async (master) => master.withCommandOptions(commandOptions));
    yield* client.scanIterator(scan);
  }

  /** Leases of node-redis call this method by this name. */
  async execute<T>(command: Command<T>, { client }: Leased): Promise<T> {
    return await command(client);
  }

  lease(): Promise<Leased> {
    return this.#opened.lease();
  }

  /** Leases of node-redis call this method by this name. */
  async releaseClientLease({ client, giveBack }: Leased): Promise<void> {
    if (client.isOpen) await client.resetIfDirty?.();
    giveBack();
  }

  async subscription(method: Subscription, args: readonly unknown[]): Promise<unknown> {
    const subscriber = await this.#opened.subscriber();
    return await subscriber[method](...args);
  }

  get #opened(): Connections {
    if (!this.#connections) throw new Error('The client is closed');
    return this.#connections;
  }

  #end(): Connections | undefined {
    const connections = this.#connections;
    this.#connections = undefined;
    return connections;
  }

  #open(resolver: Resolver): Connections {
    const { replicaPoolSize = 0, maxCommandRediscovers: attempts = 16 } = this.#options;
    const connections = new Connections({
      library: this.#library,
      resolver,
      replicaPoolSize,
      attempts,
      poolSize: this.#read.poolSize,
      client: { ...this.#read.client, ...applied, clientSideCache: this.#owner.clientSideCache },
      failed: (type, error) => this.#tell(type, error),
    });
    for (const event of ['connect', 'ready', 'reconnecting', 'end'])
      connections.master.on(event, () => this.#owner.emit(event));
    resolver.on('switch', ({ to }) =>
      this.#owner.emit('topology-change', { type: 'MASTER_CHANGE', node: to }),
    );
    return connections;
  }

  /** An `error` tells everybody that there is no master. It tells of a lost connection only where that is asked for. */
  #tell(type: 'MASTER' | 'REPLICA', cause: Error): void {
    const error = renameOptionsInError(cause, words);
    this.#owner.emit('client-error', { type, node: this.#lease.current?.topology.master, error });
    const isWanted = this.#options.passthroughClientErrorEvents || isSwitchmasterError(error);
    if (isWanted && this.#owner.listenerCount('error') > 0) this.#owner.emit('error', error);
  }
}
