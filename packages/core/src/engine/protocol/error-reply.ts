import { errorBrand } from '../../cross-copy.ts';
import { messageOf, SwitchmasterError, type SwitchmasterErrorCode } from '../../errors.ts';

/** Encodes an error of the engine as `-CODE switchmaster: message`. */
export function errorReply(code: SwitchmasterErrorCode, message: string): Buffer {
  return Buffer.from(`-${code} switchmaster: ${message.replaceAll(/\s+/g, ' ')}\r\n`);
}

/**
 * A failover stream reports its own errors as RESP error replies, which the client library wraps in its own error
 * class. This function converts such an error into a {@link SwitchmasterError} in place. Returns `false` for any other
 * error.
 *
 * @example
 * client.set('key', 'value').catch((error) => restoreError(error) && console.log(error.code)); // IN_DOUBT
 */
export function restoreError(error: unknown): error is SwitchmasterError {
  if (!(error instanceof Error)) return false;
  const [, code, message] = /\b([A-Z_]{6,}):? switchmaster: (.*)/.exec(messageOf(error)) ?? [];
  if (code === undefined || message === undefined) return false;
  Object.setPrototypeOf(error, SwitchmasterError.prototype);
  Object.defineProperty(error, errorBrand, { value: true });
  Object.assign(error, { name: 'SwitchmasterError', code, message });
  return true;
}
