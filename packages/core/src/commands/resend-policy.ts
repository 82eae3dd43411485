import { isSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { classifyServerError } from './server-errors.ts';

/* The rules for the commands of a lost connection. The engine and each adapter apply them to their own queue. */

/** How often a command that may have run is resent. One that crashes its server must not be resent indefinitely. */
export const maxResends = 16;

/** A command that has been blocked for this long has not ended its connection. */
export const blockedMs = 1000;

/**
 * A caller that has had a rejection in a transaction may never send `EXEC` or `DISCARD`. Once the client is ready again,
 * further commands count as part of that transaction for this long.
 */
export const abortedTransactionMs = 3000;

/** Whether an error says that a command has had no effect. That is misleading if an earlier attempt may have run. */
export function impliesNoEffect(error: Error): boolean {
  if (isSwitchmasterError(error)) return error.code !== 'IN_DOUBT';
  return classifyServerError(error.message) !== undefined || error.message.startsWith('EXECABORT');
}

/** `hint` is appended to the message. */
export function inDoubtError(
  command: string,
  { hint = '', ...options }: ErrorOptions & { readonly hint?: string } = {},
): SwitchmasterError {
  const message = `The connection was lost, so whether ${command.toUpperCase()} took effect is unknown. Check before you retry it.${hint}`;
  return new SwitchmasterError('IN_DOUBT', message, options);
}
