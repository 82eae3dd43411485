import type { OnReadOpts, Socket } from 'node:net';
import { isNode } from '../runtime.ts';
import { pushChunk } from './push-chunk.ts';

const buffer = Buffer.allocUnsafeSlow(64 * 1024);

/** Up to this length, a loop is faster than `copy()`, which creates a view first. */
const maxLoopBytes = 64;

/**
 * Socket options that make all sockets read into one buffer. The socket still emits `data`. Node.js otherwise allocates
 * 64 KiB for each read, which is a tenth of the time of a short command. Bun does not fill the buffer, so other
 * runtimes get no options.
 */
export function sharedReadBuffer(socket: () => Socket): { readonly onread?: OnReadOpts } {
  return isNode ? { onread: { buffer, callback: (length) => pushChunk(socket(), copy(length)) } } : {};
}

function copy(length: number): Buffer {
  const chunk = Buffer.allocUnsafe(length);
  if (length > maxLoopBytes) buffer.copy(chunk, 0, 0, length);
  else for (let at = 0; at < length; at++) chunk[at] = buffer[at] ?? 0;
  return chunk;
}
