import { commandInfo, isHarmlessToResend } from '@switchmaster/core/internal';
import type { PendingCommand } from '../internals.ts';
import { harmfulResends } from '../reconnect/harmful-resends.ts';
import { resendModeOf, type ResendOptions } from '../reconnect/resend-mode.ts';
import type { RetryHooks } from './retry-hooks.ts';

type Check = (commandName: string) => boolean;

/**
 * Returns a function that reports whether a write in doubt is resent. A stream that moves stays open, so ioredis cannot
 * apply its own limits. All writes of one move share one call of `retryStrategy`. `pending` has the client's commands.
 */
export function createResendCheck(
  options: RetryHooks & ResendOptions,
  pending: () => readonly PendingCommand[],
): Check {
  let check: Check | undefined;
  return (name) => {
    if (!check) void Promise.resolve().then(() => (check = undefined));
    return (check ??= checkForMove(options, pending()))(name);
  };
}

function checkForMove(options: RetryHooks & ResendOptions, pending: readonly PendingCommand[]): Check {
  if (options.maxRetriesPerRequest === 0 || !allowsFirstRetry(options)) return () => false;
  if (resendModeOf(options) === 'all') return () => true;
  // The stream passes only the name, so a write is resent if no pending write of that name would do harm.
  const namesOf = (commands: Iterable<PendingCommand>): Set<string> =>
    new Set([...commands].map(({ name }) => name.toLowerCase()));
  const [all, harmful] = [namesOf(pending), namesOf(harmfulResends(pending))];
  return (name) =>
    commandInfo(name).effect === 'write' ? all.has(name) && !harmful.has(name) : isHarmlessToResend(name, []);
}

function allowsFirstRetry(options: RetryHooks): boolean {
  try {
    // On a copy of the options, the wrapper only calls the user's hook, and schedules no retry.
    return typeof { ...options }.retryStrategy?.(1) === 'number';
  } catch {
    // An exception must not interrupt the move.
    return false;
  }
}
