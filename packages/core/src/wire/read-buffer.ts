import type { Readable } from 'node:stream';

/**
 * All sockets read into this buffer (option `onread`), and copy the bytes out. Otherwise Node.js makes a buffer of 64
 * KiB for each read, which is more than a twentieth of the cost of a short Redis command.
 */
export const readBuffer: Buffer = Buffer.allocUnsafeSlow(64 * 1024);

export function copyChunk(length: number): Buffer {
  const chunk = Buffer.allocUnsafe(length);
  if (length > fewBytes) readBuffer.copy(chunk, 0, 0, length);
  else for (let at = 0; at < length; at++) chunk[at] = readBuffer[at] ?? 0;
  return chunk;
}

/** A loop copies so many bytes faster than `copy()`, which makes a view first. */
const fewBytes = 64;

/**
 * Does what `stream.push(chunk)` does. A stream that flows is spared the tick in which it would ask for more.
 *
 * @example
 * connection.on('data', (chunk) => deliver(socket, chunk) || connection.pause());
 */
export function pushChunk(stream: Readable, chunk: Buffer): boolean {
  const flows = stream.readableFlowing === true && stream.readableLength === 0 && !stream.readableEncoding;
  return (flows && stream.emit('data', chunk)) || stream.push(chunk);
}
