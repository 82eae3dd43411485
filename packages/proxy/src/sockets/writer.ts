import { writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { handleOf } from './handle.ts';

/**
 * Writes straight to the file descriptor of a connected socket, because the stream costs more than the proxy's own work on a
 * command. The stream gets only the bytes that the system does not take at once.
 */
export class Writer {
  readonly #socket: Socket;
  readonly #fd: number;

  constructor(socket: Socket) {
    this.#socket = socket;
    this.#fd = handleOf(socket)?.fd ?? -1;
  }

  /** As `socket.write()`: after `false`, wait for `drain`. */
  write(bytes: Buffer): boolean {
    const written = this.#writeAtOnce(bytes);
    return written === bytes.length || this.#socket.write(bytes.subarray(written));
  }

  #writeAtOnce(bytes: Buffer): number {
    // The descriptor of a closed socket may belong to another client by now. Bytes that wait in the stream go first.
    if (this.#fd < 0 || !this.#socket.writable || this.#socket.writableLength > 0) return 0;
    try {
      return writeSync(this.#fd, bytes);
    } catch {
      // The connection is full or broken. The stream waits, or reports the error.
      return 0;
    }
  }
}
