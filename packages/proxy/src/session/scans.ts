import { ScanCursors } from '@switchmaster/core';
import { cursorPosition } from '@switchmaster/core/adapter';
import { encode } from '../wire/command.ts';

/** `bytes` replaces the first `length` bytes of a message. */
export interface Instead {
  readonly bytes: Buffer;
  readonly length: number;
}

/** `SCAN` and the like at one server. A cursor means nothing to another one, so there the scan begins again. */
export class Scans {
  readonly #cursors: ScanCursors;

  constructor(server: ConstructorParameters<typeof ScanCursors>[0]) {
    this.#cursors = new ScanCursors(server);
  }

  /** What to send in place of the command. */
  ask(words: readonly string[]): Buffer {
    return encode(words.with(placeIn(words), this.#toSend(words[placeIn(words)] ?? '')));
  }

  /** The beginning of the answer, with a cursor that says where it came from. */
  answer(words: readonly string[], cursor: string): Instead {
    const marked = this.#cursors.toClient(cursor, words[placeIn(words)] ?? '');
    return { bytes: begin(marked), length: begin(cursor).length };
  }

  /** A scan that began again too often gets the server's error for a wrong cursor. */
  #toSend(given: string): string {
    try {
      return this.#cursors.toServer(given);
    } catch {
      return 'interrupted';
    }
  }
}

function placeIn([name = '']: readonly string[]): number {
  return 1 + (cursorPosition(name) ?? 0);
}

function begin(cursor: string): Buffer {
  return Buffer.from(`*2\r\n$${cursor.length}\r\n${cursor}\r\n`);
}
