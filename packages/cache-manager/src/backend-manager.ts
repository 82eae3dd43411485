// Nest disconnects its stores before the last requests have finished. Those requests read, change and write entries, so
// every operation must still work. They share one late backend, which does not keep the process alive and closes when idle.

import { Backend, type BackendListener } from './backend.ts';
import type { ParsedStoreOptions } from './options.ts';

/** A late backend closes after an interval of this length without a new operation. */
const idleMs = 1000;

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

  constructor(options: ParsedStoreOptions, listener: BackendListener) {
    this.#options = options;
    this.#listener = listener;
    this.first = new Backend(options, listener);
    this.#latest = this.first;
  }

  /** Returns the backend for an operation that starts now. */
  use(): Backend {
    if (this.#latest.connection.isClosed) this.#reopen();
    this.#wasUsed = true;
    return this.#latest;
  }

  /** Keeps the process alive until a late backend is next checked for being idle. */
  keepAlive(): void {
    this.#idleTimer?.ref();
  }

  close(): Promise<void> {
    clearInterval(this.#idleTimer);
    this.#idleTimer = undefined;
    return (this.#closing ??= this.#latest.connection.close());
  }

  #reopen(): void {
    // After a failure, the process must not exit before the journal has been replayed or reported.
    const listener: BackendListener = {
      ...this.#listener,
      state: () => this.keepAlive(),
      error: (error) => {
        this.keepAlive();
        this.#listener.error(error);
      },
    };
    this.#latest = new Backend({ ...this.#options, memory: undefined }, listener, this.#latest);
    this.#closing = undefined;
    this.#idleTimer = setInterval(() => this.#closeIfIdle(), idleMs).unref();
  }

  #closeIfIdle(): void {
    const { journal, connection } = this.#latest;
    if (!this.#wasUsed && connection.isIdle) void this.close();
    else if (journal.size === 0 && connection.isAvailable) this.#idleTimer?.unref();
    this.#wasUsed = false;
  }
}
