import { isInDoubt, isSwitchmasterError, SwitchmasterError, type SwitchmasterErrorCode } from '../errors.ts';
import { classifyServerError, isDemotion } from './server-errors.ts';

/** These errors have no code, and core cannot import their classes. */
const libraryMessages = [
  // ioredis and iovalkey
  /^Command timed out$/,
  /^Connection is closed\.$/,
  /^Stream isn't writeable and enableOfflineQueue/,
  /^Reached the max retries per request limit/,
  /^Command aborted due to connection close$/,
  // node-redis
  /^Command timed out after \d+ms waiting (?:to be sent|for a reply)/,
  /^(?:The client is (?:closed|offline)|Disconnects client|The queue is full)$/,
  /^Socket closed unexpectedly$/,
  /^Timeout waiting for a client(?: after [\d.]+ms)?$/,
  // both
  /^Socket timeout(?: timeout)?\. Expecting data/,
];

const glideClasses = new Set(['TimeoutError', 'ConnectionError', 'ClosingError', 'CircuitBreakerError']);

/**
 * Whether a command has failed because Redis is unavailable, so that the same call may succeed later. Use it to choose
 * between the HTTP statuses 503 and 500. **A write that has failed in this way may have run.**
 *
 * It recognizes the errors of the adapters' clients, which are ioredis, iovalkey, node-redis and GLIDE:
 *
 * - a timeout, a lost connection, or a client that is offline or closed;
 * - Redis' replies `NOREPLICAS`, `BUSY`, `LOADING` and `MASTERDOWN`;
 * - `IN_DOUBT`, and every other {@link SwitchmasterError} that is not `permanent`.
 *
 * It returns `false` for anything else, such as `WRONGTYPE`, `OOM` or a rejected password.
 *
 * @example
 * try {
 *   await redis.set('greeting', 'hello');
 * } catch (error) {
 *   response.writeHead(isUnavailable(error) ? 503 : 500).end();
 * }
 */
export function isUnavailable(error: unknown): boolean {
  return Error.isError(error) && (isOutage(error) || hasOnlyUnavailableParts(error));
}

function isOutage(error: Error): boolean {
  if (isSwitchmasterError(error)) return !isPermanent(error);
  if (isInDoubt(error)) return true;
  // An application's error can have any `message`, such as a validation result.
  return typeof error.message === 'string' && (isUnavailableReply(error.message) || isLibraryError(error));
}

/** An error that was restored from a reply has only its code. */
function isPermanent({ code, permanent }: { code: SwitchmasterErrorCode; permanent?: boolean }): boolean {
  return permanent ?? new SwitchmasterError(code, '').permanent;
}

function isUnavailableReply(message: string): boolean {
  // GLIDE puts a colon after the code.
  const reply = message.replace(/^([A-Z_]+):/, '$1');
  // A client without an adapter gets the error replies of a stream or of the proxy.
  const code = /^([A-Z_]+) switchmaster: /.exec(reply)?.[1] as SwitchmasterErrorCode | undefined;
  if (code) return !isPermanent({ code });
  // In a failover, `READONLY` does not reach the caller. It means that the caller has written to a replica.
  return /^BUSY \w+ is busy/.test(reply) || (classifyServerError(reply) !== undefined && !isDemotion(reply));
}

function isLibraryError(error: Error): boolean {
  const classes = classNamesOf(error);
  if (classes.includes('ValkeyError')) return glideClasses.has(error.name);
  // Many libraries have a `TimeoutError`. That of node-redis 5 has no message.
  if (error.message === '') return classes[0] === 'TimeoutError' && error.name === 'Error';
  return libraryMessages.some((pattern) => pattern.test(error.message));
}

/** The error of a transaction has those of its commands: ioredis in `previousErrors`, and node-redis in `replies`. */
function hasOnlyUnavailableParts(error: Error & { previousErrors?: unknown; replies?: unknown }): boolean {
  const parts = error.previousErrors ?? error.replies;
  const errors = Array.isArray(parts) ? parts.filter((part) => Error.isError(part)) : [];
  return errors.length > 0 && errors.every(isOutage);
}

function classNamesOf(value: object): (string | undefined)[] {
  const prototype: { readonly constructor?: { readonly name: string } } | null =
    Reflect.getPrototypeOf(value);
  return prototype ? [prototype.constructor?.name, ...classNamesOf(prototype)] : [];
}
