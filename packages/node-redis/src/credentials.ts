import type { Credentials, CredentialsProvider } from '@switchmaster/core';
import { clientCredentials, providerCredentials } from '@switchmaster/core/adapter';

/** The options with which a node-redis client authenticates. */
export interface CredentialOptions {
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  readonly credentialsProvider?: AsyncProvider | StreamingProvider | undefined;
}

interface AsyncProvider {
  credentials(): Promise<Credentials>;
}

interface StreamingProvider {
  subscribe(listener: { onNext(): void; onError(): void }): Promise<[Credentials, { dispose(): void }]>;
}

/** A client's current credentials, for its resolver and for reconnecting. */
export class ClientIdentity {
  /** Read at each connection, because an application may change `client.options.password`. */
  options: CredentialOptions;
  readonly #provider: TrackedProvider | undefined;
  /** The password of a later `AUTH`, and the value of `options.password` that it replaces. */
  #rotated: { readonly from: string | undefined; readonly to: string | undefined } | undefined;

  constructor(options: CredentialOptions) {
    this.options = options;
    this.#provider = options.credentialsProvider && track(options.credentialsProvider);
  }

  /** Whether a connection attempt may be waiting for `credentialsProvider`. */
  get isPending(): boolean {
    return (this.#provider?.pendingCalls ?? 0) > 0;
  }

  /** The resolver option `node.credentials` or `sentinel.credentials`. `prefix` starts the option names in errors. */
  forResolver(prefix = ''): CredentialsProvider {
    if (this.#provider) return providerCredentials(this.#provider, `${prefix}credentialsProvider`);
    const names = { username: `${prefix}username`, password: `${prefix}password` };
    return clientCredentials(() => this.#fromOptions(), names);
  }

  async current(): Promise<Credentials | undefined> {
    const credentials = this.#provider ? await this.#provider.credentials() : this.#fromOptions();
    return credentials.username || credentials.password ? credentials : undefined;
  }

  /** An `AUTH` as another user is ignored: duplicates share the resolver, and must not get that user's permissions. */
  onAuth({ username, password }: Credentials): void {
    if ((username || 'default') !== (this.options.username || 'default')) return;
    this.#rotated = { from: this.options.password, to: password };
  }

  #fromOptions(): Credentials {
    const { username, password } = this.options;
    const rotated = this.#rotated;
    return { username, password: rotated && rotated.from === password ? rotated.to : password };
  }
}

export function isStreaming(provider: AsyncProvider | StreamingProvider): provider is StreamingProvider {
  return !('credentials' in provider);
}

/** Gives both kinds of provider one interface. */
class TrackedProvider implements AsyncProvider {
  pendingCalls = 0;
  readonly #provider: AsyncProvider | StreamingProvider;

  constructor(provider: AsyncProvider | StreamingProvider) {
    this.#provider = provider;
  }

  async credentials(): Promise<Credentials> {
    const provider = this.#provider;
    this.pendingCalls++;
    try {
      if (!isStreaming(provider)) return await provider.credentials();
      const [credentials, subscription] = await provider.subscribe({ onNext() {}, onError() {} });
      subscription.dispose();
      return credentials;
    } finally {
      this.pendingCalls--;
    }
  }
}

/** Resolvers share their monitoring connections only if they have the same provider object. */
const tracked = new WeakMap<object, TrackedProvider>();

function track(provider: AsyncProvider | StreamingProvider): TrackedProvider {
  const known = tracked.get(provider) ?? new TrackedProvider(provider);
  tracked.set(provider, known);
  return known;
}
