import {
  SwitchmasterError,
  type Deployment,
  type DurableOptions,
  type ReadReplicasOptions,
  type Resolver,
} from '@switchmaster/core';
import {
  parseDurable,
  parseReadReplicas,
  parseRole,
  ResolverLease,
  type Durability,
  type FollowingConnectionOptions,
} from '@switchmaster/core/adapter';
import type { Library } from './library.ts';
import type { RepeatOptions } from './repeat.ts';
import type { SocketOptions } from './sockets.ts';

/** Options that the resolver decides. */
type Decided = 'url' | 'socket' | `maint${string}`;

/** What every client can do that writes to the master. */
export interface SwitchmasterClientOptions {
  /** Acknowledges only writes that replicas have, so that a crash of the master does not take them back; the others are rejected. */
  readonly durable?: DurableOptions | undefined;
  /** Reads from a replica by itself, and for a while after its own writes from the master. Default: always from the master. */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
}

/** The client's own options, without those that say where to connect. */
export type FollowingOptions<Own> = Omit<Own, Extract<keyof Own, Decided>> &
  SwitchmasterClientOptions & {
    readonly socket?: SocketOptions | undefined;
    /** `replica` reads from a healthy replica, and from the master while there is none. Default: `master`. */
    readonly role?: 'master' | 'replica' | undefined;
    /**
     * Gives a command again that was unanswered when the connection was lost: it is run at least once, and `INCR` may count
     * twice. Default: `false`, at most once.
     */
    readonly repeat?: boolean | undefined;
  };

/** What is used of the options of a client. */
export interface Options extends SwitchmasterClientOptions {
  readonly role?: 'master' | 'replica' | undefined;
  readonly prefer?: FollowingConnectionOptions['prefer'];
  readonly repeat?: boolean | RepeatOptions | undefined;
  readonly clientSideCache?: unknown;
  readonly emitInvalidate?: boolean | undefined;
  readonly disableOfflineQueue?: boolean | undefined;
  readonly socket?: (SocketOptions & Partial<Record<'host' | 'port' | 'path' | 'tls', unknown>>) | undefined;
  readonly url?: string | undefined;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  readonly database?: number | undefined;
}

/** What a client shares with its duplicates and pools. */
export interface Start {
  readonly library: Library;
  readonly lease: ResolverLease;
  readonly role: 'master' | 'replica';
  readonly prefer: FollowingConnectionOptions['prefer'];
  readonly repeat: RepeatOptions;
  readonly durability: Durability | undefined;
  /** For how long a client reads from the master after a write; `undefined`: always. */
  readonly afterWriteMs: number | undefined;
  readonly socket: SocketOptions | undefined;
}

/**
 * A resolver that nobody uses is kept for this long, for a client that is about to try again. Later, the client gets a
 * new one.
 */
const graceMs = 1000;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function begin(
  library: Library,
  source: Resolver | Deployment | ResolverLease,
  options: Options,
): Start {
  const { socket, url, username, password, prefer, durable, readReplicas } = options;
  const role = parseRole(options.role);
  const { tls, host, port, path } = { ...socket };
  if ((url ?? tls ?? host ?? port ?? path) !== undefined) {
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'the resolver knows where and how to connect: leave out `url` and `socket.host`, `port`, `path` and `tls`; ' +
        'TLS is the option `node: { tls }` of the resolver',
    );
  }
  const durability = durable && (parseDurable(durable, role) as Durability);
  const afterWriteMs = readReplicas ? parseReadReplicas(readReplicas, role) : undefined;
  const lease =
    source instanceof ResolverLease
      ? source
      : new ResolverLease(source, { graceMs, node: { username, password } });
  const repeat = repeatOptions(options.repeat);
  return { library, lease, role, prefer, repeat, durability, afterWriteMs, socket };
}

/** Only the master would tell the client of changes, and only of keys that were read there. */
export function refuseCache({ clientSideCache, emitInvalidate }: Options): void {
  if (!clientSideCache && !emitInvalidate) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    'what is read from a replica cannot be cached: leave out `readReplicas`, or `clientSideCache` and `emitInvalidate`',
  );
}

/** The start of a duplicate. */
export function again(start: Start, { role = start.role, repeat, prefer = start.prefer }: Options): Start {
  const of = parseRole(role) === 'replica' ? { ...ofReplicas(start), prefer } : { ...start, role };
  return repeat === undefined ? of : { ...of, repeat: repeatOptions(repeat) };
}

/** The start of the client that answers the reads of another one. What it reads may be answered twice. */
export function readingFor(start: Start): Start {
  return { ...ofReplicas(start), repeat: { ...start.repeat, which: 'all' } };
}

function ofReplicas(start: Start): Start {
  return { ...start, role: 'replica', durability: undefined, afterWriteMs: undefined };
}

function repeatOptions(repeat: Options['repeat'] = false): RepeatOptions {
  return typeof repeat === 'object' ? repeat : { which: repeat ? 'all' : 'blocking' };
}

/** The database of the resolver's URL, unless the client has one of its own. */
export function inDatabase({ lease }: Start, options: Options): Options {
  const { database = lease.database } = options;
  return database === undefined ? options : { ...options, database };
}
