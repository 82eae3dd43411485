import type { NodeAddress } from '../address.ts';
import { ReplyCheck } from '../connection/reply-check.ts';
import type { ScanCursors } from '../connection/scan-cursors.ts';
import type { Credentials } from '../auth/credentials.ts';
import type { Durability } from './durable/state.ts';
import type { Exchange } from './exchange.ts';
import { ReplyReader } from './receiving/reply-reader.ts';
import { FlowControl } from './sending/flow-control.ts';
import { createSession } from './session/session.ts';
import { createShortPath, type ShortPath } from './short-path/state.ts';

/** How to open a connection. */
export interface Dial {
  readonly role: 'master' | 'replica';
  readonly failFast: boolean;
  readonly timeoutMs: number | undefined;
  readonly delayMs: number;
  /**
   * What becomes of the resolver's credentials. `keep`: the client may use them. `reset`: they are dropped with
   * `RESET`. `none`: the connection must never have had them.
   */
  readonly login: 'keep' | 'reset' | 'none';
  /** Whether the client's current credentials are needed: to replace its user, or to renew a refused password. */
  readonly credentials: 'replace' | 'renew' | undefined;
  readonly isSubscriber: boolean;
}

/** The server at the other end of an open connection. */
export interface Peer {
  /** As the sentinels announce it. */
  readonly address: NodeAddress | undefined;
  /** The IP address and port. */
  readonly server: string;
  readonly runId?: string | undefined;
  readonly cursors: ScanCursors;
  /** Whether the resolver has sent its password on this connection. */
  readonly isAuthenticated: boolean;
}

/** The state of `confirming.ts`. */
export interface Confirming {
  /** Whether replies to writes wait for the replicas. It keeps its last value when the connection ends. */
  isActive: boolean;
  /** The engine's `WAIT`. After an error, it is retried only in a handover. */
  wait: 'none' | 'pending' | 'failed';
  /** When that `WAIT` was sent. */
  sentAt: number;
  /** Whether it asked for every promotable replica. */
  isForAll: boolean;
  /** The replicas have the commands before this sequence number. */
  through: number;
  /** When the resolver stopped asking for confirmation; `Infinity` while it does. */
  until: number;
}

/** The state of `sending/offset-queries.ts`. */
export interface OffsetQueries {
  /** The sequence number of the last write that no query follows, or -1. */
  lastUncoveredWrite: number;
  /** Whether the last reply had no offset, for example because the server was busy. */
  hasFailed: boolean;
  /** The replication ID in the last `INFO`, and when it was read. */
  lastInfo: { readonly id: string; readonly at: number } | undefined;
}

/** One connection to one server, from the dial until the engine closes it. */
export interface Connection {
  readonly dial: Dial;
  /** `ended`: closed after the server had ended its side. `lost`: closed in any other way. */
  status: 'dialing' | 'failed' | 'open' | 'half-closed' | 'ended' | 'lost';
  /** What the resolver has said last. `moved` is final: the connection stays open only for its last replies. */
  traffic: 'flowing' | 'held' | 'moved';
  /** Whether the server has refused a command that must be resent on another connection. */
  isAbandoned: boolean;
  /** Why the last attempt of the dial failed, or why the connection was lost. */
  error: Error | undefined;
  peer: Peer | undefined;
  credentials: Credentials | undefined;
  readonly reader: ReplyReader;
  readonly shortPath: ShortPath;
  readonly flow: FlowControl;
  readonly replyCheck: ReplyCheck;
  /** Separate, because the resolver must learn of each write that passes, and of no read. */
  readonly readCheck: ReplyCheck;
  /** When the last late batch with a read was sent. */
  lateReadAt: number;
  lastReadAt: number;
  /** While the queue waits for a reply (`sending/silence.ts`): `lastReadAt` when that began. */
  silentSince: number | undefined;
  closedAt: number | undefined;
  /** Like `lastReadAt`, but messages do not count while a command is blocked, because they can arrive indefinitely. */
  progressAt: number;
  readonly offsetQueries: OffsetQueries;
  /** The last error that was reported to the resolver. */
  lastSuspicion: Exchange | undefined;
  readonly confirming: Confirming;
  /** The last durable write that was sent. */
  lastDurable: Exchange['durable'];
  durability: Durability;
  /** The engine's own commands that the server has refused for good, and that are not sent again. */
  readonly denied: Set<'info' | 'publish' | 'role' | 'spublish' | 'wait' | 'xrevrange'>;
  /** The names for which `COMMAND INFO` was sent. */
  readonly lookedUpCommands: Set<string>;
  /** The digests of the scripts that were sent. */
  readonly loadedScripts: Set<string>;
  hasFlushedScripts: boolean;
  hasWritten: boolean;
  /** Whether the engine has advanced this connection's offset past the writes of earlier connections. */
  waitCoversEarlierWrites: boolean;
  /** Whether the server has replied `NOAUTH` while the session was restored. */
  requiresAuth: boolean;
  /** Whether a write is being resent after `NOREPLICAS`. */
  hasLackedReplicas: boolean;
}

const blank = createSession({ sharesCredentials: true, isStrict: false });

export function createConnection(dial: Dial): Connection {
  return {
    dial,
    status: 'dialing',
    traffic: 'flowing',
    isAbandoned: false,
    error: undefined,
    peer: undefined,
    credentials: undefined,
    reader: new ReplyReader(blank),
    shortPath: createShortPath(),
    flow: new FlowControl(),
    replyCheck: new ReplyCheck(),
    readCheck: new ReplyCheck(),
    lateReadAt: -Infinity,
    lastReadAt: -Infinity,
    silentSince: undefined,
    closedAt: undefined,
    progressAt: -Infinity,
    offsetQueries: { lastUncoveredWrite: -1, hasFailed: false, lastInfo: undefined },
    lastSuspicion: undefined,
    confirming: { isActive: false, wait: 'none', sentAt: 0, isForAll: true, through: 0, until: Infinity },
    lastDurable: undefined,
    durability: { kind: 'unknown' },
    denied: new Set(),
    lookedUpCommands: new Set(),
    loadedScripts: new Set(),
    hasFlushedScripts: false,
    hasWritten: false,
    waitCoversEarlierWrites: false,
    requiresAuth: false,
    hasLackedReplicas: false,
  };
}

export function isDialing({ status }: Connection): boolean {
  return status === 'dialing';
}

export function isClosed({ status }: Connection): boolean {
  return status === 'ended' || status === 'lost';
}

/** Whether the connection must be replaced. */
export function hasEnded(connection: Connection): boolean {
  return connection.traffic === 'moved' || isClosed(connection);
}

export function isIdle({ reader }: Connection): boolean {
  return reader.inFlight.length === 0;
}

/** Whether the client has received everything that it can expect from the connection. */
export function isDrained(connection: Connection | undefined): boolean {
  return !connection || (isIdle(connection) && connection.reader.messages.length === 0);
}

/** The size of the messages that were read, but not passed on. */
export function heldBackBytes(connection: Connection | undefined): number {
  return connection?.reader.messages.bytes ?? 0;
}

/** Whether the oldest command in flight is a blocking command of the client that has no reply yet. */
export function isBlocked({ reader }: Connection): boolean {
  const next = reader.inFlight.peek();
  // A transaction only queues the command.
  if (!next || reader.confirmed.transaction) return false;
  return next.sent.command.isBlocking && !next.onReply && !next.reply;
}

export function receive(connection: Connection, bytes: Buffer, now: number, unreadMs: () => number): void {
  const { reader, flow } = connection;
  const first = reader.inFlight.peek();
  reader.read(bytes, now);
  connection.lastReadAt = now;
  if (first?.reply ?? first?.onReply) connection.progressAt = now;
  flow.received(
    reader.answered,
    now,
    first?.sent.command.isBlocking ? undefined : first?.batch.sentAt,
    unreadMs,
  );
}
