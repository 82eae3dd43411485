import { SwitchmasterError } from '@switchmaster/core';
import { warn, type WarningCode } from '@switchmaster/core/internal';
import { clock } from '../clock.ts';
import { Failure } from '../redis/failure.ts';
import { NotSentError } from '../redis/request.ts';
import { rejectionCodeOf } from '../redis/server-errors.ts';

export interface ErrorReporterOptions {
  readonly diagnose: () => SwitchmasterError | undefined;
  readonly problem: () => string | undefined;
  readonly hasConnected: () => boolean;
  readonly rejectsFailures: () => boolean;
  readonly emit: (error: SwitchmasterError) => void;
}

/** An operation can time out while the first connection is still being set up. That alone deserves no warning. */
const connectGraceMs = 1000;
const noConnection = 'no connection';
/** A slow server can open the breaker every second. */
const outageWarningIntervalMs = 60_000;
/** How often a lasting outage is checked for a new cause. */
const causeCheckIntervalMs = 3000;

/**
 * Emits the store's errors. cache-manager and Nest ignore `error` events, so an error that needs an operator's attention
 * is also a process warning, once for each kind.
 */
export class ErrorReporter {
  readonly #options: ErrorReporterOptions;
  readonly #warned = new Set<string>();
  /** The causes that have been reported in the current outage. */
  readonly #causes = new Set<string>();
  /** The causes that have been printed since the last warning of a new outage. */
  readonly #printedCauses = new Set<string>();
  #nextCauseCheckAt = Infinity;
  #connectTimer: NodeJS.Timeout | undefined;
  #nextOutageWarningAt = 0;

  constructor(options: ErrorReporterOptions) {
    this.#options = options;
  }

  /** Whether the application wants an error instead of a miss, an outdated copy or `false`. */
  get rejectsFailures(): boolean {
    return this.#options.rejectsFailures();
  }

  report(error: SwitchmasterError): void {
    const rejection = rejectionCodeOf(error.cause);
    if (rejection) this.#warnOnce('SWITCHMASTER_CACHE_COMMAND_REJECTED', rejection, error.message);
    this.#expectConnection();
    const explained = this.explain(error);
    if (explained !== error && explained.permanent)
      this.#warnOnce('SWITCHMASTER_CACHE_UNAVAILABLE', noConnection, explained.message);
    this.#options.emit(explained);
  }

  reportOutage(): void {
    const { diagnose, problem } = this.#options;
    const cause = diagnose();
    // The code `TIMED_OUT` means that the resolver is still waiting for something, which need not be the cause.
    const reason = (cause?.code === 'TIMED_OUT' ? problem() : undefined) ?? cause?.message ?? problem();
    this.#beginOutage(cause);
    const message = this.#emitOutage(reason ?? 'Redis has disconnected, or is loading its data.', cause);
    if (clock.now() < this.#nextOutageWarningAt) return;
    this.#nextOutageWarningAt = clock.now() + outageWarningIntervalMs;
    this.#printedCauses.clear();
    this.#print(message, cause);
  }

  /** The first report of an outage often names only a symptom, such as a reset connection or a late reply. */
  reportNewCause(): void {
    // A hold can open the breaker before any operation has failed.
    this.#expectConnection();
    if (clock.now() < this.#nextCauseCheckAt) return;
    this.#nextCauseCheckAt = clock.now() + causeCheckIntervalMs;
    const cause = this.#options.diagnose();
    if (!cause || cause.code === 'TIMED_OUT' || cause.code === 'CLOSED') return;
    if (this.#causes.has(keyOf(cause))) return;
    this.#causes.add(keyOf(cause));
    const message = this.#emitOutage(cause.message, cause);
    if (!this.#printedCauses.has(keyOf(cause))) this.#print(message, cause);
  }

  /** Adds the reason why there is no master to the error of a command that was not sent. */
  explain(error: SwitchmasterError): SwitchmasterError {
    const cause = error instanceof NotSentError && this.#options.diagnose();
    if (!cause) return error;
    return new SwitchmasterError(error.code, `${error.message}: ${cause.message}`, {
      cause,
      permanent: cause.permanent,
    });
  }

  /** Throws if `reply` is a failure and the store {@link rejectsFailures}. */
  rejectIfFailed(reply: unknown): void {
    if (reply instanceof Failure && this.rejectsFailures) throw this.explain(reply.toError());
  }

  /** Always throws, because the journal cannot repeat the deletes that a listing was meant for. */
  rejectListing(failure: Failure): never {
    const { code, message, cause, permanent } = this.explain(failure.toError());
    const error = new SwitchmasterError(code, `The list of cache keys may be incomplete. ${message}`, {
      cause,
      permanent,
    });
    this.#options.emit(error);
    throw error;
  }

  reportAbandonedTag(): void {
    const message =
      'invalidateTag() failed and will not be repeated, because `journal.maxKeys` tags are pending, or the cache has a custom serializer. Call it again when Redis is available.';
    this.#options.emit(new SwitchmasterError('MASTER_UNREACHABLE', message));
    this.#warnOnce('SWITCHMASTER_CACHE_MAY_BE_STALE', 'tag', message);
  }

  /** Reports that no client could be created. */
  reportNoClient(error: SwitchmasterError): void {
    this.#options.emit(error);
    this.#warnOnce('SWITCHMASTER_CACHE_UNAVAILABLE', noConnection, error.message);
  }

  /** Reports that the store has closed although its journal is not empty. */
  reportAbandonedDeletes(): void {
    const message =
      'The cache was disconnected before Redis accepted all invalidations. Other processes can read the old values until their TTL ends.';
    const error = new SwitchmasterError('CLOSED', message, { cause: this.#options.diagnose() });
    this.#options.emit(error);
    if (this.#options.hasConnected()) this.#warnOnce('SWITCHMASTER_CACHE_MAY_BE_STALE', 'abandoned', message);
  }

  /** Call this before the resolver is closed, while it still knows why there is no master. */
  close(): void {
    if (!this.#connectTimer) return;
    clock.clearTimeout(this.#connectTimer);
    this.#warnIfNeverConnected();
  }

  #expectConnection(): void {
    if (this.#options.hasConnected()) return;
    this.#connectTimer ??= clock.setTimeout(() => this.#warnIfNeverConnected(), connectGraceMs);
  }

  #warnIfNeverConnected(): void {
    const { diagnose, problem, hasConnected } = this.#options;
    if (hasConnected()) return;
    const cause = diagnose();
    this.#beginOutage(cause);
    const reason = cause?.message ?? problem() ?? "Check the client's address and credentials.";
    this.#warnOnce(
      'SWITCHMASTER_CACHE_UNAVAILABLE',
      noConnection,
      `The cache has not connected to Redis yet, so it stores nothing. ${reason}`,
    );
  }

  #beginOutage(cause: SwitchmasterError | undefined): void {
    this.#nextCauseCheckAt = clock.now() + causeCheckIntervalMs;
    this.#causes.clear();
    if (cause) this.#causes.add(keyOf(cause));
  }

  /** Returns the message of the emitted error. */
  #emitOutage(reason: string, cause: SwitchmasterError | undefined): string {
    const message = `The cache is unavailable: ${reason}`;
    const options = { cause, permanent: !!cause?.permanent };
    this.#options.emit(new SwitchmasterError('MASTER_UNREACHABLE', message, options));
    return message;
  }

  #print(message: string, cause: SwitchmasterError | undefined): void {
    if (cause) this.#printedCauses.add(keyOf(cause));
    warn('SWITCHMASTER_CACHE_UNAVAILABLE', message);
  }

  #warnOnce(code: WarningCode, kind: string, message: string): void {
    if (this.#warned.has(kind)) return;
    this.#warned.add(kind);
    warn(code, message);
  }
}

/** Leaves out what a diagnosis says about holds, which changes with each step of a failover. */
function keyOf({ cause, message }: SwitchmasterError): string {
  return cause instanceof Error ? cause.message : message;
}
