import { equal, ok } from 'node:assert/strict';
import { createStore } from '@switchmaster/cache-manager';
import { createSentinel } from '@switchmaster/node-redis';
import { until } from '@switchmaster/testing';
import { nextEvent, program } from './support.mjs';

async function connect({ deployment, closeLater }, options) {
  const client = createSentinel({
    name: deployment.name,
    sentinelRootNodes: deployment.sentinels,
    ...options,
  });
  closeLater(() => client.destroy());
  return await client.connect();
}

program('the cache store accepts it as its client', {}, async (context) => {
  const cache = createStore({ client: await connect(context), readTimeoutMs: 5000, writeTimeoutMs: 5000 });
  await cache.store.ready();
  await cache.set('answer', 42);
  equal(await cache.get('answer'), 42);
});

program('it emits `error` and `ready` when its subscriber connection is lost', {}, async (context) => {
  const client = await connect(context);
  await client.subscribe('changes', () => {});
  const events = Promise.all([nextEvent(client, 'error'), nextEvent(client, 'ready')]);
  client.on('error', () => {});
  ok((await context.master.command('CLIENT', 'KILL', 'TYPE', 'pubsub')) > 0);
  await events;
});

program('it applies `keyPrefix` and `RESP` in nodeClientOptions', {}, async (context) => {
  await context.master.command('SET', 'shop:key', 'value');
  await context.master.command('HSET', 'hash', 'field', 'value');
  const prefixed = await connect(context, { nodeClientOptions: { keyPrefix: 'shop:' } });
  equal(await prefixed.get('key'), 'value');
  const resp2 = await connect(context, { nodeClientOptions: { RESP: 2 } });
  equal((await resp2.hGetAll('hash')).field, 'value');
});

program('clientId() is the connection of its subscriptions', {}, async (context) => {
  const [listener, reader] = [await connect(context, { RESP: 2 }), await connect(context, { RESP: 2 })];
  const invalidated = [];
  const id = await listener.clientId();
  await listener.subscribe('__redis__:invalidate', (key) => invalidated.push(String(key)));
  await reader.clientTracking(true, { REDIRECT: id });
  await reader.get('price');
  await context.master.command('SET', 'price', '2');
  await until(() => invalidated.includes('price'));
});
