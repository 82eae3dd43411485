import type { Socket } from 'node:net';
import { SwitchmasterError } from '../errors.ts';

const positions: ReadonlyMap<string, number> = new Map([
  ['scan', 0],
  ['hscan', 1],
  ['sscan', 1],
  ['zscan', 1],
]);

/** Which argument of a command is a cursor: 0 for `SCAN`, 1 for `HSCAN`; `undefined` for commands without one. */
export function cursorPosition(command: string): number | undefined {
  return positions.get(command.toLowerCase());
}

/** A cursor is the number of a bucket, so it is far below this. */
const endOfCursor = 2 ** 32;
const mostRestarts = 7;
/** From its lowest bits up, a marked cursor has the server's cursor, the number of restarts and the server's mark. */
const endOfRestarts = endOfCursor * (mostRestarts + 1);
/** A marked cursor must be a safe integer. */
const endOfMark = 2 ** 53 / endOfRestarts;

interface Marked {
  readonly mark: number;
  readonly restarts: number;
}

/**
 * A cursor means nothing to another server, which would leave out keys. So the cursors that a program gets are marked
 * with their server, and a scan that comes to another server begins there again: it repeats keys and omits none. A server
 * ignores the marks, so a program may give a marked cursor to any client, or store it.
 *
 * @example
 * const cursors = new ScanCursors(socket); // one for each connection
 * const [next, keys] = await send('SCAN', cursors.toServer(given));
 * return [cursors.toClient(next, given), keys];
 */
export class ScanCursors {
  readonly #mark: number;
  /** The server's own cursors are so large that they look like marked ones. */
  #isUnmarked = false;

  constructor({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>) {
    this.#mark = markOf(`${remoteAddress} ${remotePort}`);
  }

  /**
   * Turns a program's cursor into the cursor for this server.
   *
   * @throws SwitchmasterError `SCAN_INTERRUPTED` where the scan has begun again too often: it would never end.
   */
  toServer(given: string): string {
    const marked = this.#isUnmarked ? undefined : marksOf(given);
    if (!marked) return given;
    if (marked.mark === this.#mark) return `${Number(given) % endOfCursor}`;
    if (marked.restarts < mostRestarts) return '0';
    const message = `the scan was begun again ${mostRestarts} times, since its server changed each time: begin it anew with the cursor 0`;
    throw new SwitchmasterError('SCAN_INTERRUPTED', message);
  }

  /** Marks the server's cursor for the program. `given` is the program's previous cursor. */
  toClient(answered: string, given: string): string {
    if (!isCursor(answered)) return answered;
    const cursor = Number(answered);
    if (cursor >= endOfCursor) this.#isUnmarked = true;
    if (this.#isUnmarked) return answered;
    const { mark, restarts } = marksOf(given) ?? { mark: this.#mark, restarts: 0 };
    const now = mark === this.#mark ? restarts : restarts + 1;
    return `${this.#mark * endOfRestarts + now * endOfCursor + cursor}`;
  }

  /** @deprecated Use {@link toServer}. */
  toSend(cursor: string): string {
    return this.toServer(cursor);
  }

  /** @deprecated Use {@link toClient}. */
  toReturn(next: string, previous: string): string {
    return this.toClient(next, previous);
  }
}

/** `0` begins and ends a scan, so it is never marked. */
function isCursor(text: string): boolean {
  return /^[1-9]\d*$/.test(text);
}

function marksOf(given: string): Marked | undefined {
  const value = isCursor(given) ? Number(given) : 0;
  if (value < endOfRestarts || value > Number.MAX_SAFE_INTEGER) return undefined;
  const restarts = Math.floor(value / endOfCursor) % (mostRestarts + 1);
  return { mark: Math.floor(value / endOfRestarts), restarts };
}

/** A server has the same mark in every process. A mark is never 0. */
function markOf(server: string): number {
  let hash = 0x811c9dc5;
  for (const letter of server) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193) >>> 0;
  return (hash % (endOfMark - 1)) + 1;
}
