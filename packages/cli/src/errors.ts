import { isSwitchmasterError } from '@switchmaster/core';
import { CommanderError } from 'commander';
import type { Context } from './context.ts';
import { exitCodes, type ExitCode } from './exit-code.ts';

/** Wrong input. The message is one line: where the value was given, what was expected and what came. */
export class UsageError extends Error {
  override readonly name: string = 'UsageError';
}

/** Runs one of core's readers of settings. Its error names a flag or a variable, which needs no backticks here. */
export function asUsage<T>(read: () => T): T {
  try {
    return read();
  } catch (cause) {
    if (!isSwitchmasterError(cause)) throw cause;
    throw new UsageError(cause.message.replace(/^`(.*?)`: /s, '$1: '), { cause });
  }
}

export function exitCodeOf(error: unknown, interrupt: AbortSignal): ExitCode {
  // Help and the version end a run in this way, too.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage;
  if (interrupt.aborted) return exitCodes.interrupted;
  if (error instanceof UsageError) return exitCodes.usage;
  if (!isSwitchmasterError(error)) return exitCodes.failed;
  return error.code === 'INVALID_OPTION' ? exitCodes.usage : exitCodes.unreachable;
}

/** Messages of core name options, which are translated into flags and variables. */
export function messageOf(error: unknown, { translate }: Pick<Context, 'translate'>): string {
  if (isSwitchmasterError(error)) return translate(error.message);
  return error instanceof Error ? error.message : String(error);
}

/** What `--json` prints in place of a result. `code` is one of core's, `USAGE`, `INTERRUPTED` or `FAILED`. */
export function errorJson(error: unknown, message: string, interrupt: AbortSignal): object {
  return { error: { code: codeOf(error, interrupt), message: message.replace(/^error: /, '') } };
}

function codeOf(error: unknown, interrupt: AbortSignal): string {
  const exitCode = exitCodeOf(error, interrupt);
  if (exitCode === exitCodes.interrupted) return 'INTERRUPTED';
  if (exitCode === exitCodes.usage) return 'USAGE';
  return isSwitchmasterError(error) ? error.code : 'FAILED';
}
