import { setImmediate } from 'node:timers/promises';
import type { Deployment, Resolver } from '@switchmaster/core';
import { nodeConnectionOptions, ResolverLease } from '@switchmaster/core/adapter';
import { ClientIdentity } from './credentials.ts';
import { assertClientInternals, originalOf, selfOf } from './internals.ts';
import type { Client, Library, Pool } from './library.ts';
import { assertNoCache, hasAddress, parseOptions, type ClientConfig, type ClientOptions } from './options.ts';
import { SocketManager, type Context } from './socket/socket-manager.ts';

/** A resolver that a client has created outlives the last connection by this long, for a client that is about to retry. */
const graceMs = 1000;

export function createFailoverClient(
  library: Library,
  source: Resolver | Deployment,
  options: ClientOptions = {},
): Client {
  const context = createContext(library, source, options);
  const client = createClientIn(context, options);
  context.identity.options = client.options;
  return client;
}

export function createFailoverPool(
  library: Library,
  source: Resolver | Deployment,
  options: ClientOptions = {},
  poolOptions: object = {},
): Pool {
  const context = createContext(library, source, options);
  return createPool(context, parseOptions(withDatabase(context, options)), poolOptions);
}

export function createClientIn(context: Context, options: ClientOptions): Client {
  const config = parseOptions(withDatabase(context, options));
  return createClient(context, config, (all) => context.library.createClient(all as never) as Client);
}

function createContext(library: Library, source: Resolver | Deployment, options: ClientOptions): Context {
  const identity = new ClientIdentity(options);
  const lease = new ResolverLease(source, { graceMs, node: { credentials: identity.forResolver() } });
  return { library, lease, identity };
}

/** The database in the resolver's URL is the default. */
function withDatabase({ lease }: Context, options: ClientOptions): ClientOptions {
  const { database = lease.database } = options;
  return database === undefined ? options : { ...options, database };
}

function createClient(context: Context, config: ClientConfig, create: (options: object) => Client): Client {
  const sockets = new SocketManager(context, config, 'client');
  const client = create(sockets.libraryOptions);
  assertClientInternals(client);
  sockets.attach(client);
  client.on('end', () => sockets.destroy());
  const original = originalOf(client);
  Object.assign(selfOf(client), lifecycleMethods(original, sockets), {
    duplicate(this: Client, overrides: ClientOptions = {}): Client {
      const duplicate = (options: object): Client => original.duplicate.call(this, options);
      if (hasAddress(overrides)) return duplicate({ socket: undefined, ...overrides });
      // node-redis adds the other options itself, and takes `commandOptions` from the view.
      const parent = { ...config, library: inheritedByConfig(config.library) };
      return createClient(context, parseOptions(overrides, parent), duplicate);
    },
    reset(this: Client): Promise<void> {
      return resetKeepingUser(this, () => original.reset.call(this), context.lease);
    },
    createPool(this: Client, poolOptions: object = {}): Pool {
      return createPool(context, parseOptions({ ...this.options, socket: undefined }, config), poolOptions);
    },
  });
  return client;
}

/**
 * `RESET` switches to the `default` user, and node-redis authenticates again only if it has a provider. It reads that option
 * synchronously, so the resolver's credentials are lent for the duration of the call.
 */
function resetKeepingUser(
  { options }: Client,
  reset: () => Promise<void>,
  lease: ResolverLease,
): Promise<void> {
  if (options.credentialsProvider) return reset();
  const credentials = (): Promise<object> => nodeConnectionOptions(lease.resolver);
  Object.assign(options, { credentialsProvider: { type: 'async-credentials-provider', credentials } });
  try {
    return reset();
  } finally {
    Reflect.deleteProperty(options, 'credentialsProvider');
  }
}

/** The node-redis options that `parseOptions()` reads. */
function inheritedByConfig(options: ClientOptions): ClientOptions {
  const { disableOfflineQueue, clientSideCache, emitInvalidate } = options;
  return { disableOfflineQueue, clientSideCache, emitInvalidate };
}

function lifecycleMethods(original: Client, sockets: SocketManager): object {
  /** node-redis' `QUIT` would wait forever for a master. */
  async function quit(this: Client): Promise<string> {
    await this.close();
    return 'OK';
  }
  return {
    async connect(this: Client): Promise<Client> {
      const connect = (): Promise<Client> => original.connect.call(this);
      // For an open client, node-redis rejects.
      await (this.isOpen ? connect() : sockets.connect(selfOf(this), connect));
      return this;
    },
    async close(this: Client): Promise<void> {
      if (!(await sockets.finishes(original.close.call(this))) && !this.isOpen) this.destroy();
    },
    destroy(this: Client): void {
      try {
        original.destroy.call(this);
      } catch {
        // After `close()`, version 5 rejects the pending commands and then throws.
        sockets.destroy();
      }
    },
    quit,
    QUIT: quit,
    ref(this: Client): void {
      sockets.isRef = true;
      original.ref.call(this);
    },
    unref(this: Client): void {
      sockets.isRef = false;
      original.unref.call(this);
    },
  };
}

function createPool(context: Context, config: ClientConfig, poolOptions: object): Pool {
  if (config.own.readReplicas) assertNoCache(poolOptions);
  const sockets = new SocketManager(context, config, 'pool');
  const pool = context.library.createClientPool(
    sockets.libraryOptions as never,
    poolOptions as never,
  ) as Pool;
  // With this listener, an error that the application does not listen for cannot end the process.
  pool.on('error', () => {});
  const { connect, execute, close, destroy } = pool;
  const destroyAndThrow = async (error: unknown): Promise<never> => {
    // Version 5 stays open if two of its clients fail in the same tick.
    await setImmediate();
    if (pool.isOpen) pool.destroy();
    throw error;
  };
  Object.assign(selfOf(pool), {
    async connect() {
      if (pool.isOpen) return await connect.call(pool);
      await sockets.connect(pool, () => connect.call(pool).catch(destroyAndThrow));
      return pool;
    },
    // Only `execute()` reveals the pool's clients, and no command is sent without it.
    execute: (run: (client: Client) => unknown) =>
      execute.call(pool, (client) => {
        sockets.attach(client);
        return run(client);
      }),
    async close() {
      if (!(await sockets.finishes(close.call(pool))) && pool.isOpen) pool.destroy();
    },
    destroy() {
      destroy.call(pool);
      sockets.destroy();
    },
  });
  return pool;
}
