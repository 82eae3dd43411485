import type { ScanCursors } from '@switchmaster/core';
import type { Chunk } from './socket.ts';

/** The connection that an argument is being written to. */
export interface Writer {
  /** The cursors of its server. */
  readonly cursors: ScanCursors;
  /** Writes this number of commands together, beginning with the current command. */
  beginPipeline(commands: number): void;
  /** Ends the batch after the current command. */
  endBatch(): void;
  /** Writes `DISCARD` in place of the current transaction's `EXEC`. */
  discardTransaction(): void;
}

/** Returns the replacement of an argument. It must be equally long, since the length is written already. */
type Decide = (writer: Writer, given: Chunk) => Chunk;

const decisions = new WeakMap<Uint8Array, (writer: Writer) => Chunk>();

/**
 * A command may wait, and leave on another connection than it was given on. So some arguments are decided when they are
 * written: node-redis writes bytes as the very object that it was given, by which {@link written} recognises them.
 */
export function late(given: Chunk, decide: Decide): Buffer {
  const mark =
    typeof given === 'string'
      ? Buffer.from(given)
      : Buffer.from(given.buffer, given.byteOffset, given.length);
  decisions.set(mark, (writer) => decide(writer, written(given, writer)));
  return mark;
}

/** What is to be written for a part of a command. */
export function written(part: Chunk, writer: Writer): Chunk {
  return typeof part === 'string' ? part : (decisions.get(part)?.(writer) ?? part);
}
