import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import type { Deployment, Resolver } from '@switchmaster/core';
import { RecentWrites, type ResolverLease } from '@switchmaster/core/adapter';
import { mendCommands } from './commands.ts';
import { Durable, durableOf } from './durable.ts';
import { Gate, gateOf, type Pausable } from './gate.ts';
import type { Library } from './library.ts';
import { ownOf } from './own.ts';
import type { Connecting } from './ready.ts';
import { Reads, readsOf } from './reads.ts';
import { Repeats, repeatsOf } from './repeat.ts';
import type { Chunk } from './socket.ts';
import { Sockets, type Listened } from './sockets.ts';
import { again, begin, inDatabase, readingFor, refuseCache, type Options, type Start } from './start.ts';

/** The members of a client that this file uses, in versions 5 and 6. */
interface Client extends Pausable, Listened, Connecting {
  readonly _self: Client;
  readonly options: Options | undefined;
  readonly duplicate: (this: Client, overrides: object) => Client;
  sendCommand(args: readonly Chunk[], options: object): Promise<unknown>;
  select(database: number): Promise<unknown>;
  reset(): Promise<void>;
  readonly connect: (this: Client) => Promise<Client>;
  readonly close: (this: Client) => Promise<void>;
  readonly destroy: (this: Client) => void;
  readonly ref: (this: Client) => void;
  readonly unref: (this: Client) => void;
}

interface Pool extends Listened {
  on(event: 'error', listener: () => void): unknown;
  readonly _self: Pool;
  readonly isOpen: boolean;
  readonly connect: (this: Pool) => Promise<Pool>;
  readonly execute: (this: Pool, run: (client: Client) => unknown) => Promise<unknown>;
  readonly close: (this: Pool) => Promise<void>;
  readonly destroy: (this: Pool) => void;
}

export function createFollowing(
  library: Library,
  source: Resolver | Deployment | ResolverLease,
  options: Options = {},
): unknown {
  const start = begin(library, source, options);
  return follow(start, inDatabase(start, options), (all) => library.createClient(all as never) as Client);
}

export function createFollowingPool(
  library: Library,
  source: Resolver | Deployment,
  options: Options = {},
  poolOptions: object = {},
): unknown {
  const start = begin(library, source, options);
  return followPool(start, inDatabase(start, options), poolOptions);
}

/** How long `close()` waits for the end of a hold. */
const mostHeldMs = 1000;

function follow(start: Start, options: Options, create: (options: object) => Client): Client {
  const { sockets, all } = withSockets(start, options);
  const client = create(all);
  sockets.isGated = mend(client, start, sockets, ownWrites(start)).isAble;
  const { _self: self } = client;
  Object.assign(self, extensions, { [startOf]: start, [socketsOf]: sockets });
  client.on('end', ended);
  return client;
}

/** Only a client or pool with `readReplicas` keeps track of its writes. */
function ownWrites({ afterWriteMs }: Start): RecentWrites | undefined {
  return afterWriteMs === undefined ? undefined : new RecentWrites(afterWriteMs);
}

function mend(client: Client, start: Start, sockets: Sockets, writes: RecentWrites | undefined): Gate {
  const { library: errors, lease, repeat, role, durability } = start;
  const gate = new Gate(client, sockets);
  mendCommands(client, {
    errors,
    repeats: new Repeats(client, gate, lease, repeat, role),
    durable: durability && new Durable(client, gate, sockets.unconfirmed, durability),
    reads: writes && new Reads(client, readerOf(client, start), writes),
  });
  return gate;
}

function readerOf(client: Client, start: Start): Client {
  const { duplicate } = ownOf(client);
  return follow(readingFor(start), { disableOfflineQueue: false }, (all) => duplicate.call(client, all));
}

const startOf: unique symbol = Symbol('switchmaster.start');
const socketsOf: unique symbol = Symbol('switchmaster.sockets');

interface Following extends Client {
  readonly [startOf]: Start;
  readonly [socketsOf]: Sockets;
  readonly [gateOf]: Gate;
  readonly [repeatsOf]: Repeats;
  readonly [durableOf]: Durable | undefined;
  readonly [readsOf]: Reads | undefined;
}

function ended(this: Client): void {
  (this as Following)[socketsOf].destroy();
}

/** In place of the client's own methods, and of those of views such as `withTypeMapping()`, which inherit them. */
const extensions = {
  async connect(this: Following): Promise<Client> {
    const { connect, destroy } = ownOf(this);
    const connecting = this[socketsOf].connect(this, () => connect.call(this));
    const givenUp = this[repeatsOf].connected().then(() => connecting);
    return await Promise.race([connecting, givenUp]).catch((error: unknown) => {
      if (this.isOpen) destroy.call(this);
      throw error;
    });
  },
  duplicate(this: Following, overrides: Options = {}): Client {
    const { duplicate } = ownOf(this);
    const { url, socket } = overrides;
    // The user says where to: a plain client, without the socket that leads to the master.
    if ((url ?? socket?.host ?? socket?.port ?? socket?.path) !== undefined)
      return duplicate.call(this, { socket: undefined, ...overrides });
    return follow(again(this[startOf], overrides), overrides, (all) => duplicate.call(this, all));
  },
  createPool(this: Following, poolOptions: object = {}): Pool {
    return followPool(this[startOf], { ...this.options, socket: undefined }, poolOptions);
  },
  /** node-redis' `QUIT` would wait in a hold for a connection that is about to be left. */
  async quit(this: Following): Promise<string> {
    await this.close();
    return 'OK';
  },
  async close(this: Following): Promise<void> {
    const { close, destroy } = ownOf(this);
    const { reader } = this[readsOf] ?? {};
    if (reader?.isOpen) await reader.close();
    // The plain client runs all given commands before it closes. Held commands do so on the new master.
    if (this.isReady)
      await Promise.race([this[gateOf].opened(), sleep(mostHeldMs, undefined, { ref: false })]);
    // node-redis takes no `WAIT` from then on.
    this[durableOf]?.confirm();
    const closed = close.call(this).then(() => true);
    // `close()` waits for replies, which never come if the last connection is lost.
    const lost = this[socketsOf].none().then(() => false);
    if ((await Promise.race([closed, lost])) || this.isOpen) return;
    try {
      destroy.call(this);
    } catch {
      // Version 5 rejects the waiting commands, and then says that the client is closed.
    }
  },
  /** Version 5 throws if the client is closed already. */
  destroy(this: Following): void {
    try {
      ownOf(this).destroy.call(this);
    } catch {
      this[socketsOf].destroy();
    }
  },
  ref(this: Following): void {
    ownOf(this).ref.call(this);
    this[readsOf]?.reader.ref();
    this[socketsOf].setRef(true);
  },
  unref(this: Following): void {
    ownOf(this).unref.call(this);
    this[readsOf]?.reader.unref();
    this[socketsOf].setRef(false);
  },
};

function followPool(start: Start, options: Options, poolOptions: object): Pool {
  if (start.afterWriteMs !== undefined) refuseCache(poolOptions);
  const { sockets, all } = withSockets(start, options);
  const pool = start.library.createClientPool(all as never, poolOptions as never) as Pool;
  // As with a client, an error that nobody listens to ends no process.
  pool.on('error', () => {});
  const writes = ownWrites(start);
  const gate = (client: Client): Client => {
    const { isAble } = client[gateOf] ?? mend(client, start, sockets, writes);
    sockets.isGated = isAble;
    return client;
  };
  const { _self: self, connect, execute, close, destroy } = pool;
  const endPool = async (error: unknown): Promise<never> => {
    // node-redis 5 stays open if two of its clients fail in one turn.
    await setImmediate();
    if (pool.isOpen) pool.destroy();
    throw error;
  };
  Object.assign(self, {
    connect: () => sockets.connect(pool, () => connect.call(pool).catch(endPool)),
    // Only `execute()` reveals a client of the pool. No command is written with it earlier.
    execute: (run: (client: Client) => unknown) => execute.call(pool, (client) => run(gate(client))),
    close: async () => {
      const over = new AbortController();
      const closed = close.call(pool).finally(() => over.abort());
      // The pool waits for commands that wait for a connection, and there may never be one.
      const isLost = await Promise.race([closed.then(() => false), sockets.lost(over.signal)]);
      if (isLost && pool.isOpen) pool.destroy();
    },
    destroy: () => {
      destroy.call(pool);
      sockets.destroy();
    },
  });
  return pool;
}

function withSockets(start: Start, options: Options): { sockets: Sockets; all: object } {
  const socket = { ...start.socket, ...options.socket };
  const { connectTimeout: timeoutMs = 5000 } = socket;
  const { lease, role, prefer, repeat, afterWriteMs } = start;
  if (afterWriteMs !== undefined) refuseCache(options);
  const sockets = new Sockets(lease, { role, timeoutMs, prefer }, repeat.patienceMs !== undefined);
  // node-redis' own maintenance would look up the host, and move the client by itself.
  const decided = {
    role: undefined,
    prefer: undefined,
    repeat: undefined,
    durable: undefined,
    readReplicas: undefined,
    maintNotifications: 'disabled',
    socket: sockets.options(socket),
  };
  return { sockets, all: { ...options, ...decided } };
}
