import { setTimeout as sleep } from 'node:timers/promises';
import {
  createFailoverStream,
  SwitchmasterError,
  type AdapterStreamOptions,
  type FailoverStream,
  type Resolver,
} from '@switchmaster/core';

/**
 * - `lost`: the connection broke, or could not be made.
 * - `left`: the client disconnected.
 * - `interrupted`: a failover began during the handshake.
 */
export type End = 'lost' | 'left' | 'interrupted';

/** A connection that was ready for this long counts as stable. */
const stableMs = 1000;

/** One connection of a client as ioredis sees it, from the retry delay until its stream closes. */
export class Attempt {
  /** The first reason why the attempt has ended. */
  end: End | undefined;
  /** Whether it was stable before it ended. A node that drops every connection at once is dialed ever more slowly. */
  wasStable = false;
  readonly #resolver: Resolver;
  #stream: FailoverStream | undefined;
  #delay: AbortController | undefined;
  #isConnected = false;
  #readyAt: number | undefined;

  constructor(resolver: Resolver) {
    this.#resolver = resolver;
  }

  /** Connects after `delayMs`, or as soon as there is a master again. */
  async open(delayMs: number, options: AdapterStreamOptions, requiresTls: boolean): Promise<FailoverStream> {
    if (delayMs > 0) await this.#wait(delayMs);
    if (this.end) throw new Error('Connection is closed.');
    const stream = (this.#stream = createFailoverStream(this.#resolver, options));
    await connected(stream);
    if (requiresTls && !stream.encrypted) {
      stream.destroy();
      throw new SwitchmasterError(
        'INVALID_OPTION',
        'The client has the option `tls`, but the resolver connects without TLS. Set its `node.tls`.',
      );
    }
    this.#isConnected = true;
    // A held handshake would run into `commandTimeout`, which rejects every queued command. The hold may begin while ioredis
    // writes the handshake, and with a destroyed stream it would queue the rest for the next connection.
    return stream.on('hold', () => this.#readyAt ?? setImmediate(() => this.#interrupt(stream)));
  }

  /** ioredis has finished its handshake. */
  markReady(): void {
    this.#readyAt = performance.now();
  }

  /** Ends the stream as ioredis ends a socket: commands in flight have `timeoutMs` to get their replies. */
  leave(timeoutMs: number): void {
    const stream = this.#stream;
    this.finish('left');
    this.#delay?.abort();
    if (!this.#isConnected || !stream?.writable) return void stream?.destroy();
    const timer = setTimeout(() => stream.destroy(), timeoutMs);
    stream.once('close', () => clearTimeout(timer)).end();
  }

  finish(end: End): void {
    if (this.end) return;
    this.end = end;
    this.wasStable = this.#readyAt !== undefined && performance.now() - this.#readyAt > stableMs;
  }

  #interrupt(stream: FailoverStream): void {
    if (!stream.isHeld || this.#readyAt !== undefined) return;
    this.finish('interrupted');
    stream.destroy();
  }

  async #wait(delayMs: number): Promise<void> {
    const delay = (this.#delay = new AbortController());
    let hadMaster = this.#resolver.topology.verified;
    const unsubscribe = this.#resolver.on('topology', ({ verified }) => {
      if (verified && !hadMaster) delay.abort();
      hadMaster = verified;
    });
    await sleep(delayMs, undefined, { signal: delay.signal }).catch(() => {});
    unsubscribe();
  }
}

function connected(stream: FailoverStream): Promise<void> {
  return new Promise((resolve, reject) => {
    const closed = (): void => reject(stream.errored ?? new Error('Connection is closed.'));
    stream.on('error', ignore).once('close', closed);
    stream.once('connect', () => resolve(void stream.off('close', closed)));
  });
}

function ignore(): void {}
