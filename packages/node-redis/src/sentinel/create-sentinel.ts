import type { NodeAddress } from '@switchmaster/core';
import { renameOptionsInError } from '@switchmaster/core/internal';
import { isExecuteReplaced, newSentinelLike } from '../internals.ts';
import type { Library } from '../library.ts';
import { assertSentinelInternals } from '../private-members.ts';
import { clientMethods } from './client-methods.ts';
import { checkSentinelOptions } from './wanted.ts';
import { liftClientOptions, optionNames, type SentinelOptions } from './options.ts';
import { patchSentinel, type Sentinel } from './patch.ts';

/** The methods of node-redis' sentinel object that an ordinary client lacks. */
export interface SentinelMethods<Client> {
  /** Calls `run` with an exclusive connection from a pool of `masterPoolSize`. */
  use<T>(run: (client: Client & SentinelCommands) => Promise<T>): Promise<T>;
  /** Takes an exclusive connection from the same pool as `use()`. Call `release()` to return it. */
  acquire(): Promise<Client & SentinelCommands & { release(): Promise<void> | undefined }>;
  /** The address of the master, or `undefined` while there is no connection to it. */
  getMasterNode(): NodeAddress | undefined;
  /** The number of connections to each replica. Empty without `replicaPoolSize`. */
  getReplicaNodes(): Map<NodeAddress, number>;
  /** The address of a connected sentinel. */
  getSentinelNode(): NodeAddress | undefined;
  /** Accepted for compatibility with node-redis. Nothing is traced: use the resolver's events. */
  setTracer(tracer?: string[]): void;
}

/** The form of `sendCommand()` that node-redis' sentinel object and its leases have. */
export interface SentinelCommands {
  /** With `replicaPoolSize`, a read-only command goes to a replica. */
  sendCommand<T = unknown>(
    isReadonly: boolean | undefined,
    args: readonly (string | Buffer)[],
    options?: object,
  ): Promise<T>;
}

/** What our `createSentinel()` returns: node-redis' sentinel object, which also has all methods of `Client`. */
export type SentinelClient<Client> = {
  /**
   * Connects to the master. Rejects after `maxCommandRediscovers` + 1 seconds without one. An attempt that has not failed
   * gets at least the `connectTimeout` of the nodes.
   */
  connect<Self>(this: Self): Promise<Self>;
} & Client &
  SentinelCommands &
  SentinelMethods<Client>;

export function createFailoverSentinel(library: Library, given: SentinelOptions): Sentinel {
  const options = liftClientOptions(given);
  checkSentinelOptions(options, false);
  const created = library.createSentinel(options as never) as Sentinel;
  assertSentinelInternals(library, created);
  // If the preload hook has already patched the object, it lacks the client methods, so start from an
  // unpatched copy.
  const sentinel = isExecuteReplaced(created) ? newSentinelLike(created, options) : created;
  try {
    return patchSentinel(sentinel, library, options, clientMethods);
  } catch (error) {
    throw renameOptionsInError(error as Error, optionNames);
  }
}
