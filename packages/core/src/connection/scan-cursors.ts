import type { Socket } from 'node:net';
import { SwitchmasterError } from '../errors.ts';
import { fnv1a } from '../fnv.ts';

const positions: ReadonlyMap<string, number> = new Map([
  ['scan', 0],
  ['hscan', 1],
  ['sscan', 1],
  ['zscan', 1],
  ['phscan', 2],
]);

/** Returns the index of a command's cursor argument: 0 for `SCAN`, 1 for `HSCAN`, `undefined` if it has none. */
export function cursorPosition(command: string): number | undefined {
  return positions.get(command.toLowerCase());
}

/** A server's cursor is a hash table index, so it is far below this. */
const endOfCursor = 2 ** 32;
const maxRestarts = 7;
/** From the lowest bits up, a tagged cursor holds the server's cursor, the number of restarts and the server's tag. */
const endOfRestarts = endOfCursor * (maxRestarts + 1);
/** A tagged cursor must be a safe integer. */
const endOfTag = 2 ** 53 / endOfRestarts;

interface Tagged {
  readonly tag: number;
  readonly restarts: number;
}

/**
 * Makes `SCAN`, `HSCAN`, `SSCAN`, `ZSCAN` and `PHSCAN` safe across a failover. A cursor from one server would skip keys on
 * another, so each cursor is tagged with its server, and the scan restarts when the server changes. It may then return
 * keys twice, but misses none. Servers ignore the tag, so a tagged cursor can be stored or passed to any client.
 *
 * @example
 * const cursors = new ScanCursors(socket); // one per connection
 * const [next, keys] = await send('SCAN', cursors.toServer(cursor));
 * return [cursors.toClient(next, cursor), keys];
 */
export class ScanCursors {
  readonly #tag: number;
  /** This server's own cursors are so large that they look like tagged ones. */
  #isTaggingOff = false;

  constructor({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>) {
    this.#tag = tagOf(`${remoteAddress} ${remotePort}`);
  }

  /**
   * Converts the application's cursor to one for this server.
   *
   * @throws SwitchmasterError `SCAN_INTERRUPTED` if the scan has restarted so often that it may never finish.
   */
  toServer(cursor: string): string {
    const tagged = this.#isTaggingOff ? undefined : parseTag(cursor);
    if (!tagged) return cursor;
    if (tagged.tag === this.#tag) return `${Number(cursor) % endOfCursor}`;
    if (tagged.restarts < maxRestarts) return '0';
    const message = `The scan restarted ${maxRestarts} times because its server kept changing. Start it again with cursor 0.`;
    throw new SwitchmasterError('SCAN_INTERRUPTED', message);
  }

  /** Tags the server's cursor for the application. `previous` is the cursor that the application passed. */
  toClient(next: string, previous: string): string {
    if (!isCursor(next)) return next;
    const cursor = Number(next);
    if (cursor >= endOfCursor) this.#isTaggingOff = true;
    if (this.#isTaggingOff) return next;
    const { tag, restarts } = parseTag(previous) ?? { tag: this.#tag, restarts: 0 };
    const totalRestarts = tag === this.#tag ? restarts : restarts + 1;
    return `${this.#tag * endOfRestarts + totalRestarts * endOfCursor + cursor}`;
  }
}

/** `0` starts and ends a scan, so it is never tagged. */
function isCursor(text: string): boolean {
  return /^[1-9]\d*$/.test(text);
}

function parseTag(cursor: string): Tagged | undefined {
  const value = isCursor(cursor) ? Number(cursor) : 0;
  if (value < endOfRestarts || value > Number.MAX_SAFE_INTEGER) return undefined;
  const restarts = Math.floor(value / endOfCursor) % (maxRestarts + 1);
  return { tag: Math.floor(value / endOfRestarts), restarts };
}

/** A hash, so that a server has the same tag in every process. Never 0. */
function tagOf(server: string): number {
  return ((fnv1a(server) >>> 0) % (endOfTag - 1)) + 1;
}
