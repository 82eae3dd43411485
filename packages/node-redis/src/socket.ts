import { Socket } from 'node:net';
import type { Duplex, DuplexOptions } from 'node:stream';

/** Connects a socket of node-redis with a real connection. Its methods are those that a stream asks of its implementer. */
export interface Line {
  /** There is room for more to be read. */
  read(): void;
  /** The socket was destroyed. */
  close(error: Error | undefined): void;
}

export type Chunk = string | Uint8Array;

const lines = new WeakMap<Duplex, Line>();

/**
 * Options for the constructor of a stream: one that dials nobody, and leads where its line does. node-redis hands its
 * option `socket` to `net.createConnection()`, and that to the stream.
 */
export function ledBy(lead: (socket: Socket) => Line | undefined): DuplexOptions {
  return {
    construct(done) {
      const line = this.destroyed ? undefined : lead(this as Socket);
      if (line) lines.set(this, line);
      done();
    },
    read() {
      lines.get(this)?.read();
    },
    destroy(error, done) {
      lines.get(this)?.close(error ?? undefined);
      // What node-redis has made is a net.Socket still, with a timer and a handle of its own.
      Socket.prototype['_destroy'].call(this as Socket, error, done);
    },
  };
}
