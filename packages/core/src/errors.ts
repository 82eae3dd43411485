import { errorBrand, hasBrand } from './cross-copy.ts';

/**
 * The kind of a {@link SwitchmasterError}.
 *
 * - `INVALID_OPTION`: an option is missing, unknown or out of range, or a function passed as an option failed.
 * - `SENTINELS_UNREACHABLE`: no sentinel replies, or one belongs to another deployment. In a `sentinel` event, it
 *   concerns only that sentinel.
 * - `NAME_UNKNOWN`: no reachable sentinel monitors a master with that name.
 * - `MASTER_UNREACHABLE`: the master's address is known, but the master cannot be reached.
 * - `ROLE_MISMATCH`: the node replied to `ROLE` with a different role than the requested one.
 * - `AUTH_REFUSED`: a sentinel or node rejected the credentials, or the user lacks a required ACL permission.
 * - `PROTOCOL_ERROR`: the server does not speak RESP or TLS, or its certificate was rejected.
 * - `TIMED_OUT`: a timeout expired before a more specific cause was known.
 * - `IN_DOUBT`: a command may or may not have taken effect, because the connection was lost or the master changed. With
 *   the option `durable`, also a write that too few replicas acknowledged.
 * - `HOLD_LIMIT`: a command has not run, because the commands that wait for a failover take too much memory.
 * - `SCAN_INTERRUPTED`: a `SCAN` was restarted too often because its server kept changing.
 * - `CLOSED`: the resolver, sentinel set or client factory is closed.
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
  | 'HOLD_LIMIT'
  | 'SCAN_INTERRUPTED'
  | 'CLOSED';

const permanentCodes: ReadonlySet<SwitchmasterErrorCode> = new Set([
  'INVALID_OPTION',
  'NAME_UNKNOWN',
  'AUTH_REFUSED',
  'PROTOCOL_ERROR',
]);

/**
 * The error that switchmaster throws and emits. `code` identifies the problem, and `cause` is the underlying error, if
 * any. The message never contains credentials.
 *
 * @example
 * try {
 *   await resolver.master({ signal: AbortSignal.timeout(1000) });
 * } catch (error) {
 *   if (isSwitchmasterError(error) && error.permanent) process.exit(2);
 *   throw error;
 * }
 */
export class SwitchmasterError extends Error {
  override readonly name: string = 'SwitchmasterError';
  readonly code: SwitchmasterErrorCode;
  /**
   * Whether the options or the servers' configuration must change for a retry to succeed. True for `INVALID_OPTION`,
   * `NAME_UNKNOWN`, `AUTH_REFUSED` and `PROTOCOL_ERROR`, except when a credentials provider threw or timed out.
   */
  readonly permanent: boolean;
  /**
   * Why a connection failed, if `code` does not say it: `dns` for a failed lookup, `certificate` for one that was not
   * accepted, `disconnected` if the server closed the connection without an error, and `reply-too-large`.
   */
  declare readonly reason?: 'dns' | 'certificate' | 'disconnected' | 'reply-too-large';

  constructor(
    code: SwitchmasterErrorCode,
    message: string,
    options?: { cause?: unknown; permanent?: boolean; reason?: SwitchmasterError['reason'] | undefined },
  ) {
    super(message, options);
    this.code = code;
    this.permanent = options?.permanent ?? permanentCodes.has(code);
    if (options?.reason) this.reason = options.reason;
    Object.defineProperty(this, errorBrand, { value: true });
  }

  /** Also accepts errors from another copy of this package, and those that an adapter creates in its library's class. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return (this === SwitchmasterError && isSwitchmasterError(value)) || super[Symbol.hasInstance](value);
  }
}

/** Whether `value` is a {@link SwitchmasterError}, including one from another copy of this package. */
export function isSwitchmasterError(value: unknown): value is SwitchmasterError {
  return hasBrand(value, errorBrand);
}

/** Tests only the code, because GLIDE's `ConnectionError` can have it too. */
export function isInDoubt(error: unknown): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && error.code === 'IN_DOUBT';
}

/** The text of anything that was thrown. An application's error can have any `message`, such as a validation result. */
export function messageOf(error: unknown): string {
  const message: unknown = Error.isError(error) || error instanceof Error ? error.message : error;
  try {
    return String(message);
  } catch {
    // An object without a prototype cannot be converted.
    return Object.prototype.toString.call(message);
  }
}

export function asSwitchmasterError(error: unknown, code: SwitchmasterErrorCode): SwitchmasterError {
  return isSwitchmasterError(error) ? error : new SwitchmasterError(code, messageOf(error), { cause: error });
}

/**
 * Replaces switchmaster's option names in an error message with those that the user wrote. Other errors are returned
 * unchanged. The code that builds a message cannot know these names, because clients of different libraries share one
 * monitor and its errors.
 *
 * @example
 * renameOptionsInError(error, { mapAddress: 'natMap' });
 */
export function renameOptionsInError(error: Error, optionNames: Readonly<Record<string, string>>): Error {
  if (!isSwitchmasterError(error)) return error;
  const message = error.message.replace(/(?<=`)[\w.]+/g, (option) =>
    Object.hasOwn(optionNames, option) ? `${optionNames[option]}` : option,
  );
  return message === error.message ? error : withMessage(error, message);
}

/** Capitalizes a leading `sentinel` or `node`, and adds a final period. Host names and option names keep their case. */
export function toSentence(text: string): string {
  const capitalized = text.replace(
    /^(?:sentinel|node) /,
    (word) => word.charAt(0).toUpperCase() + word.slice(1),
  );
  return /[.!?]$/.test(capitalized) ? capitalized : `${capitalized}.`;
}

const wrongServerErrors = new WeakSet<Error>();

/** Marks an error that shows that the options point to the wrong kind of server. Waiting calls fail at once. */
export function markWrongServer(error: SwitchmasterError): SwitchmasterError {
  wrongServerErrors.add(error);
  return error;
}

export function isWrongServer(error: Error | undefined): boolean {
  return error !== undefined && wrongServerErrors.has(error);
}

const silenceErrors = new WeakSet<Error>();

/** Marks a timeout whose code is not `TIMED_OUT`. */
export function markSilence(error: SwitchmasterError): SwitchmasterError {
  silenceErrors.add(error);
  return error;
}

/** Whether a server has neither replied in time, nor refused or closed the connection. */
export function isSilence(error: Error | undefined): boolean {
  return isSwitchmasterError(error) && (error.code === 'TIMED_OUT' || silenceErrors.has(error));
}

const transientErrors = new WeakSet<Error>();

/** Marks the error of a server that may be usable soon, such as one that is loading its dataset. */
export function markTransient(error: SwitchmasterError): SwitchmasterError {
  transientErrors.add(error);
  return error;
}

export function isTransient(error: SwitchmasterError): boolean {
  return isSilence(error) || transientErrors.has(error);
}

/** A copy of an error, with its marks, whose message ends with `advice`. */
export function withAdvice(error: SwitchmasterError, advice: string): SwitchmasterError {
  return withMessage(error, `${toSentence(error.message)} ${advice}`);
}

function withMessage(error: SwitchmasterError, message: string): SwitchmasterError {
  const { code, cause, permanent, reason } = error;
  const copy = new SwitchmasterError(code, message, {
    permanent,
    reason,
    ...(cause !== undefined && { cause }),
  });
  for (const marked of [wrongServerErrors, silenceErrors, transientErrors])
    if (marked.has(error)) marked.add(copy);
  return copy;
}
