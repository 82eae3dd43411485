// The application of runtime.slow.test.ts. It writes through each client, prints its counts for every line on stdin, and
// closes the clients when stdin ends.

import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeAddress } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { createProxy } from '@switchmaster/proxy';
import { Redis } from 'ioredis';

const deployment = JSON.parse(process.argv[2] ?? '') as { name: string; sentinels: NodeAddress[] };
const ignore = (): void => {};
const ioredis = createRedis(deployment).on('error', ignore);
const nodeRedis = await createClient(deployment).on('error', ignore).connect();
const proxy = await createProxy(deployment, { listen: 0 });
const proxied = new Redis(proxy.address).on('error', ignore);

const clients: Readonly<Record<string, (key: string, member: string) => Promise<unknown>>> = {
  ioredis: (key, member) => ioredis.sadd(key, member),
  'node-redis': (key, member) => nodeRedis.sAdd(key, member),
  proxy: (key, member) => proxied.sadd(key, member),
};
const counts: Record<string, { acked: number; failed: number }> = {};
const stop = new AbortController();
const writers = Object.entries(clients).map(async ([name, add]) => {
  const count = (counts[name] = { acked: 0, failed: 0 });
  while (!stop.signal.aborted) {
    await add(name, String(count.acked)).then(
      () => count.acked++,
      () => count.failed++,
    );
    await sleep(2);
  }
});

for await (const _ of createInterface(process.stdin)) console.log(JSON.stringify(counts));
stop.abort();
await Promise.all(writers);
await Promise.all([ioredis.quit(), nodeRedis.close(), proxied.quit()]);
await proxy.close();
