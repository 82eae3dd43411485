import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { NodeAddress } from '@switchmaster/core';

/** One address in front of several servers, like a Kubernetes Service. At first it chooses them in turn. */
export interface Balancer extends NodeAddress, AsyncDisposable {
  /** Sends the next connections to the targets with these indexes, and all later ones to the last of them. */
  route(...indexes: readonly number[]): void;
  /** Sends the next connections to the targets with these indexes, and then starts over. */
  rotate(...indexes: readonly number[]): void;
  /** Chooses the target of each further connection from the first bytes that it sends. */
  routeBy(choose: (request: string) => number): void;
}

export async function startBalancer(targets: readonly NodeAddress[]): Promise<Balancer> {
  const sockets = new Set<Socket>();
  let count = 0;
  let choose: (request: string) => number | undefined = () => count++ % targets.length;
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from);
    from.on('error', () => to.destroy()).on('close', () => sockets.delete(from));
    from.pipe(to);
  };
  const server = createServer({ noDelay: true }, (client) => {
    sockets.add(client);
    client
      .on('error', () => {})
      .once('data', (request) => {
        const { host, port } = targets[choose(String(request)) ?? 0] as NodeAddress;
        const target = connect({ host, port, noDelay: true });
        target.write(request);
        forward(client, target);
        forward(target, client);
      });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    route(...indexes) {
      count = 0;
      choose = () => indexes[count++] ?? indexes.at(-1);
    },
    rotate(...indexes) {
      count = 0;
      choose = () => indexes[count++ % indexes.length];
    },
    routeBy(chooser) {
      choose = chooser;
    },
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), 'close');
    },
  };
}
