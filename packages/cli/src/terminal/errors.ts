import { isSwitchmasterError } from '@switchmaster/core';
import { CommanderError } from 'commander';
import type { Context } from './context.ts';
import { exitCodes, type ExitCode } from './exit-code.ts';

/** Invalid input. The message is one line: where the value was set, what was expected and what was found. */
export class UsageError extends Error {
  override readonly name: string = 'UsageError';
}

/** Runs one of core's setting parsers, and turns its error into a `UsageError`. */
export function asUsage<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!isSwitchmasterError(cause)) throw cause;
    throw new UsageError(cause.message.replace(/^`(.*?)`: /s, '$1: '), { cause });
  }
}

export function exitCodeOf(error: unknown, interrupt: AbortSignal): ExitCode {
  // Commander also throws after printing help or the version.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
  if (interrupt.aborted) return exitCodes.interrupted;
  if (error instanceof UsageError) return exitCodes.usage;
  if (!isSwitchmasterError(error)) return exitCodes.failed;
  return error.code === 'INVALID_OPTION' ? exitCodes.usage : exitCodes.unreachable;
}

/** An error's message, with core's option names replaced by flags and variables. */
export function messageOf(error: unknown, context: Pick<Context, 'translate' | 'unreachableHint'>): string {
  if (!isSwitchmasterError(error)) return error instanceof Error ? error.message : String(error);
  const message = context.translate(error.message);
  const isUnreachable = error.code === 'SENTINELS_UNREACHABLE' || error.code === 'TIMED_OUT';
  return isUnreachable && context.unreachableHint ? `${message} ${context.unreachableHint}` : message;
}

/** Commander quotes the argument that it rejects, which may be a URL or a connection string. */
export function withoutPasswords(message: string, argv: readonly string[]): string {
  return argv.reduce((text, arg) => {
    const [secret, start] = /(:\/\/|password=).+/is.exec(arg) ?? [];
    return secret === undefined ? text : text.replaceAll(secret, `${start}...`);
  }, message);
}

/** The `--json` output for an error. `code` is one of core's codes, `USAGE`, `INTERRUPTED` or `FAILED`. */
export function errorJson(error: unknown, message: string, interrupt: AbortSignal): object {
  return { error: { code: codeOf(error, interrupt), message: message.replace(/^error: /, '') } };
}

function codeOf(error: unknown, interrupt: AbortSignal): string {
  const exitCode = exitCodeOf(error, interrupt);
  if (exitCode === exitCodes.interrupted) return 'INTERRUPTED';
  if (exitCode === exitCodes.usage) return 'USAGE';
  return isSwitchmasterError(error) ? error.code : 'FAILED';
}
