// An application disconnects its store when its shutdown begins, so that no request keeps waiting in a `set()`. Its last
// requests still read and write entries, so every operation must keep working. They share one late backend, which does not
// keep the process alive and closes when idle.

import { maxWaitMs } from '../availability/shutdown.ts';
import { clock } from '../clock.ts';
import { Backend, type BackendListener } from './backend.ts';
import type { ParsedStoreOptions } from '../options/options.ts';

/** A late backend closes after an interval of this length without a new operation. */
const idleMs = 1000;

/** Longer than a client's reconnect timer, which can outlive the client. */
const readRetryMs = 3000;

/** Owns a store's backend, and replaces it if an operation arrives after it has closed. */
export class BackendManager {
  /** The backend that served the store until `disconnect()`. */
  readonly first: Backend;
  readonly #options: ParsedStoreOptions;
  readonly #listener: BackendListener;
  #latest: Backend;
  #closing: Promise<void> | undefined;
  #idleTimer: NodeJS.Timeout | undefined;
  #wasUsed = false;
  #readRetryAt = 0;

  constructor(options: ParsedStoreOptions, listener: BackendListener) {
    this.#options = options;
    this.#listener = listener;
    this.first = new Backend(options, listener);
    this.#latest = this.first;
  }

  /** Returns the backend for an operation that starts now. */
  use(): Backend {
    if (this.#latest.link.hasEnded) this.#reopen();
    this.#wasUsed = true;
    return this.#latest;
  }

  /** Like {@link use}, but leaves the process time to exit after a late backend has failed to connect. */
  useForRead(): Backend {
    return this.#latest.link.hasEnded && clock.now() < this.#readRetryAt ? this.#latest : this.use();
  }

  /** Keeps the process alive until a late backend is next checked for being idle. */
  keepAlive(): void {
    this.#idleTimer?.ref();
  }

  close(): Promise<void> {
    clock.clearInterval(this.#idleTimer);
    this.#idleTimer = undefined;
    return (this.#closing ??= this.#latest.link.close());
  }

  #reopen(): void {
    this.#closing = undefined;
    this.#readRetryAt = 0;
    this.#idleTimer = clock.setInterval(() => this.#closeIfIdle(), idleMs).unref();
    // The process must not exit before the journal has been purged or reported.
    const listener = { ...this.#listener, pending: () => this.keepAlive() };
    // A write that waits keeps the process alive, so it waits no longer than `disconnect()` would.
    const writeTimeoutMs = Math.min(this.#options.writeTimeoutMs, maxWaitMs);
    this.#latest = new Backend(
      { ...this.#options, writeTimeoutMs, memory: undefined },
      listener,
      this.#latest,
    );
  }

  #closeIfIdle(): void {
    const { link, sender } = this.#latest;
    const { isIdle } = link.operations;
    const isFailing = sender.isBypassed(['PING'], this.#options.readTimeoutMs);
    // The store's own client keeps the process alive while it reconnects, so reads that fail do not keep it open.
    const isOnlyReconnecting = !this.#options.client && isFailing && !link.hasStaleKeys;
    if (isIdle && isOnlyReconnecting) this.#readRetryAt = clock.now() + readRetryMs;
    if (isIdle && (!this.#wasUsed || isOnlyReconnecting)) void this.close();
    else if (!this.#latest.checkPending()) this.#idleTimer?.unref();
    this.#wasUsed = false;
  }
}
