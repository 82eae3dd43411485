// The Redis adapter of a Socket.IO server. On each IPC message, it reports what it has sent and received.
import { setTimeout as sleep } from 'node:timers/promises';
import { createAdapter } from '@socket.io/redis-adapter';
import { createResolver, type ResolverOptions } from '@switchmaster/core';
import { createClient } from '../../src/index.ts';

export interface Report {
  sent: number;
  readonly received: unknown[];
  /** When the resolver moved, and when the subscriber had followed. */
  movedAt?: number;
  resubscribedAt?: number;
}

const report: Report = { sent: 0, received: [] };
const resolver = createResolver(JSON.parse(process.env['REDIS_OPTIONS'] ?? '') as ResolverOptions);
const connect = resolver.connect.bind(resolver);
resolver.connect = (options) => sleep(Number(process.env['DIAL_DELAY_MS'])).then(() => connect(options));
const publisher = await createClient(resolver).connect();
const subscriber = await publisher.duplicate().connect();
const adapter = createAdapter(
  publisher,
  subscriber,
)({
  server: {},
  name: '/',
  sockets: new Map(),
  _onServerSideEmit: ([, id]: unknown[]) => report.received.push(id),
});
await subscriber.ping();
resolver.on('switch', () => {
  report.movedAt = Date.now();
  void subscriber.ping().then(() => (report.resubscribedAt = Date.now()));
});

let timer: NodeJS.Timeout | undefined;
process.on('message', (message) => {
  if (message === 'start') timer = setInterval(() => adapter.serverSideEmit(['news', report.sent++]), 10);
  if (message === 'stop') clearInterval(timer);
  if (message === 'exit') process.exit();
  process.send?.(report);
});
process.send?.('ready');
