import { shared } from '../cross-copy.ts';

/** The `options` of each ioredis client that a cache store uses. Such a client must not resend every command. */
export const cacheClients: WeakSet<object> = shared('cache-clients', () => new WeakSet());
