import { cacheClients } from '@switchmaster/core/internal';

/** Which commands are resent although they may have run. */
export type ResendMode = 'all' | 'harmless' | 'none';

export interface ResendOptions {
  readonly autoResendUnfulfilledCommands?: unknown;
  readonly maxRetriesPerRequest?: unknown;
}

/**
 * The default of `createRedis()` for `autoResendUnfulfilledCommands`. Copies of the options keep it, and it is truthy, so that ioredis
 * resends the commands that the adapter leaves in its queue.
 */
export const harmlessOnly = 'harmless';

export function resendModeOf(options: ResendOptions): ResendMode {
  const { autoResendUnfulfilledCommands: resends, maxRetriesPerRequest } = options;
  if (!resends) return 'none';
  // BullMQ's workers set `null`, and record a finished job as failed if a write is rejected.
  return resends === harmlessOnly && maxRetriesPerRequest !== null ? 'harmless' : 'all';
}

/** Ends the message of a command that the mode has rejected. Libraries rely on resending, and do not handle `IN_DOUBT`. */
export const resendHint = ' If a library uses this client, set `autoResendUnfulfilledCommands: true`.';

/**
 * Removes the hint if a cache store uses the client, which must then not resend. That is decided for each error, because
 * a store can get a client whose stream already has the hint.
 */
export function removeHintOfCacheClient(options: object, error: Error): void {
  if (!cacheClients.has(options) || !error.message.endsWith(resendHint)) return;
  if (error.stack !== undefined) error.stack = error.stack.replace(resendHint, '');
  error.message = error.message.slice(0, -resendHint.length);
}
