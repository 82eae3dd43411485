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

/**
 * Ends the message of a command that the mode has rejected. Libraries rely on resending, and do not handle `IN_DOUBT`. The
 * cache store resends by itself.
 */
export const resendHint =
  " If a library other than switchmaster's cache store uses this client, set `autoResendUnfulfilledCommands: true`.";
