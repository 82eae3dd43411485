import {
  createRedis,
  type Client,
  type ClientConstructor,
  type FollowingOptions,
} from '@switchmaster/ioredis';
import type { Redis } from 'ioredis';
import type { ClientDriver } from '../client-driver.ts';
import { destroy, close, waitUntilReady, type Closable } from './lifecycle.ts';

/**
 * An ordinary ioredis client for the option `client`, with any option of ioredis that does not say where to connect.
 * With `lazyConnect` the application does not wait for it at its start.
 *
 * @example
 * SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, client: ioredis({ keyPrefix: 'app:' }) });
 *
 * @example
 * import { Redis } from 'iovalkey';
 * SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, client: ioredis({ client: Redis }) });
 */
export function ioredis<Instance extends Client>(
  options: FollowingOptions<Instance['options']> & { readonly client: ClientConstructor<Instance> },
): ClientDriver<Instance>;
export function ioredis(options?: FollowingOptions): ClientDriver<Redis>;
export function ioredis(options: FollowingOptions = {}): ClientDriver<never> {
  const driver: ClientDriver<Client & Closable> = {
    library: 'ioredis',
    create: (resolver) => createRedis(resolver, options),
    connect: async (client) => {
      if (client.status !== 'wait') await waitUntilReady(client);
    },
    onError: (client, listener) => void (client as unknown as ErrorEmitter).on('error', listener),
    close: (client) => close(client),
    destroy,
  };
  return driver as unknown as ClientDriver<never>;
}

/** The members that {@link Client} leaves out, since the adapter does not use them. */
interface ErrorEmitter {
  on(event: 'error', listener: (error: unknown) => void): unknown;
}
