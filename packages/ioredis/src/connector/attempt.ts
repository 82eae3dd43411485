import { setImmediate } from 'node:timers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  isSwitchmasterError,
  SwitchmasterError,
  type FailoverStream,
  type Resolver,
} from '@switchmaster/core';
import { createAdapterStream, type AdapterStreamOptions } from '@switchmaster/core/internal';
import { plainResolverFix } from '../wanted.ts';

/**
 * - `lost`: the connection broke, or could not be made.
 * - `disconnected`: the application called `disconnect()`.
 * - `interrupted`: a planned failover needs a new connection, for example because it began during the handshake.
 */
export type End = 'lost' | 'disconnected' | 'interrupted';

/** A connection that was ready for this long counts as stable. */
const stableMs = 1000;

/** One connection of a client as ioredis sees it, from the retry delay until its stream closes. */
export class Attempt {
  /** The first reason why the attempt has ended. */
  end: End | undefined;
  /**
   * Whether the connection was stable before it ended. If not, the retry delay applies, so that reconnects to a failing
   * node back off.
   */
  wasStable = false;
  /** The error that was passed to {@link fail}. */
  failure: Error | undefined;
  readonly resolver: Resolver;
  #stream: FailoverStream | undefined;
  #delay: AbortController | undefined;
  #isConnected = false;
  #readyAt: number | undefined;

  constructor(resolver: Resolver) {
    this.resolver = resolver;
  }

  /** Connects after `delayMs`, or as soon as there is a master again. */
  async open(delayMs: number, options: AdapterStreamOptions, requiresTls: boolean): Promise<FailoverStream> {
    if (delayMs > 0) await this.#wait(delayMs);
    if (this.end) throw new Error('Connection is closed.');
    const stream = (this.#stream = createAdapterStream(this.resolver, options));
    await connected(stream);
    // Only a custom resolver gets here without TLS. Any other is checked when the client is created.
    if (requiresTls && !stream.encrypted) {
      stream.destroy();
      throw new SwitchmasterError('INVALID_OPTION', `\`tls\` cannot be applied. ${plainResolverFix}`);
    }
    this.#isConnected = true;
    // If traffic is held during the handshake, close the stream and reconnect. Otherwise the handshake would hit
    // `commandTimeout`, which rejects every queued command. The close is deferred because ioredis may still be writing
    // the handshake, and would queue the remaining handshake commands for the next connection.
    return stream.on('hold', () => this.#readyAt ?? setImmediate(() => this.#interruptHandshake(stream)));
  }

  /** Records that ioredis has finished its handshake. */
  markReady(): void {
    this.#readyAt = performance.now();
  }

  /** Ends the stream as ioredis ends a socket: commands in flight have `timeoutMs` to get their replies. */
  disconnect(timeoutMs: number): void {
    const stream = this.#stream;
    this.finish('disconnected');
    this.#delay?.abort();
    if (!this.#isConnected || !stream?.writable) {
      stream?.destroy();
      return;
    }
    const timer = setTimeout(() => stream.destroy(), timeoutMs);
    stream.once('close', () => clearTimeout(timer)).end();
  }

  finish(end: End): void {
    if (this.end) return;
    this.end = end;
    this.wasStable = this.#readyAt !== undefined && performance.now() - this.#readyAt > stableMs;
  }

  /** Closes the stream. ioredis reconnects at once, and does not count a retry. */
  interrupt(): void {
    this.finish('interrupted');
    this.#stream?.destroy();
  }

  /** Whether no master was ever found, and waiting for one cannot help. */
  isMisconfigured(reason: Error): boolean {
    return isSwitchmasterError(reason) && reason.permanent && this.resolver.topology.master === undefined;
  }

  /** Makes a pending {@link open} reject. */
  fail(error: Error): void {
    if (!this.#isConnected) this.#stream?.destroy((this.failure = error));
  }

  #interruptHandshake(stream: FailoverStream): void {
    if (stream.isHeld && this.#readyAt === undefined) this.interrupt();
  }

  async #wait(delayMs: number): Promise<void> {
    const delay = (this.#delay = new AbortController());
    let hadMaster = this.resolver.topology.verified;
    const unsubscribe = this.resolver.on('topology', ({ verified }) => {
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
