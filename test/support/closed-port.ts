import { once } from 'node:events';
import { createServer } from 'node:net';

const host = '127.0.0.1';

/** Searches above the kit's ports and below the ephemeral ones, so that no server of another test takes the port. */
async function findClosedPort(): Promise<number> {
  // The check listens briefly, so each process starts at a different port.
  for (let port = 32_000 + (process.pid % 700); port < 32_768; port++) {
    const server = createServer((socket) => socket.destroy()).listen(port, host);
    const isFree = await once(server, 'listening').then(
      () => true,
      () => false,
    );
    await once(server.close(), 'close');
    if (isFree) return port;
  }
  throw new Error('No free port was found between 32000 and 32767.');
}

/** A port of 127.0.0.1 that refuses connections. */
export const closedPort: number = await findClosedPort();
export const closedAddress: string = `${host}:${closedPort}`;
