import { isSwitchmasterError, SwitchmasterError } from '@switchmaster/core';
import { messageOf } from '@switchmaster/core/internal';

/** A Redis error reply starts with an uppercase code. */
export const serverError: RegExp = /^[A-Z]{2,} /;
/** Error replies of a server that is temporarily unavailable. They count as failures for the circuit breaker. */
const unavailable = /^(?:READONLY|LOADING|BUSY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN|UNBLOCKED) /;
/** Error replies of a master that serves reads, but for now refuses all writes, including deletes. */
const writesRefused = /^(?:NOREPLICAS|MISCONF) /;

/** Whether `error` is an error reply from Redis, which means that the command did not run. */
export function isServerError(error: unknown): error is Error {
  return error instanceof Error && !isSwitchmasterError(error) && serverError.test(messageOf(error));
}

/** Whether `error` is an error reply from a master that still serves reads. */
export function isFromWorkingMaster(error: unknown): error is Error {
  return isServerError(error) && !unavailable.test(error.message);
}

/** Whether a healthy server rejected the command, so that retrying or failing over would not help. */
export function isPermanentServerError(error: unknown): boolean {
  return isFromWorkingMaster(error) && !writesRefused.test(error.message);
}

/** Whether the user may not run the command, or the server does not have it. Any other error can pass. */
export function isForbidden(error: unknown): error is Error {
  return isServerError(error) && /^(?:NOPERM |ERR unknown command)/.test(error.message);
}

/** The code of an error reply that needs an operator's attention, such as `OOM` or `MISCONF`. */
export function rejectionCodeOf(error: unknown): string | undefined {
  return isFromWorkingMaster(error) ? error.message.split(' ', 1)[0] : undefined;
}

const outOfMemoryHint = ' Raise `maxmemory`, or set a `maxmemory-policy` that evicts keys.';

const authError = /^(?:NOPERM|NOAUTH|WRONGPASS) /;

/** Wraps a client or server error in a `SwitchmasterError` that names the operation. */
export function asStoreError(error: unknown, operation: string): SwitchmasterError {
  if (isSwitchmasterError(error)) return error;
  const message = messageOf(error);
  const code = authError.test(message)
    ? 'AUTH_REFUSED'
    : isPermanentServerError(error)
      ? 'PROTOCOL_ERROR'
      : 'MASTER_UNREACHABLE';
  const hint = message.startsWith('OOM ') ? outOfMemoryHint : '';
  return new SwitchmasterError(code, `${operation} failed: ${message}${hint}`, { cause: error });
}
