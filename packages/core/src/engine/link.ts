import type { Resolver } from '../resolver/types.ts';
import { Dialer, type DialerOwner } from './dialer.ts';
import type { Exchange } from './exchange.ts';
import type { EngineOptions } from './options.ts';
import { Refusals } from './receiving/refusals.ts';
import type { ReplyChecks } from './receiving/reply-queue.ts';
import { lastFailover } from './recovery/evidence.ts';
import { recover, type RecoveryContext } from './recovery/recovery.ts';
import type { Upstream } from './upstream.ts';

type Shared = Pick<
  RecoveryContext,
  'session' | 'requests' | 'replies' | 'isEnding' | 'staysOpenAfterDisconnect' | 'onDisconnect'
>;

export interface LinkOwner extends DialerOwner, Shared {
  /** Called when a connection is ready for commands. `hasMoved` is false for the first connection of the stream. */
  readonly onReady: (upstream: Upstream, hasMoved: boolean) => void;
  readonly onSettled: () => void;
  readonly onClose: (error: Error | undefined) => void;
}

/**
 * - `connecting`: a connection is being opened, and no client commands are in flight.
 * - `ready`: commands are sent on the connection, unless traffic is held.
 * - `recovering`: nothing more is sent on the connection. Each in-flight command is being completed, requeued or
 *   rejected.
 */
type State =
  | { readonly kind: 'connecting' | 'closed'; readonly upstream?: undefined; readonly refusals?: undefined }
  | { readonly kind: 'ready' | 'recovering'; readonly upstream: Upstream; readonly refusals: Refusals };

/** Manages the main server connection of one stream, and replaces it after a failover or a disconnect. */
export class Link implements ReplyChecks {
  readonly dialer: Dialer;
  readonly isDurable: boolean;
  readonly #resolver: Resolver;
  readonly #options: EngineOptions;
  readonly #owner: LinkOwner;
  #state: State = { kind: 'connecting' };
  #wake: (() => void) | undefined;

  constructor(resolver: Resolver, options: EngineOptions, owner: LinkOwner) {
    this.#resolver = resolver;
    this.#options = options;
    this.#owner = owner;
    this.isDurable = options.durable !== undefined;
    this.dialer = new Dialer(resolver, owner.session, options, owner);
    lastFailover(resolver);
  }

  /** The connection on which commands can be sent, if any. */
  get ready(): Upstream | undefined {
    return this.#state.kind === 'ready' ? this.#state.upstream : undefined;
  }

  /** The connection from which replies are read. Unlike `ready`, it is also set during a recovery. */
  get current(): Upstream | undefined {
    return this.#state.upstream;
  }

  get isPassthrough(): boolean {
    return this.current?.isPassthrough === true;
  }

  isSafe(readAt: number): boolean {
    return this.current?.isSafe(readAt) ?? true;
  }

  willResend(exchange: Exchange, error: string): boolean {
    return this.#state.refusals?.willResend(exchange, error, this.#owner.session.canMove) === true;
  }

  async start(): Promise<void> {
    this.#use(await this.dialer.restore(await this.dialer.dial(true)), false);
  }

  /** Starts a recovery if the connection is no longer usable. */
  check(): void {
    const { kind, upstream, refusals } = this.#state;
    if (kind === 'ready' && (upstream.hasEnded || refusals.hasResend)) this.abandon();
    this.#wake?.();
    this.#wake = undefined;
  }

  /** Stops sending on the current connection, and starts the recovery that replaces it. */
  abandon(): void {
    if (this.#state.kind !== 'ready') return;
    this.#state = { ...this.#state, kind: 'recovering' };
    void this.#recover(this.#state.upstream);
  }

  close(): void {
    this.current?.close();
    this.#state = { kind: 'closed' };
    this.dialer.close();
    this.#wake?.();
  }

  async #recover(old: Upstream): Promise<void> {
    const owner = this.#owner;
    const outcome = await recover(old, {
      ...owner,
      resolver: this.#resolver,
      options: this.#options,
      dialer: this.dialer,
      willResend: (exchange, error) => this.willResend(exchange, error),
      nextChange: () => new Promise((resolve) => (this.#wake = resolve)),
      isEnding: () => this.#state.kind === 'closed' || owner.isEnding(),
      onSettled: () => {
        this.#state = { kind: 'connecting' };
        owner.onSettled();
      },
    });
    if (outcome.type === 'continue') this.#use(outcome.next, true);
    else owner.onClose(outcome.error);
  }

  #use(upstream: Upstream | undefined, hasMoved: boolean): void {
    if (!upstream || this.#state.kind === 'closed') return upstream?.close();
    this.#state = { kind: 'ready', upstream, refusals: new Refusals(this.#resolver, upstream) };
    this.#owner.onReady(upstream, hasMoved);
  }
}
