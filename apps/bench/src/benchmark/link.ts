import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '@switchmaster/testing';

/**
 * A simulated network link. Unlike the test kit's proxy, which limits chunks, it limits bytes, so that a client gains
 * nothing from how it splits its writes.
 */
export interface Link extends Disposable {
  readonly address: Address;
  /** The latency in each direction. */
  delayMs: number;
  /** The bandwidth of each connection, in each direction. */
  bytesPerSecond: number;
}

/** Waits until `performance.now()` has reached `dueAt`. */
type Wait = (dueAt: number) => Promise<void>;

export async function startLink(to: Address, wait: Wait = waitWithTimer): Promise<Link> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host: to.host, port: to.port, noDelay: true });
    sockets.add(client).add(upstream);
    forward(client, upstream, link, wait);
    forward(upstream, client, link, wait);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const link: Link = {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    delayMs: 0,
    bytesPerSecond: Infinity,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return link;
}

function forward(from: Socket, to: Socket, link: Link, wait: Wait): void {
  let busyUntil = 0;
  let delivered: Promise<unknown> = Promise.resolve();
  from.on('data', (bytes: Buffer) => {
    busyUntil = Math.max(busyUntil, performance.now()) + (bytes.length * 1000) / link.bytesPerSecond;
    const dueAt = busyUntil + link.delayMs;
    delivered = delivered.then(() => wait(dueAt)).then(() => to.write(bytes));
  });
  // The last bytes must still arrive, or HAProxy's check misses the reply to its QUIT.
  from.on('error', () => {}).on('close', () => void delivered.then(() => to.destroySoon()));
}

async function waitWithTimer(dueAt: number): Promise<void> {
  const waitMs = dueAt - performance.now();
  if (waitMs >= 1) await sleep(waitMs);
}
