import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import { diagnose } from '@switchmaster/core/internal';
import { NotSentError } from './redis/request.ts';
import { rejectionCodeOf } from './redis/server-errors.ts';

export interface ErrorReporterOptions {
  readonly resolver: Resolver | undefined;
  readonly hasConnected: () => boolean;
  readonly emit: (error: SwitchmasterError) => void;
}

/** An operation can time out while the first connection is still being set up. That alone deserves no warning. */
const connectGraceMs = 1000;
const noConnection = 'no connection';

/**
 * Emits the store's errors. cache-manager and Nest ignore `error` events, so an error that needs an operator's attention
 * is also a process warning, once for each kind.
 */
export class ErrorReporter {
  readonly #options: ErrorReporterOptions;
  readonly #warned = new Set<string>();
  #connectTimer: NodeJS.Timeout | undefined;

  constructor(options: ErrorReporterOptions) {
    this.#options = options;
  }

  report(error: SwitchmasterError): void {
    const { resolver, hasConnected, emit } = this.#options;
    const rejection = rejectionCodeOf(error.cause);
    if (rejection) this.#warn(rejection, error.message);
    if (!hasConnected())
      this.#connectTimer ??= setTimeout(() => this.#warnIfNeverConnected(), connectGraceMs);
    const cause = error instanceof NotSentError && diagnose(resolver);
    if (!cause) return emit(error);
    const message = `${error.message}: ${cause.message}`;
    if (cause.permanent) this.#warn(noConnection, message);
    emit(new SwitchmasterError(error.code, message, { cause, permanent: cause.permanent }));
  }

  /** Reports that no client could be created. */
  reportNoClient(error: SwitchmasterError): void {
    this.#options.emit(error);
    this.#warn(noConnection, error.message);
  }

  /** Reports that the store has closed although its journal is not empty. */
  reportAbandonedDeletes(): void {
    const message =
      'The cache was disconnected before Redis accepted all invalidations. Other processes can read the old values until their TTL ends.';
    this.#options.emit(new SwitchmasterError('CLOSED', message));
    if (this.#options.hasConnected()) this.#warn('abandoned', message);
  }

  /** Call this before the resolver is closed, while it still knows why there is no master. */
  close(): void {
    if (!this.#connectTimer) return;
    clearTimeout(this.#connectTimer);
    this.#warnIfNeverConnected();
  }

  #warnIfNeverConnected(): void {
    const { resolver, hasConnected } = this.#options;
    if (hasConnected()) return;
    const reason = diagnose(resolver)?.message ?? "Check the client's address and credentials.";
    this.#warn(noConnection, `The cache has not connected to Redis yet, so it stores nothing. ${reason}`);
  }

  #warn(kind: string, message: string): void {
    if (this.#warned.has(kind)) return;
    this.#warned.add(kind);
    process.emitWarning(message, 'SwitchmasterWarning');
  }
}
