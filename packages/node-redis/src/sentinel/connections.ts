import { isSwitchmasterError, type NodeAddress, type Resolver } from '@switchmaster/core';
import type { ResolverLease } from '@switchmaster/core/adapter';
import { sameAddress } from '@switchmaster/core/internal';
import { createClientIn } from '../create-client.ts';
import { clientClosedError, type Client, type Library } from '../library.ts';
import { LeasePool } from './lease-pool.ts';
import { checkResolverNames } from './wanted.ts';
import { NodeConnection } from './node-connection.ts';
import { discoveryIntervalMs, type SentinelConfig } from './options.ts';
import { ReplicaPool } from './replica-pool.ts';

export type NodeType = 'MASTER' | 'REPLICA';

export interface ConnectionsOptions {
  readonly library: Library;
  readonly resolverLease: ResolverLease;
  readonly config: SentinelConfig;
  readonly clientSideCache: object | undefined;
  readonly onError: (type: NodeType, error: Error, isLoss: boolean) => void;
  /** Called with `reconnecting` and `ready` after the subscriptions' own connection was lost. */
  readonly onSubscriberEvent: (event: 'reconnecting' | 'ready') => void;
  readonly onMasterChange: (master: NodeAddress) => void;
}

/** All connections of a sentinel object, from one `connect()` to the next `close()` or `destroy()`. */
export class Connections {
  /** Shared by all commands that are sent outside a lease. */
  readonly master: NodeConnection;
  readonly leases: LeasePool;
  readonly replicas: ReplicaPool;
  /** Whether the application has asked for the ID of `master`, to which it may redirect invalidations. */
  isIdKnown = false;
  readonly #options: ConnectionsOptions;
  readonly #all = new Set<NodeConnection>();
  readonly #ended = new AbortController();
  readonly #stopUpdates = new AbortController();
  #subscriber: NodeConnection | undefined;
  #isRef = true;

  constructor(options: ConnectionsOptions) {
    const { library, resolverLease, config, clientSideCache } = options;
    const discard = (connection: NodeConnection): void => void this.#close(connection).catch(() => {});
    this.#options = options;
    const clientOptions: object = { ...config.client, ...(clientSideCache && { clientSideCache }) };
    // An ordinary client applies `prefer`.
    const checkOptions = (given: object): void =>
      checkResolverNames({ nodeClientOptions: { ...given, prefer: undefined } as object }, config.resolver);
    this.master = this.#add(
      'MASTER',
      createClientIn(
        { library, lease: resolverLease, identity: config.identity, checkOptions },
        clientOptions,
      ),
    );
    this.leases = new LeasePool(config.masterPoolSize, () => this.#openToMaster(), discard);
    this.replicas = new ReplicaPool(config.replicaPoolSize, (one) => this.#openToReplica(one), discard);
  }

  /**
   * Subscriptions have their own connection, since in RESP2 a subscriber cannot run other commands. If the application knows
   * the ID of `master` and `mayShare` is true for its first subscription, they use `master`.
   */
  subscriber(mayShare: boolean): NodeConnection {
    return (this.#subscriber ??= this.isIdKnown && mayShare ? this.master : this.#openSubscriber());
  }

  get currentSubscriber(): NodeConnection | undefined {
    return this.#subscriber;
  }

  /** Removes the subscriptions' client, which the caller must close. Calls that were waiting for it are in its queue. */
  takeSubscriber(): Client | undefined {
    const subscriber = this.#subscriber;
    if (!subscriber) return undefined;
    this.#subscriber = undefined;
    this.#all.delete(subscriber);
    subscriber.flush();
    return subscriber.client;
  }

  async connect(): Promise<void> {
    const resolver = this.#options.resolverLease.acquire(this);
    const { signal } = this.#stopUpdates;
    const listen = (unsubscribe: () => void): void => signal.addEventListener('abort', unsubscribe);
    listen(resolver.on('switch', ({ to }) => this.#options.onMasterChange(to)));
    this.master.open();
    await this.#waitForMaster(resolver);
    await this.master.ready();
    signal.throwIfAborted();
    listen(resolver.on('topology', () => this.replicas.update(resolver.topology.replicas)));
    this.replicas.update(resolver.topology.replicas);
    await Promise.all(this.replicas.connections.map((connection) => connection.ready()));
  }

  setRef(isRef: boolean): void {
    this.#isRef = isRef;
    for (const { client } of this.#all) client[isRef ? 'ref' : 'unref']();
  }

  /** Also closes leased connections: some programs keep a lease for as long as they run. */
  async close(): Promise<void> {
    this.#end(clientClosedError(this.#options.library));
    await Promise.all([...this.#all].map((connection) => this.#close(connection)));
  }

  /** Closes the shared connections now, and resolves. `onClosed` is called when the last `use()` has finished too. */
  async closeAfterUse(onClosed: () => void): Promise<void> {
    const shared = new Set([this.master, this.#subscriber ?? this.master]);
    const reason = clientClosedError(this.#options.library);
    this.#stopUpdates.abort(reason);
    this.replicas.update([]);
    void this.leases
      .drain(reason)
      .then(() => this.close())
      .then(onClosed, onClosed);
    await Promise.all([...shared].map((connection) => this.#close(connection)));
  }

  destroy(reason: unknown = clientClosedError(this.#options.library)): void {
    this.#end(reason);
    for (const connection of this.#all) connection.destroy(reason);
    this.#all.clear();
  }

  #end(reason: unknown): void {
    this.#ended.abort(reason);
    this.#stopUpdates.abort(reason);
    this.leases.end(reason);
    this.#options.resolverLease.release(this);
  }

  /** Reports an error after each failed discovery attempt, as node-redis does, and rejects after the last one. */
  async #waitForMaster(resolver: Resolver): Promise<void> {
    const { config, onError } = this.#options;
    for (let waitedMs = discoveryIntervalMs; ; waitedMs += discoveryIntervalMs) {
      const timeout = AbortSignal.timeout(discoveryIntervalMs);
      try {
        await resolver.master({ signal: AbortSignal.any([timeout, this.#ended.signal]), waitForName: true });
        return;
      } catch (error) {
        this.#ended.signal.throwIfAborted();
        if (!timeout.aborted) throw error;
        if (waitedMs < config.masterTimeoutMs) onError('MASTER', error as Error, false);
        else if (waitedMs >= config.attemptTimeoutMs || !isDiscovering(resolver, error)) throw error;
      }
    }
  }

  /**
   * Opens a connection without the client-side cache, because a value read under `WATCH` must come from the
   * server.
   */
  #openToMaster(): NodeConnection {
    return this.#openDuplicate('MASTER', { clientSideCache: undefined, sharesWrites: true });
  }

  #openSubscriber(): NodeConnection {
    const subscriber = this.#openToMaster();
    const { client } = subscriber;
    const { onSubscriberEvent } = this.#options;
    let isLost = false;
    client.on('error', () => (isLost ||= !client.isReady));
    client.on('reconnecting', () => isLost && onSubscriberEvent('reconnecting'));
    client.on('ready', () => {
      if (isLost) onSubscriberEvent('ready');
      isLost = false;
    });
    return subscriber;
  }

  #openToReplica(replica: NodeAddress): NodeConnection {
    const prefer = (all: readonly NodeAddress[]): readonly NodeAddress[] =>
      all.filter((one) => sameAddress(one, replica));
    return this.#openDuplicate('REPLICA', { role: 'replica', prefer });
  }

  #openDuplicate(type: NodeType, overrides: object): NodeConnection {
    this.#ended.signal.throwIfAborted();
    return this.#add(type, this.master.client.duplicate(overrides)).open();
  }

  #add(type: NodeType, client: Client): NodeConnection {
    const connection = new NodeConnection(client, {
      masterTimeoutMs: this.#options.config.masterTimeoutMs,
      attemptTimeoutMs: this.#options.config.attemptTimeoutMs,
      diagnose: () => this.#options.resolverLease.current?.diagnose(),
      onError: (error, isLoss) => {
        if (!this.#ended.signal.aborted) this.#options.onError(type, error, isLoss);
      },
    });
    if (!this.#isRef) client.unref();
    this.#all.add(connection);
    return connection;
  }

  async #close(connection: NodeConnection): Promise<void> {
    await connection.close();
    this.#all.delete(connection);
  }
}

/** Whether `reason` for having no master is only that a reply is outstanding. */
function isDiscovering({ topology }: Resolver, reason: unknown): boolean {
  if (!isSwitchmasterError(reason)) return false;
  if (reason.code === 'SENTINELS_UNREACHABLE')
    return topology.sentinels.some(({ state }) => state !== 'lost');
  return reason.code === 'TIMED_OUT';
}
