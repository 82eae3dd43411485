import { commandInfo, debug } from '@switchmaster/core/internal';
import type { Command } from '../internals.ts';

/** An unknown name is not printed, because it may be a misplaced key or value. */
export function logDecision(action: 'resend' | 'reject' | 'skip', { name }: Command, reason: string): void {
  debug?.(`ioredis: ${action} ${commandInfo(name).isKnown ? name.toUpperCase() : 'a command'}: ${reason}`);
}

export function rejectBecause(reason: string, command: Command, error: Error): void {
  logDecision('reject', command, reason);
  command.reject(error);
}
