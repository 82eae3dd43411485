import type { SwitchmasterError } from '@switchmaster/core';
import { NotSentError } from './request.ts';
import { asStoreError } from './server-errors.ts';

/** Returned instead of a reply when a command was skipped, was rejected or timed out. */
export class Failure {
  readonly #operation: string;
  /** `undefined` if the circuit breaker skipped the command. */
  readonly cause: unknown;

  constructor(operation: string, cause?: unknown) {
    this.#operation = operation;
    this.cause = cause;
  }

  /** Errors are created on demand, because most failures of an outage are neither thrown nor emitted. */
  toError(): SwitchmasterError {
    if (this.cause !== undefined) return asStoreError(this.cause, this.#operation);
    return new NotSentError(
      'MASTER_UNREACHABLE',
      `${this.#operation} was not sent, because Redis is unavailable`,
    );
  }
}
