import type { ServerOptions } from '@switchmaster/core';
import { providerCredentials } from '@switchmaster/core/internal';
import type { FollowingOptions } from '@switchmaster/node-redis';
import type { RedisClientOptions } from 'redis';

type Provider = NonNullable<RedisClientOptions['credentialsProvider']>;
type AsyncProvider = Parameters<typeof providerCredentials>[0];

/** One wrapper per provider, because resolvers share monitoring connections only if they have the same provider object. */
const wrappers = new WeakMap<Provider, AsyncProvider>();

/** The credentials in a client's options, as a resolver takes them. */
export function nodeOptionsOf({
  username,
  password,
  credentialsProvider: provider,
}: FollowingOptions<RedisClientOptions>): ServerOptions {
  if (!provider) return { username, password };
  return { credentials: providerCredentials(toAsyncProvider(provider), 'credentialsProvider') };
}

function toAsyncProvider(provider: Provider): AsyncProvider {
  if (provider.type !== 'streaming-credentials-provider') return provider;
  const wrapper = wrappers.get(provider) ?? {
    async credentials() {
      const [credentials, subscription] = await provider.subscribe({ onNext() {}, onError() {} });
      subscription.dispose();
      return credentials;
    },
  };
  wrappers.set(provider, wrapper);
  return wrapper;
}
