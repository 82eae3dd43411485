import { addressKey, type NodeAddress } from '../../address.ts';
import type { StaticCredentials } from '../../auth/credentials.ts';
import { after, now } from '../../clock.ts';
import { hasStoppedWaiting } from '../../waiters.ts';
import type { Endpoint } from '../dial.ts';
import { RespSocket } from '../resp-socket.ts';
import { Handshake } from './handshake.ts';
import { SlowBackends } from './slow-backends.ts';
import { maxWaitMs, recordDelay, replyWaitMs, type Slowness } from './slowness.ts';

/*
 * A server handles one TLS handshake at a time, and pays for it even if the client has left. If each timeout caused a new
 * handshake, many clients would keep it overloaded. So every timeout is reported to the caller, but the socket stays open,
 * and the caller's next attempt continues on it. That attempt logs in and queries the server as on a new socket.
 */

/** The endpoint of a caller that retries by itself. */
export interface RetriedEndpoint extends Endpoint {
  /** Applies only to TLS. */
  readonly slowConnections?: SlowConnections | undefined;
  /** Whether the caller checks for a dead connection in each attempt whose timeout closes the socket. */
  readonly checksLastAttempt?: boolean;
}

/** One attempt to use a server. */
export interface ConnectionRequest {
  readonly endpoint: RetriedEndpoint;
  /** A socket that may have logged in must not serve an attempt without a password. */
  readonly hasPassword: boolean;
  /** Nor may it serve another user, because it stays logged in if the server does not need that user's password. */
  readonly username: string | undefined;
  readonly signal: AbortSignal;
}

export function requestOf(
  endpoint: RetriedEndpoint,
  { username, password }: StaticCredentials,
  signal: AbortSignal,
): ConnectionRequest {
  return { endpoint, hasPassword: password !== undefined, username, signal };
}

interface Entry {
  readonly key: string;
  readonly request: ConnectionRequest;
  readonly connection: Handshake | RespSocket;
  readonly remove: () => void;
}

/** Keeps the TLS connections of one owner, such as a monitor, open between its attempts while a server is slow. */
export class SlowConnections {
  readonly #entries = new Set<Entry>();
  /** The handshakes that an attempt is waiting for, with their address keys. */
  readonly #awaited = new Map<Handshake, string>();
  /** By address key. */
  readonly #slowness = new Map<string, Slowness>();
  /** When the first command was sent that no reply has followed on any new connection, by address key. */
  readonly #silentSince = new Map<string, number>();
  readonly #slowBackends = new SlowBackends();
  readonly #closing: AbortSignal;
  readonly #maxWaitMs: number;

  constructor(closing: AbortSignal, limitMs: number = maxWaitMs) {
    this.#closing = closing;
    this.#maxWaitMs = limitMs;
    closing.addEventListener('abort', () => [...this.#entries].forEach(destroy));
  }

  /** Continues on the socket of an earlier attempt, or else opens one. */
  async open(request: ConnectionRequest): Promise<RespSocket> {
    for (;;) {
      const connection = this.#take(request) ?? this.#startHandshake(request.endpoint);
      const socket = connection instanceof RespSocket ? connection : await this.#await(connection, request);
      if (socket) return socket;
      connection.destroy();
    }
  }

  /** Whether to keep this socket if a command that is sent now times out. */
  waitsForReply(socket: RespSocket, endpoint: Endpoint): boolean {
    const at = now();
    const key = addressKey(endpoint.address);
    const sentAt = socket.awaitsReplySince ?? at;
    const isFirst = !socket.hasReceivedData;
    const mayBeBalanced = isFirst && endpoint.mayBeBalanced?.() === true;
    if (mayBeBalanced && !this.#silentSince.has(key)) this.#silentSince.set(key, sentAt);
    const silentMs = sentAt - (this.#silentSince.get(key) ?? sentAt);
    const reply = { sentAt, isFirst, mayBeBalanced, silentMs, timeoutMs: endpoint.commandTimeoutMs };
    const waitMs = replyWaitMs(this.#slowness.get(key), reply);
    if (at - sentAt >= Math.min(waitMs, this.#maxWaitMs)) return false;
    if (at - (socket.keptSince ?? at) >= this.#maxWaitMs) return false;
    // On a slow link, a probe cannot finish in time. Replies that are always late would then hide a healthy server forever.
    return at - socket.openedAt < this.#maxWaitMs || !endpoint.mayBeBalanced?.();
  }

  /** For a request whose timeout would keep the socket. Call the result when the request has ended. */
  watchReply(endpoint: Endpoint): (() => void) | undefined {
    return endpoint.mayBeBalanced?.() ? this.#slowBackends.watchReply(endpoint) : undefined;
  }

  wasSlow({ address }: Endpoint): boolean {
    return now() - (this.#slowness.get(addressKey(address))?.endedAt ?? -Infinity) < this.#maxWaitMs;
  }

  /** Keeps a connection until the next attempt takes it, its request is cancelled, or the limit has passed. */
  keep(connection: Handshake | RespSocket, request: ConnectionRequest): void {
    const { endpoint, signal } = request;
    connection.keptSince ??= now();
    const leftMs = connection.keptSince + this.#maxWaitMs - now();
    const isOver = leftMs <= 0 || this.#slowBackends.has(endpoint);
    const needsCheck = awaitsCheck(connection, request);
    // That makes the next attempt the last one.
    if (isOver && needsCheck) connection.keptSince = -Infinity;
    if (
      connection.isClosed ||
      (isOver && !needsCheck) ||
      isAbandoned(connection, request) ||
      this.#closing.aborted
    )
      return connection.destroy();
    const onAbort = (): void => void (isAbandoned(connection, request) && destroy(entry));
    const cancelTimer = after(needsCheck ? this.#maxWaitMs : leftMs, () => destroy(entry));
    const remove = (): void => {
      cancelTimer();
      signal.removeEventListener('abort', onAbort);
      this.#entries.delete(entry);
    };
    const entry: Entry = { key: addressKey(endpoint.address), request, connection, remove };
    signal.addEventListener('abort', onAbort);
    this.#entries.add(entry);
  }

  /** Closes the connections to an address that are kept, and the handshakes with it that have timed out. */
  discard(address: NodeAddress): void {
    const key = addressKey(address);
    for (const entry of this.#entries) if (entry.key === key) destroy(entry);
    for (const [handshake, to] of this.#awaited) if (to === key && handshake.hasTimedOut) handshake.destroy();
  }

  #take(request: ConnectionRequest): Handshake | RespSocket | undefined {
    const key = addressKey(request.endpoint.address);
    for (const entry of this.#entries) {
      if (entry.connection.isClosed) destroy(entry);
      else if (entry.key === key && mayContinue(entry, request)) {
        entry.remove();
        return entry.connection;
      } else if (entry.key === key && hasFormerUser(entry, request)) destroy(entry);
    }
    return undefined;
  }

  #startHandshake(endpoint: Endpoint): Handshake {
    const handshake = new Handshake(endpoint, (socket) => {
      this.#recordWait(endpoint, handshake.startedAt);
      socket.onReply = (sentAt) => {
        this.#silentSince.delete(addressKey(endpoint.address));
        this.#recordWait(endpoint, sentAt);
      };
      // Until its first reply, a dropped connection looks like a slow one. So that reply must not wait for the next attempt.
      if (!this.#awaited.has(handshake)) socket.ping();
      for (const entry of this.#entries)
        if (entry.connection === handshake && isAbandoned(handshake, entry.request)) destroy(entry);
    });
    return handshake;
  }

  async #await(handshake: Handshake, request: ConnectionRequest): Promise<RespSocket | undefined> {
    const { endpoint, signal } = request;
    this.#awaited.set(handshake, addressKey(endpoint.address));
    try {
      const socket = await handshake.wait(endpoint, signal, () =>
        this.#slowBackends.countsFirstResponse(endpoint),
      );
      if (!socket && endpoint.mayBeBalanced?.()) this.#slowBackends.add(endpoint);
      return socket;
    } catch (error) {
      this.keep(handshake, request);
      throw error;
    } finally {
      this.#awaited.delete(handshake);
    }
  }

  /** A wait is slow from half of the command timeout on, because a monitor then checks for a dead connection. */
  #recordWait({ address, connectTimeoutMs, commandTimeoutMs }: Endpoint, startedAt: number): void {
    const endedAt = now();
    const key = addressKey(address);
    const last = this.#slowness.get(key);
    if (endedAt - startedAt >= Math.min(connectTimeoutMs, commandTimeoutMs / 2))
      this.#slowness.set(key, recordDelay(last, startedAt, endedAt));
    else if (last) this.#slowness.set(key, { ...last, hasRecovered: true });
  }
}

/**
 * Behind a load balancer, the socket of a caller that has given up may lead to a former master by now. A probe can rule
 * that out only while the handshake is pending.
 */
function mayContinue({ request: earlier, connection }: Entry, request: ConnectionRequest): boolean {
  if (awaitsCheck(connection, earlier) && earlier.signal === request.signal) return true;
  if (earlier.hasPassword !== request.hasPassword) return false;
  if (hasFormerUser({ request: earlier, connection }, request)) return false;
  if (earlier.signal === request.signal || !request.endpoint.mayBeBalanced?.()) return true;
  return earlier.signal.aborted && connection instanceof Handshake && !connection.isDone;
}

/** Whether the socket may have logged in as a user that the credentials provider no longer returns. */
function hasFormerUser(
  { request: earlier, connection }: Pick<Entry, 'request' | 'connection'>,
  request: ConnectionRequest,
): boolean {
  return (
    connection instanceof RespSocket &&
    earlier.hasPassword === request.hasPassword &&
    earlier.username !== request.username
  );
}

/** Whether the caller has cancelled, or has given up a connection that {@link mayContinue} gives to nobody else. */
function isAbandoned(connection: Handshake | RespSocket, { endpoint, signal }: ConnectionRequest): boolean {
  if (!signal.aborted) return false;
  const isReady = connection instanceof RespSocket || connection.isDone;
  return !hasStoppedWaiting(signal) || (isReady && endpoint.mayBeBalanced?.() === true);
}

/** Only the check for a dead connection closes the clients' sockets, so a monitor's socket must not be closed without it. */
function awaitsCheck(connection: Handshake | RespSocket, { endpoint, signal }: ConnectionRequest): boolean {
  if (!endpoint.checksLastAttempt || signal.aborted || connection instanceof Handshake) return false;
  return connection.hasReceivedData || !endpoint.mayBeBalanced?.();
}

function destroy({ connection, remove }: Entry): void {
  remove();
  connection.destroy();
}
