import type { Deployment, Resolver } from '@switchmaster/core';
import { checkFirstArgument, checkResolverOptions } from '@switchmaster/core/internal';
import type { GlideClient } from '@valkey/valkey-glide';
import { Calls } from './calls.ts';
import { createFacade } from './methods.ts';
import type { GlideOptions } from './options.ts';

export type { GlideOptions } from './options.ts';

/**
 * Creates a Valkey GLIDE client that follows the master through every failover. It has all methods of `GlideClient`, but
 * refuses `scopedConnection()`. It connects in the background, and commands wait for the connection.
 *
 * `source` is a resolver, or the options or URL for a resolver that is closed with the client.
 *
 * @throws SwitchmasterError `INVALID_OPTION`.
 *
 * @example
 * const resolver = createResolver({ name: 'mymaster', sentinels: ['s1:26379', 's2:26379', 's3:26379'] });
 * const client = createGlideClient(resolver, { readFrom: 'preferReplica' });
 * await client.set('key', 'value');
 *
 * @example
 * const client = createGlideClient(process.env.REDIS_URL ?? 'redis://localhost:6379'); // with or without Sentinel
 */
export function createGlideClient(source: Resolver | Deployment, options: GlideOptions = {}): GlideClient {
  checkFirstArgument(source, 'createGlideClient', 'GLIDE');
  checkResolverOptions(options, source);
  return createFacade(new Calls(source, options));
}
