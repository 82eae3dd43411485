import type { Resolver } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { createProxy } from '@switchmaster/proxy';
import { type ClusterNode, Writer, type WriterStats } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import type { Client } from '../clients/types.ts';

type WritingClient = Pick<Client, 'set' | 'close'>;

const ignore = (): void => {};

function wrapIoredis(redis: Redis): WritingClient {
  redis.on('error', ignore);
  return { set: (key, value) => redis.set(key, value), close: () => redis.disconnect() };
}

/** ioredis, node-redis and the proxy, on a given resolver. */
const resolverClients = {
  ioredis: (resolver: Resolver): Promise<WritingClient> =>
    Promise.resolve(wrapIoredis(createRedis(resolver))),
  'node-redis': async (resolver: Resolver): Promise<WritingClient> => {
    const client = await createClient(resolver).on('error', ignore).connect();
    return { set: (key, value) => client.set(key, value), close: () => client.destroy() };
  },
  proxy: async (resolver: Resolver): Promise<WritingClient> => {
    const proxy = await createProxy(resolver, { listen: 0 });
    const { set, close } = wrapIoredis(new Redis(proxy.address));
    return {
      set,
      close: () => {
        close();
        return proxy.close({ graceMs: 0 });
      },
    };
  },
} as const;

export type ClientName = keyof typeof resolverClients;

/** A client that writes from the moment it is connected. */
export class RunningClient {
  readonly writer: Writer;
  readonly #client: Promise<WritingClient>;

  constructor(name: ClientName, resolver: Resolver, prefix: string, perSecond: number) {
    this.#client = resolverClients[name](resolver);
    this.writer = new Writer({
      set: async (key, value) => await (await this.#client).set(key, value),
      prefix,
      perSecond,
    });
    // A failed start is reported through the writes.
    this.#client.catch(ignore);
    this.writer.start();
  }

  /** Closes the client, and looks up its acknowledged writes on `master`. */
  async finish(master: ClusterNode): Promise<WriterStats> {
    await this.writer.stop();
    await (await this.#client).close();
    return await this.writer.check(
      async (keys) => (await master.command('MGET', ...keys)) as (string | null)[],
    );
  }
}
