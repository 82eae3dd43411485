import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { stat, unlink } from 'node:fs/promises';
import { connect, type Server } from 'node:net';
import type { BoundAddress } from './options.ts';

/** Resolves when the server listens. Replaces the file of a Unix socket on which no process listens any more. */
export async function bind(server: Server, address: BoundAddress, socketMode?: number): Promise<void> {
  if ('path' in address && (await isStaleSocket(address.path))) await unlink(address.path);
  server.listen(address);
  await once(server, 'listening');
  // Synchronously, so that no client is accepted first.
  if ('path' in address && socketMode !== undefined) chmodSync(address.path, socketMode);
}

export function boundAddress(server: Server): BoundAddress {
  const bound = server.address();
  if (bound === null) throw new Error('The server is not listening.');
  return typeof bound === 'string' ? { path: bound } : { host: bound.address, port: bound.port };
}

async function isStaleSocket(path: string): Promise<boolean> {
  // A regular file refuses connections too. If the path is unusable, `listen()` reports why.
  const file = await stat(path).catch(() => undefined);
  if (!file?.isSocket()) return false;
  const socket = connect({ path });
  try {
    await once(socket, 'connect');
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
  } finally {
    socket.destroy();
  }
}
