// Holds a client of each kind. For each line on stdin, all of them read at once, and their values are printed as JSON.
import { createInterface } from 'node:readline';
import { createStore } from '@switchmaster/cache-manager';
import { createClientFactory, createResolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient, createClientPool } from '@switchmaster/node-redis';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Redis } from 'ioredis';

const sentinels = [{ host: '127.0.0.1', port: Number(process.argv[2]) }];
const resolver = createResolver({ name: 'mymaster', sentinels });
const ignore = (): void => {};

const ioredis = createRedis(resolver).on('error', ignore);
const nodeRedis = await createClient(resolver).on('error', ignore).connect();
const pool = createClientPool(resolver).on('error', ignore);
await pool.connect();
const glide = createGlideClient(resolver, { requestTimeout: 15_000 });
const store = createStore({ resolver, readTimeoutMs: 15_000 });
store.on('error', ignore);
const factory = createClientFactory(resolver, {
  create: (address) => new Redis(address).on('error', ignore),
  close: (client) => client.disconnect(),
});

const readers: Record<string, () => Promise<unknown>> = {
  ioredis: () => ioredis.get('value'),
  'node-redis': () => nodeRedis.get('value'),
  pool: () => pool.get('value'),
  GLIDE: () => glide.get('value'),
  store: () => store.get('value'),
  factory: () => factory.run((client) => client.get('value'), { repeat: 'moved' }),
};

for await (const line of createInterface({ input: process.stdin })) {
  const values = await Promise.all(Object.entries(readers).map(async ([name, read]) => [name, await read()]));
  process.stdout.write(`${line} ${JSON.stringify(Object.fromEntries(values))}\n`);
}
