// Programs that use the exported types in annotations and mocks.
import type { DurableOptions } from '@switchmaster/core';
import type { Client } from '@switchmaster/ioredis';
import type { createClient, createSentinel } from '@switchmaster/node-redis';
import type { Proxy } from '@switchmaster/proxy';

export const copies = ({ replicas = 1 }: DurableOptions): number => replicas + 1;

export const ping = (client: Client): Promise<unknown> => client.ping();

type Connectable = Pick<ReturnType<typeof createSentinel>, 'connect'>;
export const asSentinel = (client: ReturnType<typeof createClient>): Connectable => client;

type ProxyParts = Pick<Proxy, 'resolver' | 'address' | 'replicas' | 'status' | 'figures' | 'close'>;
export const mockProxy = (parts: ProxyParts): Proxy => ({ ...parts, [Symbol.asyncDispose]: () => parts.close() });
