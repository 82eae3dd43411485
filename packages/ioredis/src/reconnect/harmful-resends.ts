import { commandInfo, isHarmlessToResend } from '@switchmaster/core/internal';
import type { Command } from '../internals.ts';

/** What some commands may have changed. */
interface Changes {
  readonly keys: Set<string>;
  /** Whether one of them names no key, like `FLUSHDB`. */
  hasUnknownKeys: boolean;
  /** Whether one of them is an `EXEC`, which has ended every `WATCH`. */
  hasExec: boolean;
}

/**
 * Of the commands that may have run, in their order, returns those that must not be resent:
 * - a command that is not harmless to resend;
 * - every command of a transaction, with its `WATCH`;
 * - a command that precedes such a write to one of its keys, because its resend would follow that write;
 * - a read that precedes any write to one of its keys, because its reply could show that write;
 * - an `EXPIRE` that precedes a write that can create its key, because its reply says whether the key exists.
 */
export function harmfulResends(commands: readonly Command[]): Set<Command> {
  const harmful = new Set<Command>();
  const later = { all: noChanges(), toValues: noChanges(), rejected: noChanges() };
  let isInTransaction = false;
  for (const command of commands.toReversed()) {
    const { kind } = commandInfo(command.name);
    if (kind === 'exec' || kind === 'discard') isInTransaction = true;
    const isHarmful =
      isInTransaction ||
      !isHarmlessToResend(command.name, command.args) ||
      isOvertaken(command, readsData(command) ? later.all : later.rejected) ||
      (setsTtl(command) && isOvertaken(command, later.toValues));
    if (isHarmful) {
      harmful.add(command);
      record(command, later.rejected);
    }
    if (!setsTtl(command)) record(command, later.toValues);
    record(command, later.all);
    if (kind === 'multi') isInTransaction = false;
  }
  return harmful;
}

function noChanges(): Changes {
  return { keys: new Set(), hasUnknownKeys: false, hasExec: false };
}

function readsData(command: Command): boolean {
  const { kind, effect, name } = commandInfo(command.name);
  return effect === 'read' || kind === 'scan' || name === 'xread';
}

function setsTtl(command: Command): boolean {
  return /^p?expire$/i.test(command.name);
}

function isOvertaken(command: Command, later: Changes): boolean {
  const { kind, effect } = commandInfo(command.name);
  if (kind === 'watch') return later.hasExec;
  if (effect !== 'write' && !readsData(command)) return false;
  const keys = keysOf(command);
  return (
    later.hasUnknownKeys || (keys.length > 0 ? keys.some((key) => later.keys.has(key)) : later.keys.size > 0)
  );
}

function record(command: Command, later: Changes): void {
  const { kind, effect } = commandInfo(command.name);
  if (kind === 'exec') later.hasExec = true;
  if (kind === 'exec' || effect !== 'write') return;
  const keys = keysOf(command);
  later.hasUnknownKeys ||= keys.length === 0;
  for (const key of keys) later.keys.add(key);
}

function keysOf(command: Command): string[] {
  return command.getKeys().map(String);
}
