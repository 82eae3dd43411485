import { getHeapStatistics } from 'node:v8';
import { shared } from './cross-copy.ts';
import { SwitchmasterError } from './errors.ts';

/*
 * A hold can last for 30 s or more, while a plain client would keep sending. So the memory of the commands that holds
 * have queued is limited, with one total for the process. Callers reserve memory only while their commands are held.
 */

const memory = shared('hold-limit', () => ({ reserved: 0, limit: getHeapStatistics().heap_size_limit / 4 }));

/** What a pending command takes apart from its arguments: its objects, promises and timer. */
const overheadBytes = 1024;

/** Bounds the work for an argument that refers to itself. */
const maxDepth = 6;

/** Estimates the memory of queued commands from their arguments, which may be nested in arrays and objects. */
export function heldBytesOf(args: unknown, commands: number = 1): number {
  return commands * overheadBytes + sizeOf(args, 0);
}

/** Reserves memory, unless the limit has been reached. The last reservation may exceed it, so no command is too large. */
export function reserveHeldBytes(bytes: number): boolean {
  if (memory.reserved >= memory.limit) return false;
  memory.reserved += bytes;
  return true;
}

/** Call this once for each reservation, when its command has a result. */
export function releaseHeldBytes(bytes: number): void {
  memory.reserved -= bytes;
}

/** The error for a command whose reservation was refused. */
export function holdLimitError(): SwitchmasterError {
  const megabytes = Math.round(memory.limit / 1024 / 1024);
  return new SwitchmasterError(
    'HOLD_LIMIT',
    `The command has not run, because commands that wait for a failover already take ${megabytes} MB, ` +
      "a quarter of the heap's limit. Retry it later, or set a shorter command timeout.",
  );
}

function sizeOf(value: unknown, depth: number): number {
  if (typeof value === 'string') return value.length;
  if (ArrayBuffer.isView(value)) return value.byteLength;
  if (typeof value !== 'object' || value === null || depth === maxDepth) return 0;
  const parts: unknown[] = value instanceof Map || value instanceof Set ? [...value] : Object.values(value);
  return parts.reduce((sum: number, part) => sum + sizeOf(part, depth + 1), 0);
}
