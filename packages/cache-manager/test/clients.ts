import type { Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import type { CacheClient, StoreOptions } from '../src/index.ts';

/** A connected client and a function that closes it. */
export interface TestClient {
  readonly client: CacheClient;
  readonly end: () => void;
}

export interface ClientKind {
  readonly name: string;
  readonly connect: (resolver: Resolver) => Promise<TestClient>;
}

/** The clients of both adapters, with default options. */
export const clientKinds: readonly ClientKind[] = [
  {
    name: 'ioredis',
    connect: async (resolver) => {
      const client = createRedis(resolver);
      client.on('error', () => {});
      await client.ping();
      return { client, end: () => client.disconnect() };
    },
  },
  {
    name: 'node-redis',
    connect: async (resolver) => {
      const client = createClient(resolver);
      client.on('error', () => {});
      await client.connect();
      return { client, end: () => client.destroy() };
    },
  },
];

/** For tests that are not about timeouts, so that they pass on a busy machine. */
export const longTimeouts: Pick<StoreOptions, 'readTimeoutMs' | 'writeTimeoutMs' | 'clearTimeoutMs'> = {
  readTimeoutMs: 20_000,
  writeTimeoutMs: 20_000,
  clearTimeoutMs: 20_000,
};
