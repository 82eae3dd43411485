import {
  execute,
  leaseClassOf,
  newSentinelLike,
  replaceExecute,
  selfOf,
  type LeaseClass,
} from '../internals.ts';
import { invoke, isUnsubscribe, isVersion6, subscriptionMethods, type Library } from '../library.ts';
import { defaultWaitMs, hasTimeout } from '../options.ts';
import { assertSentinelInternals } from '../private-members.ts';
import { checkKeyPrefix } from '../wanted.ts';
import { Backend, type BackendOwner, type LeaseHandle } from './backend.ts';
import { checkSentinelOptions } from './wanted.ts';
import type { SentinelOptions } from './options.ts';
import { transferMethods } from './subscription-transfer.ts';

/**
 * The result of node-redis' `createSentinel()`, or an object derived from it by a method such as
 * `withTypeMapping()`.
 */
export interface Sentinel extends BackendOwner {
  readonly commandOptions: object | undefined;
}

/** Adds members to patched objects, including those that `duplicate()`, `use()` and `acquire()` create later. */
export interface Extension {
  sentinel(self: Sentinel, backend: Backend): void;
  lease(self: object, handle: LeaseHandle): void;
}

/**
 * Makes a sentinel object of node-redis follow the master. It keeps its class and its commands; only discovery and connections
 * are replaced. If this throws, the object is unchanged.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 */
export function patchSentinel(
  sentinel: Sentinel,
  library: Library,
  options: SentinelOptions,
  extension?: Extension,
): Sentinel {
  assertSentinelInternals(library, sentinel);
  checkKeyPrefix(sentinel, options);
  const self = selfOf(sentinel);
  const backend = new Backend(library, options, self, extension ? 'client' : 'sentinel');
  // A sentinel object passes its timeout with each command, and node-redis' default would end before a long hold.
  if (isVersion6(library) && !hasTimeout(options as object))
    Object.assign(self.commandOptions ?? {}, { timeout: defaultWaitMs });
  replaceExecute(self, (isReadOnly, command) => backend.run(isReadOnly, command));
  Object.defineProperties(self, {
    isOpen: { get: () => backend.isOpen },
    isReady: { get: () => backend.isReady },
  });
  Object.assign(self, lifecycleMethods(backend), leaseMethods(backend, extension), transferMethods(backend), {
    scanIterator,
    duplicate(this: Sentinel, overrides?: object) {
      const merged = { ...options, commandOptions: this.commandOptions, ...overrides };
      checkSentinelOptions(merged, extension === undefined);
      return patchSentinel(newSentinelLike(self, merged), library, merged, extension);
    },
    getMasterNode: () => backend.masterNode,
    getReplicaNodes: () => backend.replicaNodes,
    getSentinelNode: () => backend.sentinelNode,
  });
  for (const name of subscriptionMethods) {
    const method = (...args: unknown[]): Promise<unknown> =>
      isUnsubscribe(name) && !backend.isOpen
        ? Promise.resolve()
        : backend.runOnSubscriber(args[0], (client) => invoke(client, name, args) as Promise<unknown>);
    Object.assign(self, { [name]: method, [name.toUpperCase()]: method });
  }
  extension?.sentinel(self, backend);
  return sentinel;
}

function lifecycleMethods(backend: Backend): object {
  return {
    async connect(this: Sentinel) {
      await backend.connect();
      return this;
    },
    close: () => backend.close(),
    destroy: async () => backend.destroy(),
  };
}

function leaseMethods(backend: Backend, extension: Extension | undefined): object {
  let leaseClass: Promise<LeaseClass> | undefined;
  const createLease = async (sentinel: Sentinel, handle: LeaseHandle): Promise<object> => {
    const Lease = await (leaseClass ??= leaseClassOf(sentinel));
    const lease = Object.assign(new Lease(backend, handle, sentinel.commandOptions), { watch, WATCH: watch });
    extension?.lease(lease, handle);
    return Object.create(lease) as object;
  };
  return {
    async acquire(this: Sentinel) {
      return await createLease(this, await backend.acquire('acquire'));
    },
    async use<T>(this: Sentinel, run: (lease: object) => Promise<T>) {
      const handle = await backend.acquire('use');
      try {
        return await run(await createLease(this, handle));
      } finally {
        await handle.release();
      }
    },
  };
}

/**
 * Replaces node-redis' `watch()`, which adds `keyPrefix`. The underlying client would add the prefix a second
 * time.
 */
function watch(this: object, keys: unknown): Promise<unknown> {
  return execute(this, false, (client) => client.watch(keys));
}

/**
 * Replaces node-redis' `scanIterator()`, which throws on a failover. This version restarts the scan on the
 * new master.
 */
async function* scanIterator(this: Sentinel, options?: { readonly cursor?: unknown }): AsyncGenerator {
  const { commandOptions = {} } = this;
  let cursor = options?.cursor ?? '0';
  for (;;) {
    const from = cursor;
    const page = await execute(this, false, (client) =>
      client.withCommandOptions(commandOptions).scan(from, options),
    );
    yield page.keys;
    if (page.cursor.toString() === '0') return;
    cursor = page.cursor;
  }
}
