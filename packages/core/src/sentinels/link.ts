import { after, afterIo, now } from '../clock.ts';
import { SwitchmasterError, toSentence } from '../errors.ts';
import { masterQueries, sentinelPingQuery } from '../topology/replies/queries.ts';
import { parseReport, type Report } from '../topology/replies/sentinel-messages.ts';
import { backoff, type Backoff } from '../wire/backoff.ts';
import { isAuthError, type Command } from '../wire/command.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { describeEndpoint, type Endpoint } from '../wire/dial.ts';
import type { ReplyError, Reply } from '../wire/resp/reply.ts';
import { SlowConnections, type RetriedEndpoint } from '../wire/slow/slow-connections.ts';
import { SentinelSession } from './session.ts';

export interface LinkOptions {
  readonly pingIntervalMs: number;
  readonly backoff: { readonly initialMs: number; readonly maxMs: number };
}

/** Receives the events of a {@link Link}. */
export interface LinkListener {
  connected(id: string | undefined): void;
  /** The link reconnects automatically. `lastSeenAt` is when the last byte was received. */
  lost(error: Error, lastSeenAt: number): void;
  message(channel: string, payload: string): void;
}

/**
 * - `connecting`: connecting, authenticating and subscribing.
 * - `connected`: ready for queries.
 * - `waiting`: disconnected, until the backoff delay ends.
 * - `closed`: final.
 */
type State =
  | { readonly kind: 'connecting' }
  | { readonly kind: 'connected'; readonly session: SentinelSession; readonly stopPinging: () => void }
  | { readonly kind: 'waiting'; readonly cancel: () => void }
  | { readonly kind: 'closed' };

/** The connection to one sentinel. It subscribes to events, runs queries, and reconnects until it is closed. */
export class Link {
  readonly endpoint: RetriedEndpoint;
  readonly #options: LinkOptions;
  readonly #listener: LinkListener;
  #state: State = { kind: 'connecting' };
  #backoff: Backoff;
  #lastSeenAt: number = now();
  #connectedAt = 0;
  readonly #closing = new AbortController();

  constructor(endpoint: Endpoint, options: LinkOptions, listener: LinkListener) {
    this.endpoint = { ...endpoint, slowConnections: new SlowConnections(this.#closing.signal) };
    this.#options = options;
    this.#listener = listener;
    this.#backoff = backoff(options.backoff);
    void this.#connect();
  }

  /** Whether events are received. If not, the sentinel has to be polled. */
  get isSubscribed(): boolean {
    return this.#state.kind === 'connected' && this.#state.session.isSubscribed;
  }

  /** Queries the state of one master name. An invalid reply is thrown, but does not close the connection. */
  async report(name: string): Promise<Report> {
    if (this.#state.kind !== 'connected') throw this.#notConnected();
    const { session } = this.#state;
    await session.retrySubscribe();
    const connection = session.commands;
    const queries = masterQueries(name);
    const replies = await this.endpoint.fallbacks.run(connection, queries);
    try {
      return parseReport(replies);
    } catch (error) {
      const deniedQuery = isAuthError(error) && queries[replies.indexOf(error)];
      if (deniedQuery) throw connection.login.rejectionError(error, deniedQuery.variants[0]);
      const message = toSentence(
        `${describeEndpoint(this.endpoint)} sent an invalid reply for master '${name}': ${connection.redact(error as Error)}`,
      );
      throw new SwitchmasterError('PROTOCOL_ERROR', message);
    }
  }

  /** Sends commands without fallbacks. An ACL error is thrown with the name of the missing permission. */
  async request(commands: readonly Command[]): Promise<Reply[]> {
    if (this.#state.kind !== 'connected') throw this.#notConnected();
    const connection = this.#state.session.commands;
    const replies = await connection.requestAll(commands);
    const at = replies.findIndex(isAuthError);
    if (at >= 0) throw connection.login.rejectionError(replies[at] as ReplyError, commands[at] ?? []);
    return replies;
  }

  /** Closes the current connection and reconnects. */
  drop(error: Error): void {
    if (this.#state.kind === 'connected') this.#state.session.commands.destroy(error);
  }

  close(): void {
    this.#setState({ kind: 'closed' });
    this.#closing.abort();
  }

  #notConnected(): SwitchmasterError {
    return new SwitchmasterError(
      'SENTINELS_UNREACHABLE',
      toSentence(`${describeEndpoint(this.endpoint)} is not connected`),
    );
  }

  async #connect(): Promise<void> {
    this.#setState({ kind: 'connecting' });
    try {
      const session = await SentinelSession.open(this.endpoint, this.#closing.signal, (channel, payload) =>
        this.#listener.message(channel, payload),
      );
      if (this.#state.kind === 'closed') return session.close();
      this.#connectedAt = now();
      this.#setState({ kind: 'connected', session, stopPinging: this.#startPinging(session) });
      this.#listener.connected(session.id);
      for (const connection of session.connections)
        connection.onClose((error) => this.#onDisconnect(session, error));
    } catch (error) {
      this.#retry(error as Error);
    }
  }

  #onDisconnect(session: SentinelSession, error: Error): void {
    if (this.#state.kind !== 'connected' || this.#state.session !== session) return;
    this.#lastSeenAt = Math.min(...session.connections.map(({ lastByteAt }) => lastByteAt));
    // Reset the backoff only after a stable connection, so that a flapping sentinel is not dialed in a tight loop.
    if (now() - this.#connectedAt >= this.#options.backoff.maxMs)
      this.#backoff = backoff(this.#options.backoff);
    this.#retry(error);
  }

  #retry(error: Error): void {
    if (this.#state.kind === 'closed') return;
    const cancel = after(this.#backoff.delayMs, () => void this.#connect());
    this.#backoff = this.#backoff.next();
    this.#setState({ kind: 'waiting', cancel });
    this.#listener.lost(error, this.#lastSeenAt);
  }

  /** A frozen sentinel keeps its sockets open, so only a `PING` timeout reveals it. */
  #startPinging({ connections }: SentinelSession): () => void {
    const stops = connections.map((connection) => this.#pingWhenIdle(connection));
    return () => stops.forEach((stop) => stop());
  }

  /**
   * Sends `PING` after `pingIntervalMs` without data. At most one is in flight, so that pings do not pile up after an
   * event-loop stall.
   */
  #pingWhenIdle(connection: RespConnection): () => void {
    const { pingIntervalMs } = this.#options;
    let cancel = (): void => {};
    let isPingPending = false;
    const ping = async (): Promise<void> => {
      isPingPending = true;
      await this.endpoint.fallbacks.run(connection, [sentinelPingQuery]).catch(() => {});
      isPingPending = false;
    };
    const check = (): void => {
      const leftMs = connection.lastByteAt + pingIntervalMs - now();
      if (leftMs <= 0 && !isPingPending) void ping();
      cancel = afterIo(leftMs > 0 ? Math.ceil(leftMs) : pingIntervalMs, check);
    };
    check();
    return () => cancel();
  }

  #setState(state: State): void {
    const before = this.#state;
    if (before.kind === 'closed') return;
    this.#state = state;
    if (before.kind === 'waiting') before.cancel();
    if (before.kind === 'connected') {
      before.stopPinging();
      before.session.close();
    }
  }
}
