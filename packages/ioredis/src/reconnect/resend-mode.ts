/** Which commands are resent although they may have run. */
export type ResendMode = 'all' | 'harmless' | 'none';

export interface ResendOptions {
  autoResendUnfulfilledCommands?: unknown;
  readonly maxRetriesPerRequest?: unknown;
}

/**
 * Our default for `autoResendUnfulfilledCommands`. Copies of the options keep it, and it is truthy, so that ioredis
 * resends the commands that the adapter leaves in its queue.
 */
export const harmlessOnly = 'harmless';

export function resendModeOf(options: ResendOptions): ResendMode {
  const { autoResendUnfulfilledCommands: resends, maxRetriesPerRequest } = options;
  if (!resends) return 'none';
  // BullMQ's workers set `null`, and record a finished job as failed if a write is rejected.
  return resends === harmlessOnly && maxRetriesPerRequest !== null ? 'harmless' : 'all';
}

/** These precede the option in ioredis' defaults. Only its own Sentinel support uses them, but some may be left over. */
const earlierDefaults = ['sentinels', 'sentinelReconnectStrategy', 'natMap', 'updateSentinels'];

/**
 * Replaces ioredis' default in the options that it has parsed. ioredis appends its defaults to the application's
 * options, so the option is a default if it follows all of {@link earlierDefaults}.
 * `sentinelConnection()` cannot supply the value, because spreading it could overwrite the application's.
 */
export function replaceResendDefault(options: ResendOptions): void {
  const names = Object.keys(options);
  const position = names.indexOf('autoResendUnfulfilledCommands');
  const isDefault = earlierDefaults.every((name) => names.indexOf(name) < position);
  if (isDefault && options.autoResendUnfulfilledCommands)
    options.autoResendUnfulfilledCommands = harmlessOnly;
}
