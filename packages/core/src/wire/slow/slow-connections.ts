import { addressKey, type NodeAddress } from '../../address.ts';
import { after, now } from '../../clock.ts';
import type { Endpoint } from '../dial.ts';
import { RespSocket } from '../resp-socket.ts';
import { compareAttempts, factsOf, type Attempt } from './attempt.ts';
import { continuing, isAbandoned, keeping, outlastsTimeout } from './decisions.ts';
import { Handshake } from './handshake.ts';
import { logContinue, logGiveUp, logKeep, type CloseReason } from './log.ts';
import { ProbeResponses } from './probe-responses.ts';
import { ServerDelays } from './server-delays.ts';
import { maxWaitMs } from './slowness.ts';

/*
 * A server pays for a TLS handshake even if the client has left. If each timeout caused a new handshake, many clients would
 * keep it overloaded. So every timeout is reported to the caller, but the socket can stay open, and the next attempt
 * continues on it. That attempt logs in and queries the server as on a new socket.
 *
 * The fault may be in the connection's own path instead, so these rules apply. `decisions.ts` has them as functions.
 *
 * 1. A handshake is kept, and so is a socket that waits for its first reply. Any other socket is kept only while the server
 *    is known to be slow (`slowness.ts`).
 * 2. A handshake is kept for at most 30 s after its first timeout. Its socket gets its own 30 s, which a reply that arrives
 *    in time resets. Late ones do not count.
 * 3. A monitor's socket is closed only by an attempt that checks for a dead connection, because that check also closes the
 *    clients' sockets. So it gets one more attempt where another socket would be closed.
 * 4. Each retry of a handshake probes the address (`probe.ts`), until a probe gets a response. The handshake is replaced at
 *    once if an earlier probe had none, or if the response may come from another sentinel or has come from another machine.
 *    Any other response may come from a router.
 * 5. After such a replacement, or any response from what may be a load balancer, a handshake is replaced after eight timeouts.
 *    Each further one waits about twice as long, until one completes. So the handshakes become rarer, and a queue drains.
 * 6. A connection that no attempt can continue on is closed.
 *
 * Where the address may be a load balancer, a new connection can reach a healthy server. So there:
 *
 * 7. A first reply gets extra time only after a recent delay or a long silence. This applies to every sentinel too.
 * 8. A socket that is 30 s old gets no extra time.
 * 9. A connection serves only the retries of the client that has opened it, because the address may have moved before
 *    another one started. A pending handshake can serve another client too, until a probe gets a response.
 */

/** The endpoint of a caller that retries by itself. */
export interface RetriedEndpoint extends Endpoint {
  /** Applies only to TLS. */
  readonly slowConnections?: SlowConnections | undefined;
  /** Whether the caller checks for a dead connection in each attempt whose timeout closes the socket. */
  readonly checksLastAttempt?: boolean;
  /** See `ConnectOptions.retrying`. */
  readonly retrying?: AbortSignal | undefined;
}

interface Entry {
  readonly key: string;
  readonly attempt: Attempt;
  readonly connection: Handshake | RespSocket;
  readonly remove: () => void;
}

/** Keeps the TLS connections of one owner, such as a monitor, open between its attempts while a server is slow. */
export class SlowConnections {
  readonly #entries = new Set<Entry>();
  /** The handshakes that an attempt is waiting for. */
  readonly #awaited = new Map<Handshake, Endpoint>();
  readonly #delays = new ServerDelays();
  readonly #responses = new ProbeResponses();
  readonly #closing: AbortSignal;
  readonly #limitMs: number;

  constructor(closing: AbortSignal, limitMs: number = maxWaitMs) {
    this.#closing = closing;
    this.#limitMs = limitMs;
    closing.addEventListener('abort', () => [...this.#entries].forEach(destroy));
  }

  /** Continues on the socket of an earlier attempt, or else opens one. */
  async open(attempt: Attempt): Promise<RespSocket> {
    for (;;) {
      const connection = this.#take(attempt) ?? this.#startHandshake(attempt.endpoint);
      const socket = connection instanceof RespSocket ? connection : await this.#await(connection, attempt);
      if (socket) return socket;
      logGiveUp(connection, attempt.endpoint, 'probe');
      connection.destroy();
    }
  }

  /** Whether to keep this socket if a command that is sent now times out. */
  waitsForReply(socket: RespSocket, endpoint: Endpoint): boolean {
    return outlastsTimeout(this.#delays.replyTimes(socket, endpoint), this.#limitMs);
  }

  /** Call this before a command is sent. */
  recordCommand(socket: RespSocket, endpoint: Endpoint): void {
    this.#delays.recordCommand(socket, endpoint);
  }

  wasSlow(endpoint: Endpoint): boolean {
    return now() - this.#delays.lastSlowAt(endpoint) < this.#limitMs;
  }

  /** Keeps a connection for the next attempt, or closes it. */
  keep(connection: Handshake | RespSocket, attempt: Attempt): void {
    if (connection.isClosed || this.#closing.aborted) return connection.destroy();
    connection.keptSince ??= now();
    const keptMs = now() - connection.keptSince;
    const decision = keeping({ ...factsOf(connection, attempt), keptMs }, this.#limitMs);
    if (decision.action === 'close') {
      logGiveUp(connection, attempt.endpoint, decision.reason);
      return connection.destroy();
    }
    if (decision.isNextAttemptLast) connection.keptSince = -Infinity;
    this.#add(connection, attempt, decision.forMs);
  }

  /** Closes the connections to an address that are kept, and the handshakes with it that have timed out. */
  discard(address: NodeAddress): void {
    const key = addressKey(address);
    for (const entry of this.#entries) if (entry.key === key) giveUp(entry, 'discarded');
    for (const [handshake, endpoint] of this.#awaited) {
      if (addressKey(endpoint.address) !== key || !handshake.hasTimedOut) continue;
      logGiveUp(handshake, endpoint, 'discarded');
      handshake.destroy();
    }
  }

  #add(connection: Handshake | RespSocket, attempt: Attempt, forMs: number): void {
    const { endpoint, signal } = attempt;
    const onAbort = (): void => destroyIfAbandoned(entry);
    const cancelTimer = after(forMs, () => giveUp(entry, 'limit'));
    const remove = (): void => {
      cancelTimer();
      for (const one of [signal, endpoint.retrying]) one?.removeEventListener('abort', onAbort);
      this.#entries.delete(entry);
    };
    const entry: Entry = { key: addressKey(endpoint.address), attempt, connection, remove };
    for (const one of [signal, endpoint.retrying]) one?.addEventListener('abort', onAbort);
    this.#entries.add(entry);
    logKeep(connection, endpoint, forMs);
  }

  #take(attempt: Attempt): Handshake | RespSocket | undefined {
    const key = addressKey(attempt.endpoint.address);
    for (const entry of this.#entries) {
      const { connection, attempt: earlier } = entry;
      if (connection.isClosed) destroy(entry);
      const isSameServer = entry.key === key && earlier.endpoint.hostName === attempt.endpoint.hostName;
      if (connection.isClosed || !isSameServer) continue;
      const action = continuing({ ...factsOf(connection, earlier), ...compareAttempts(earlier, attempt) });
      if (action === 'close') giveUp(entry, 'user');
      if (action === 'close' || action === 'skip') continue;
      if (action === 'probe' && connection instanceof Handshake) connection.mayBeOutdated = true;
      entry.remove();
      logContinue(connection, attempt.endpoint);
      return connection;
    }
    return undefined;
  }

  #startHandshake(endpoint: Endpoint): Handshake {
    const handshake = new Handshake(endpoint, (socket) => {
      this.#delays.recordWait(endpoint, handshake.startedAt);
      this.#responses.recordCompletedHandshake(endpoint);
      socket.onReply = (sentAt) => this.#delays.recordReply(endpoint, sentAt);
      // Until its first reply, a dropped connection looks like a slow one. So that reply must not wait for the next attempt.
      if (!this.#awaited.has(handshake)) socket.ping();
      for (const entry of this.#entries) if (entry.connection === handshake) destroyIfAbandoned(entry);
    });
    handshake.response = this.#responses.get(endpoint);
    return handshake;
  }

  async #await(handshake: Handshake, attempt: Attempt): Promise<RespSocket | undefined> {
    const { endpoint, signal } = attempt;
    this.#awaited.set(handshake, endpoint);
    try {
      return await handshake.wait(endpoint, signal);
    } catch (error) {
      this.keep(handshake, attempt);
      throw error;
    } finally {
      this.#awaited.delete(handshake);
      if (handshake.response && !handshake.isDone)
        this.#responses.recordFailedAttempt(endpoint, handshake.response);
    }
  }
}

function destroyIfAbandoned(entry: Entry): void {
  if (isAbandoned(factsOf(entry.connection, entry.attempt))) giveUp(entry, 'abandoned');
}

function giveUp(entry: Entry, reason: CloseReason): void {
  logGiveUp(entry.connection, entry.attempt.endpoint, reason);
  destroy(entry);
}

function destroy({ connection, remove }: Entry): void {
  remove();
  connection.destroy();
}
