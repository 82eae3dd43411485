import { Socket } from 'node:net';
import { takeHandle } from './handle.ts';

/** All clients are read into this buffer. Otherwise Node.js allocates 64 KiB for each read, a tenth of a command's cost. */
const buffer = Buffer.allocUnsafeSlow(64 * 1024);
/** Views of the buffer's first bytes, by length. Making a view costs more than copying a short command. */
const views = Array.from({ length: 512 }, (_, length) => buffer.subarray(0, length));

/**
 * Passes the bytes of an accepted connection to `receive`, and returns the socket to use from now on. A server of Node.js has
 * no option `onread`, so a second socket takes over the connection.
 */
export function readInto(accepted: Socket, receive: (chunk: Buffer) => void): Socket {
  const handle = takeHandle(accepted);
  if (!handle) return accepted.on('data', receive);
  const callback = (length: number): boolean => {
    const chunk = Buffer.allocUnsafe(length);
    chunk.set(views[length] ?? buffer.subarray(0, length));
    receive(chunk);
    return true;
  };
  const client = new Socket({ handle, allowHalfOpen: true, onread: { buffer, callback } } as object);
  // The server counts `accepted` as open until it is destroyed.
  return client.once('close', () => accepted.destroy());
}
