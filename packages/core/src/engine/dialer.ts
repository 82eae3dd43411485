import { keepProcessAlive, sleep } from '../clock.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { Resolver } from '../resolver/types.ts';
import type { EngineOptions } from './options.ts';
import { replaySession } from './recovery/replay.ts';
import type { Session } from './session/session.ts';
import { Upstream, type UpstreamOwner } from './upstream.ts';

export interface DialerOwner extends UpstreamOwner {
  /** Called when a connection attempt fails. If `isFinal` is true, there will be no retry. */
  readonly onDialError: (error: Error, isFinal: boolean) => void;
}

const retryMs = 100;

/** Opens the connections of one stream, one at a time, and restores the session on each. */
export class Dialer {
  readonly #resolver: Resolver;
  readonly #session: Session;
  readonly #options: EngineOptions;
  readonly #owner: DialerOwner;
  /** The connection that is being set up. */
  #pending: Upstream | undefined;
  #retry: AbortController | undefined;
  #hasConnected = false;
  #hasGivenUp = false;
  #isClosed = false;

  constructor(resolver: Resolver, session: Session, options: EngineOptions, owner: DialerOwner) {
    this.#resolver = resolver;
    this.#session = session;
    this.#options = options;
    this.#owner = owner;
  }

  /**
   * Resolves to an open connection, or to `undefined` after an error that is not retried. If `mayFail` is false, the
   * `failFast` option is ignored and the attempt waits for a master.
   */
  async dial(mayFail: boolean): Promise<Upstream | undefined> {
    const { scheduleDial = (dial) => dial() } = this.#options;
    while (!this.#isClosed) {
      try {
        await scheduleDial(() => this.#open(mayFail), !this.#session.subscriptions.isEmpty);
        return this.#pending;
      } catch (error) {
        await this.#fail(error as Error);
      }
    }
    return undefined;
  }

  /** Replays the session on the dialed connection. If that connection closes during the replay, dials again. */
  async restore(dialed: Upstream | undefined): Promise<Upstream | undefined> {
    for (let upstream = dialed; upstream; upstream = await this.dial(true)) {
      try {
        await replaySession(upstream, this.#session, this.#options.credentials);
        if (this.#isClosed) return undefined;
        this.#pending = undefined;
        this.#hasConnected = true;
        return upstream;
      } catch (error) {
        // If the server rejected the replay, close the stream. The client library then reconnects with its own
        // handshake.
        if (upstream.hasEnded) await this.delay();
        else this.#report(error as Error, true);
      }
    }
    return undefined;
  }

  /**
   * Aborts the current attempt, which then fails with the reason why no server is available. Returns `false` if no
   * attempt was in progress.
   */
  giveUp(): boolean {
    if (!this.#pending || this.#pending.socket) return false;
    this.#hasGivenUp = true;
    this.#pending.giveUp();
    return true;
  }

  /** Drops the current attempt, and waits before the next one. */
  async delay(delayMs: number = retryMs): Promise<void> {
    this.#pending?.close();
    this.#pending = undefined;
    if (this.#isClosed) return;
    const release = keepProcessAlive();
    await sleep(delayMs, (this.#retry ??= new AbortController()).signal);
    release();
  }

  close(): void {
    this.#isClosed = true;
    this.#retry?.abort();
    this.#pending?.close();
    this.#pending = undefined;
  }

  async #open(mayFail: boolean): Promise<void> {
    if (this.#isClosed) return;
    const { role, prefer, connectTimeoutMs } = this.#options;
    const failFast = mayFail && this.#options.failFast === true;
    const timeoutMs = failFast || !this.#hasConnected ? connectTimeoutMs : undefined;
    this.#hasGivenUp = false;
    this.#pending = new Upstream(
      this.#resolver,
      this.#session,
      { role, prefer, failFast, timeoutMs },
      this.#owner,
    );
    await this.#pending.open();
  }

  async #fail(error: Error): Promise<void> {
    const { reconnect = false, connectTimeoutMs } = this.#options;
    const isResolverClosed = isSwitchmasterError(error) && error.code === 'CLOSED';
    const hasConnectTimeout = !this.#hasConnected && connectTimeoutMs !== undefined;
    this.#report(error, isResolverClosed || (!this.#hasGivenUp && (hasConnectTimeout || !reconnect)));
    await this.delay();
  }

  #report(error: Error, isFinal: boolean): void {
    if (this.#isClosed) return;
    if (isFinal) this.close();
    this.#owner.onDialError(error, isFinal);
  }
}
