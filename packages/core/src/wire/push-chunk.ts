import type { Readable } from 'node:stream';

/**
 * Like `stream.push(chunk)`, but emits `data` directly on a flowing stream, which saves a tick per chunk.
 *
 * @example
 * connection.on('data', (chunk) => pushChunk(socket, chunk) || connection.pause());
 */
export function pushChunk(stream: Readable, chunk: Buffer): boolean {
  const isFlowing =
    stream.readableFlowing === true && stream.readableLength === 0 && !stream.readableEncoding;
  return (isFlowing && stream.emit('data', chunk)) || stream.push(chunk);
}
