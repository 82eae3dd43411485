import { errorBrand, hasBrand } from './cross-copy.ts';

/**
 * Why something could not be done, for programs to test. Codes are compared, never classes, since two
 * copies of a package may be loaded in one process.
 *
 * - `INVALID_OPTION`: an option is missing, unknown or out of range; thrown at once.
 * - `SENTINELS_UNREACHABLE`: no sentinel could be reached, or none answered.
 * - `NAME_UNKNOWN`: sentinels answer, and none of them monitors a master of that name.
 * - `MASTER_UNREACHABLE`: the sentinels name a master and it cannot be reached.
 * - `ROLE_MISMATCH`: the node was reached and its `ROLE` is not the one asked for.
 * - `AUTH_REFUSED`: a sentinel or node refused the credentials, or they may not run what is needed.
 * - `PROTOCOL_ERROR`: the peer speaks no Redis protocol or no TLS, or its certificate is not accepted.
 * - `TIMED_OUT`: the deadline passed before anything more precise was known.
 * - `IN_DOUBT`: a write was run, and it was not confirmed that it outlives the master (`durable` of the adapters).
 * - `SCAN_INTERRUPTED`: the pages of a `SCAN` went to ever changing servers, so it could not come to its end.
 * - `CLOSED`: the resolver, sentinel set or factory was closed.
 */
export type SwitchmasterErrorCode =
  | 'INVALID_OPTION'
  | 'SENTINELS_UNREACHABLE'
  | 'NAME_UNKNOWN'
  | 'MASTER_UNREACHABLE'
  | 'ROLE_MISMATCH'
  | 'AUTH_REFUSED'
  | 'PROTOCOL_ERROR'
  | 'TIMED_OUT'
  | 'IN_DOUBT'
  | 'SCAN_INTERRUPTED'
  | 'CLOSED';

/**
 * The one error that switchmaster throws and emits. `code` says what went wrong, and `cause` is the error behind it.
 * The message names the server, the request and the cure, and never holds credentials.
 * @example
 * try {
 *   await resolver.master({ signal: AbortSignal.timeout(1000) });
 * } catch (error) {
 *   if (isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') process.exit(2);
 *   throw error;
 * }
 */
export class SwitchmasterError extends Error {
  override readonly name: string = 'SwitchmasterError';
  readonly code: SwitchmasterErrorCode;

  constructor(code: SwitchmasterErrorCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
    Object.defineProperty(this, errorBrand, { value: true });
  }
}

/** Whether `value` is a {@link SwitchmasterError}, also one made by another copy of this package. */
export function isSwitchmasterError(value: unknown): value is SwitchmasterError {
  return hasBrand(value, errorBrand);
}

export function asSwitchmasterError(error: unknown, code: SwitchmasterErrorCode): SwitchmasterError {
  if (isSwitchmasterError(error)) return error;
  const message = error instanceof Error ? error.message : String(error);
  return new SwitchmasterError(code, message, { cause: error });
}

/**
 * The same error for users who gave our options by the names of another library, which are in `words`.
 * @example
 * reworded(error, { mapAddress: 'natMap' });
 */
export function renameOptionsInError(error: Error, optionNames: Readonly<Record<string, string>>): Error {
  if (!isSwitchmasterError(error)) return error;
  const message = error.message.replace(/(?<=`)[\w.]+/g, (option) =>
    Object.hasOwn(optionNames, option) ? `${optionNames[option]}` : option,
  );
  if (message === error.message) return error;
  return new SwitchmasterError(error.code, message, error.cause === undefined ? {} : { cause: error.cause });
}

/** Errors that stay until somebody changes the options. */
const permanentErrors = new WeakSet<Error>();

/** Marks an error that stays until somebody changes the options: waiting is pointless. */
export function markPermanent(error: SwitchmasterError): SwitchmasterError {
  permanentErrors.add(error);
  return error;
}

export function isPermanent(error: Error | undefined): boolean {
  return error !== undefined && permanentErrors.has(error);
}

/** Errors of servers that are there and give no answer yet. */
const transientErrors = new WeakSet<Error>();

/** Marks the error of a server that may answer soon, because it is silent or loads its data. */
export function markTransient(error: SwitchmasterError): SwitchmasterError {
  transientErrors.add(error);
  return error;
}

export function isTransient(error: SwitchmasterError): boolean {
  return error.code === 'TIMED_OUT' || transientErrors.has(error);
}
