// Holds a client of each library, either plain or with switchmaster. Each line on stdin is a key that all of them write.
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import KeyvRedis from '@keyv/redis';
import { createStore } from '@switchmaster/cache-manager';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { GlideClient } from '@valkey/valkey-glide';
import { Redis } from 'ioredis';
import { Keyv } from 'keyv';
import { createSentinel } from 'redis';

interface Client {
  write(key: string): Promise<unknown>;
  close(): unknown;
}

const [kind, sentinelPort, masterPort] = process.argv.slice(2);
const isPlain = kind === 'plain';
const host = '127.0.0.1';
const deployment = { name: 'mymaster', sentinels: [{ host, port: Number(sentinelPort) }] };
/** The prefix that the stores add to a key. */
const prefix = 'cache::';
const ignore = (): void => {};
const plainSentinel = () =>
  createSentinel({ name: deployment.name, sentinelRootNodes: deployment.sentinels }).on('error', ignore);

function ioredis(options: { autoResendUnfulfilledCommands?: boolean }): Client {
  const redis = isPlain ? new Redis({ ...deployment, ...options }) : createRedis(deployment, options);
  redis.on('error', ignore);
  return { write: (key) => redis.incr(prefix + key), close: () => redis.disconnect() };
}

export type Library =
  | 'ioredis'
  | 'ioredis with resending'
  | 'ioredis without resending'
  | 'node-redis'
  | 'GLIDE'
  | 'store';

const factories: Record<Library, () => Client | Promise<Client>> = {
  ioredis: () => ioredis({}),
  'ioredis with resending': () => ioredis({ autoResendUnfulfilledCommands: true }),
  'ioredis without resending': () => ioredis({ autoResendUnfulfilledCommands: false }),
  async 'node-redis'() {
    const redis = isPlain ? plainSentinel() : createClient(deployment).on('error', ignore);
    await redis.connect();
    return { write: (key) => redis.incr(prefix + key), close: () => redis.destroy() };
  },
  async GLIDE() {
    const options = { requestTimeout: 15_000 };
    // GLIDE has no Sentinel support.
    const glide = isPlain
      ? await GlideClient.createClient({ addresses: [{ host, port: Number(masterPort) }], ...options })
      : createGlideClient(deployment, options);
    return { write: (key) => glide.incr(prefix + key), close: () => glide.close() };
  },
  store() {
    const keyv = isPlain
      ? new Keyv({ store: new KeyvRedis(plainSentinel()), namespace: 'cache' })
      : createStore({ resolver: deployment });
    // The stored value is that of a counter after one write.
    Object.assign(keyv, { serialization: { stringify: () => '1', parse: JSON.parse } }).on('error', ignore);
    return {
      write: async (key) => (await keyv.set(key, 1)) || Promise.reject(new Error('not stored')),
      close: () => keyv.disconnect(),
    };
  },
};

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const clients = new Map<string, Promise<Client>>();

async function write(library: string, create: () => Client | Promise<Client>, key: string): Promise<void> {
  const client = clients.get(library) ?? Promise.resolve(create());
  clients.set(library, client);
  const outcome = await (await client).write(`${key} ${library}`).then(
    () => 'OK',
    (error: unknown) => (error as { code?: string }).code ?? (error as Error).message,
  );
  print(`${key} ${library}: ${outcome}`);
}

print('loaded');
for await (const key of createInterface({ input: process.stdin })) {
  if (key.endsWith('timer')) {
    const timer = sleep(500);
    print('waiting');
    // Only the process itself can make sure that it is frozen in a callback, and not while it waits for I/O.
    if (key.endsWith('busy timer')) process.kill(process.pid, 'SIGSTOP');
    await timer;
  }
  for (const [library, create] of Object.entries(factories)) void write(library, create, key);
}
await Promise.allSettled(
  [...clients].map(async ([library, client]) => {
    await (await client).close();
    print(`closed ${library}: OK`);
  }),
);
