import type { Deployment, Resolver } from '@switchmaster/core';
import type { Batch, GlideClient } from '@valkey/valkey-glide';
import { commandNamesOf } from './batch.ts';
import { LoopbackConnection } from './loopback-connection.ts';
import { streamOptionsOf, type GlideOptions } from './options.ts';

/**
 * How a call changes the session.
 *
 * - `repeat`: it must also be sent to the replica.
 * - `unknown`: the two connections may differ from now on.
 */
type Change = 'repeat' | 'unknown' | 'watch' | 'unwatch' | undefined;

const changes: ReadonlyMap<string, Change> = new Map([
  ['select', 'repeat'],
  ['auth', 'repeat'],
  ['hello', 'unknown'],
  ['reset', 'unknown'],
  ['multi', 'unknown'],
  ['watch', 'watch'],
  ['unwatch', 'unwatch'],
]);

/**
 * A second GLIDE client for the reads of `readFrom`. One connection returns its replies in order, so a read would wait
 * for a blocked or slow command at the master. Its stream also connects to the master, because GLIDE requires one.
 */
export class ReplicaRoute {
  readonly connection: LoopbackConnection;
  /** Settles when the replica connection has all changes of the session so far. */
  #repeated: Promise<void>;
  #unrepeated = 0;
  #isWatching = false;

  constructor(source: Resolver | Deployment, options: GlideOptions) {
    const { pubsubSubscriptions: _, ...own } = options;
    const { promise, resolve: onReady } = Promise.withResolvers<void>();
    this.#repeated = promise;
    this.connection = new LoopbackConnection(source, own, streamOptionsOf(own), {
      onReady: () => this.connection.client && onReady(),
      onError: () => {},
    });
  }

  /** The client for a read. If there is none, the first client sends it. */
  get client(): GlideClient | undefined {
    return this.#unrepeated > 0 || this.#isWatching ? undefined : this.connection.client;
  }

  /** Follows a call of the first client. */
  observe(method: string, args: readonly unknown[], result: Promise<unknown>): void {
    const change = changeOf(method, args);
    if (change === 'watch' || change === 'unwatch') this.#isWatching = change === 'watch';
    else if (change) this.#unrepeated++;
    if (change !== 'repeat') return;
    const copy = args.map((arg) => (Array.isArray(arg) ? [...(arg as unknown[])] : arg));
    this.#repeated = Promise.all([result, this.#repeated]).then(() => this.#repeat(method, copy));
    // After a failure, the count never returns to zero.
    this.#repeated.catch(() => {});
  }

  async #repeat(method: string, args: readonly unknown[]): Promise<void> {
    const { client = {} } = this.connection;
    await Reflect.apply(Reflect.get(client, method) as () => unknown, client, args);
    await this.connection.restoreSecret();
    this.#unrepeated--;
  }
}

function changeOf(method: string, [first]: readonly unknown[]): Change {
  if (method === 'exec') return first instanceof Object ? batchChange(first as Batch) : undefined;
  return changes.get(
    method === 'customCommand' && Array.isArray(first) ? String(first[0]).toLowerCase() : method,
  );
}

function batchChange(batch: Batch): Change {
  if (commandNamesOf(batch)?.some((name) => name !== undefined && changes.has(name)) ?? true)
    return 'unknown';
  return batch.isAtomic ? 'unwatch' : undefined;
}
