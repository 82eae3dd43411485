import { harmfulResends, isHarmlessToResend } from '@switchmaster/core/internal';
import type { Command } from '../internals.ts';
import { resendModeOf, type ResendOptions } from '../reconnect/resend-mode.ts';
import type { RetryHooks } from './retry-hooks.ts';

type Check = (commandName: string, args: () => readonly string[]) => boolean;

/**
 * Returns a function that reports whether a write in doubt is resent. A stream that moves stays open, so ioredis cannot
 * apply its own limits. All writes of one move share one call of `retryStrategy`. `pending` has the client's commands.
 */
export function createResendCheck(
  options: RetryHooks & ResendOptions,
  pending: () => readonly Command[],
): Check {
  let check: Check | undefined;
  return (name, args) => {
    if (!check) void Promise.resolve().then(() => (check = undefined));
    return (check ??= checkForMove(options, pending()))(name, args);
  };
}

function checkForMove(options: RetryHooks & ResendOptions, pending: readonly Command[]): Check {
  if (options.maxRetriesPerRequest === 0 || !allowsFirstRetry(options)) return () => false;
  if (resendModeOf(options) === 'all') return () => true;
  // The stream has only the bytes of a command, so it is recognized by its name and first argument.
  const harmful = new Set([...harmfulResends(pending)].map(signatureOf));
  return (name, readArgs) => {
    const args = readArgs();
    return isHarmlessToResend(name, args) && !harmful.has(`${name} ${args[0] ?? ''}`);
  };
}

function signatureOf({ name, args: [first = ''] }: Command): string {
  return `${name.toLowerCase()} ${Buffer.from(first as string).toString('latin1')}`;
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
