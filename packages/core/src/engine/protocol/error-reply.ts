import { errorBrand } from '../../cross-copy.ts';
import { SwitchmasterError, type SwitchmasterErrorCode } from '../../errors.ts';

/** Encodes an error of the engine as `-CODE switchmaster: message`. */
export function errorReply(code: SwitchmasterErrorCode, message: string): Buffer {
  return Buffer.from(`-${code} switchmaster: ${message.replaceAll(/\s+/g, ' ')}\r\n`);
}

/**
 * A failover stream reports its own errors as error replies. This turns the error that a client library made of such a
 * reply into a {@link SwitchmasterError}, in place, and returns whether it did.
 *
 * @example
 * client.set('key', 'value').catch((error) => restoreError(error) && console.log(error.code)); // IN_DOUBT
 */
export function restoreError(error: unknown): error is SwitchmasterError {
  if (!(error instanceof Error)) return false;
  const [, code, message] = /\b([A-Z_]{6,}):? switchmaster: (.*)/.exec(error.message) ?? [];
  if (code === undefined || message === undefined) return false;
  Object.setPrototypeOf(error, SwitchmasterError.prototype);
  Object.defineProperty(error, errorBrand, { value: true });
  Object.assign(error, { name: 'SwitchmasterError', code, message });
  return true;
}
