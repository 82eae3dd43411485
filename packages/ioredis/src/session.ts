import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeAddress, Resolver, HeldCommands } from '@switchmaster/core';
import { FollowingConnection, type ConnectionOwner } from '@switchmaster/core/adapter';
import { preferenceOf } from './preferred-slaves.ts';
import { speaksTls, type SentinelOptions } from './sentinel-options.ts';
import { writesOf, type Writes } from './writes.ts';

export interface SessionOptions {
  readonly role: 'master' | 'replica';
  /** Told why no sentinel names a node. */
  readonly waits: (why: Error) => void;
  /** ioredis' own options, read when they matter: users may change them. */
  readonly client: {
    readonly tls?: unknown;
    readonly sentinels?: SentinelOptions['sentinels'];
    readonly enableTLSForSentinelMode?: boolean | undefined;
    readonly preferredSlaves?: SentinelOptions['preferredSlaves'];
    readonly connectTimeout?: number | undefined;
    readonly disconnectTimeout?: number | undefined;
    readonly enableReadyCheck?: boolean | undefined;
    readonly autoResendUnfulfilledCommands?: boolean | undefined;
  };
}

/**
 * - `lost`: the connection broke, or could not be made.
 * - `left`: the client has disconnected.
 * - `moved`: another connection is wanted at once.
 */
export type End = 'lost' | 'left' | 'moved';

/**
 * - `waiting`: until a delay is over, or there is a master again.
 * - `dialling`: for a node of the right role.
 * - `open`: ioredis has the stream; `readyAt` is when it had finished its handshake.
 * - `ended`: there is no stream, or it is about to close.
 */
type State =
  | { readonly kind: 'waiting'; readonly wake: () => void }
  | { readonly kind: 'dialling' }
  | { readonly kind: 'open'; readonly socket: Socket; readonly readyAt: number | undefined }
  | { readonly kind: 'ended'; readonly why: End; readonly lasted: boolean };

const lastingMs = 1000;

/** One connection of a client, from the wait for a master until its stream closes. */
export class Session implements ConnectionOwner {
  readonly #resolver: Resolver;
  readonly #connection: FollowingConnection;
  readonly #client: SessionOptions['client'];
  readonly onWaiting: SessionOptions['waits'];
  #state: State = { kind: 'dialling' };
  /** Outlasts the state `open`: a socket that is ending still follows a hold and a move. */
  #writes: Writes | undefined;

  constructor(resolver: Resolver, { role, client, waits }: SessionOptions) {
    this.#resolver = resolver;
    this.#client = client;
    this.onWaiting = waits;
    const { connectTimeout: timeoutMs, preferredSlaves } = client;
    const prefer = preferredSlaves ? preferenceOf(preferredSlaves) : undefined;
    this.#connection = new FollowingConnection(resolver, { role, timeoutMs, prefer, failFast: true }, this);
  }

  get address(): NodeAddress | undefined {
    return this.#connection.address;
  }

  get slowestMs(): number {
    return this.#state.kind === 'open' ? (this.#writes?.slowestMs ?? 0) : 0;
  }

  get waiting(): HeldCommands | undefined {
    return this.#state.kind === 'open' ? this.#writes?.waiting : undefined;
  }

  /** Why the session has ended. `undefined` while it lasts. */
  get end(): End | undefined {
    return this.#state.kind === 'ended' ? this.#state.why : undefined;
  }

  /** Whether the connection was in use for a while. A node that drops each connection at once is dialled ever more slowly. */
  get lasted(): boolean {
    return this.#state.kind === 'ended' && this.#state.lasted;
  }

  /** A stream to a node of the right role, after `delayMs` or as soon as there is a master again. */
  async open(delayMs: number): Promise<Socket> {
    if (delayMs > 0) await this.#wait(delayMs);
    const socket = await this.#connection.open();
    if (speaksTls(this.#client) && !('encrypted' in socket)) {
      socket.destroy();
      throw new Error(
        'the client has the option `tls`, but the resolver connects without: set its `node.tls`',
      );
    }
    this.#writes = writesOf(socket, this.#client, () => this.finish('moved'));
    // Without a ready check, ioredis says nothing of its handshake.
    const readyAt = this.#client.enableReadyCheck === false ? performance.now() : undefined;
    this.#state = { kind: 'open', socket, readyAt };
    return socket;
  }

  /** ioredis has finished its handshake. */
  becameReady(): void {
    if (this.#state.kind === 'open') this.#state = { ...this.#state, readyAt: performance.now() };
  }

  suspect(error: Error | undefined): void {
    this.#connection.suspect(error);
  }

  /** Ends the socket as ioredis does: commands in flight are answered, and a socket that does not close is destroyed. */
  finish(why: End): void {
    const state = this.#state;
    this.#endFor(why);
    if (state.kind === 'waiting') state.wake();
    if (state.kind !== 'open') return this.#connection.cancel();
    const { socket } = state;
    // Held commands must not reach the old master.
    if (this.#connection.isHeld) return void socket.destroy();
    const timer = setTimeout(() => socket.destroy(), this.#client.disconnectTimeout ?? 0);
    socket.once('close', () => clearTimeout(timer)).end();
  }

  /** The stream has closed, or there will be none. */
  close(): void {
    const state = this.#state;
    this.#endFor('lost');
    if (state.kind === 'open') this.suspect(state.socket.errored ?? undefined);
    this.#connection.close();
  }

  hold(): void {
    this.#writes?.hold();
    // A held handshake would run into `commandTimeout`, which rejects every queued command. The hold may begin while ioredis
    // writes the handshake: with a destroyed socket, ioredis would queue the rest for the next connection.
    if (this.#isInHandshake) setImmediate(() => this.#connection.isHeld && this.reconnect());
  }

  release(): void {
    this.#writes?.release();
  }

  reconnect(): void {
    if (this.#state.kind === 'open') this.#endFor('moved');
    this.#writes?.socket.destroy();
  }

  get #isInHandshake(): boolean {
    return this.#state.kind === 'open' && this.#state.readyAt === undefined;
  }

  /** The first reason counts. */
  #endFor(why: End): void {
    const state = this.#state;
    if (state.kind === 'ended') return;
    const readyAt = state.kind === 'open' ? state.readyAt : undefined;
    const lasted = readyAt !== undefined && performance.now() - readyAt > lastingMs;
    this.#state = { kind: 'ended', why, lasted };
  }

  async #wait(delayMs: number): Promise<void> {
    const pause = new AbortController();
    const wake = (): void => pause.abort();
    this.#state = { kind: 'waiting', wake };
    let wasThere = this.#resolver.topology.verified;
    const unlisten = this.#resolver.on('topology', ({ verified }) => {
      if (verified && !wasThere) wake();
      wasThere = verified;
    });
    await sleep(delayMs, undefined, { signal: pause.signal }).catch(() => {});
    unlisten();
    if (this.#state.kind === 'waiting') this.#state = { kind: 'dialling' };
  }
}
