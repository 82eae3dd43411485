import type { ScanCursors } from '@switchmaster/core';
import { cursorPosition } from '@switchmaster/core/adapter';
import { late } from './late.ts';
import type { Chunk } from './socket.ts';

/**
 * A page of a scan, as `SCAN` and `HSCAN` give them. Its cursor means something only to the server that gave it, so it is
 * decided when it is written whether the scan goes on there or begins again.
 */
export class Page {
  /** The command as node-redis is to be given it. */
  readonly args: readonly Chunk[];
  readonly #given: string;
  #cursors: ScanCursors | undefined;
  #refusal: Error | undefined;

  static of(args: readonly Chunk[]): Page | undefined {
    const position = isScan.test(String(args[0])) ? cursorPosition(String(args[0])) : undefined;
    const given = position === undefined ? undefined : args[position + 1];
    return position === undefined || given === undefined ? undefined : new Page(args, position + 1, given);
  }

  constructor(args: readonly Chunk[], position: number, given: Chunk) {
    this.#given = String(given);
    const cursor = late(given, ({ cursors }) => this.#toSend(cursors));
    this.args = args.with(position, cursor);
  }

  /** Turns the server's answer into the answer for the program. */
  answered(reply: unknown): unknown {
    if (this.#refusal) throw this.#refusal;
    if (!this.#cursors || !Array.isArray(reply)) return reply;
    const [next, ...page] = reply as unknown[];
    const cursor = this.#cursors.toClient(String(next), this.#given);
    return [Buffer.isBuffer(next) ? Buffer.from(cursor) : cursor, ...page];
  }

  /** As many digits as there are in the given cursor, since their number is on the wire already. */
  #toSend(cursors: ScanCursors): string {
    this.#cursors = cursors;
    try {
      return cursors.toServer(this.#given).padStart(this.#given.length, '0');
    } catch (error) {
      // An error here would leave the command half written.
      this.#refusal = error as Error;
      return this.#given;
    }
  }
}

/** Almost no command is a scan, and this check is quicker than a lookup. */
const isScan = /scan$/i;
