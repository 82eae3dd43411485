import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';
import type { Door } from '../relay/door.ts';
import { Relay } from '../relay/relay.ts';
import { dismiss } from '../sockets/dismiss.ts';
import { readInto } from '../sockets/reader.ts';

/** After this long without a byte, the system asks whether the client is still there: as a server does by default. */
const keepAliveInitialDelay = 300_000;

/** The error for a client beyond the limit, in a server's words. */
const tooMany = 'max number of clients reached';

/** A listener and its clients. */
export class Entrance {
  readonly server: Server;
  readonly #door: Door;
  readonly #maxClients: number;
  readonly #relays = new Set<Relay>();

  constructor(door: Door, { tls, maxClients }: { tls: TlsOptions | undefined; maxClients: number }) {
    this.#door = door;
    this.#maxClients = maxClients;
    const options = { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay };
    const enter = (client: Socket): void => this.#enter(client);
    this.server = tls ? createTlsServer({ ...tls, ...options }, enter) : createServer(options, enter);
  }

  /** Accepts no more clients. Resolves when the present ones have their answers, or after `graceMs`. */
  async close(graceMs: number): Promise<void> {
    const closed = new Promise<void>((resolve) => void this.server.close(() => resolve()));
    for (const relay of [...this.#relays]) relay.end();
    const late = setTimeout(() => this.#relays.forEach((relay) => relay.destroy()), graceMs);
    await closed;
    clearTimeout(late);
  }

  #enter(accepted: Socket): void {
    const { figures } = this.#door;
    const client = readInto(accepted, (chunk) => relay?.receive(chunk));
    let relay: Relay | undefined;
    client.on('error', () => client.destroy());
    if (figures.clients >= this.#maxClients) {
      figures.refused++;
      return dismiss(client, tooMany);
    }
    figures.clients++;
    figures.accepted++;
    const entered = (relay = new Relay(client, this.#door));
    this.#relays.add(entered);
    client.on('close', () => {
      figures.clients--;
      this.#relays.delete(entered);
    });
  }
}
