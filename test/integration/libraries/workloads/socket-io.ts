import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createAdapter as createPubSubAdapter } from '@socket.io/redis-adapter';
import { createAdapter as createStreamsAdapter } from '@socket.io/redis-streams-adapter';
import { Server, type ServerOptions } from 'socket.io';
import { io } from 'socket.io-client';
import { Tally, type Setup, type Start, type Workload } from '../workload.ts';

/** One server broadcasts to a browser that is connected to another. */
async function start({ work }: Setup, adapter: () => ServerOptions['adapter']): Promise<Workload> {
  const sender = new Server({ adapter: adapter() });
  const http = createServer();
  new Server({ adapter: adapter() }).attach(http);
  await once(http.listen(0, '127.0.0.1'), 'listening');
  const received = new Tally();
  const { port } = http.address() as AddressInfo;
  io(`http://127.0.0.1:${port}`, { transports: ['websocket'] }).on('item', (item: string) =>
    received.add(item),
  );
  return {
    run: (item) => work(item).then(() => sender.emit('item', item)),
    count: (item) => received.count(item),
  };
}

export const withPubSub: Start = (setup) =>
  start(setup, () => createPubSubAdapter(setup.client(), setup.client(), { key: setup.name }));

export const withStreams: Start = (setup) =>
  start(setup, () =>
    createStreamsAdapter(setup.client(), { streamName: setup.name, channelPrefix: setup.name }),
  );
