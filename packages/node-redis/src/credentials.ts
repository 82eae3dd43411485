import type { Credentials, CredentialsProvider } from '@switchmaster/core';
import { clientCredentials } from '@switchmaster/core/adapter';
import { providerCredentials } from '@switchmaster/core/internal';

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

/** Tracks a client's current credentials, which its resolver and its reconnect attempts use. */
export class ClientIdentity {
  /** Read again for every new connection, because an application may change `client.options.password`. */
  options: CredentialOptions;
  readonly #provider: TrackedProvider | undefined;
  /**
   * Set when the application sends `AUTH`: `to` is the new password, and `from` was `options.password` at
   * that time. The new password is used until `options.password` changes.
   */
  #rotated: { readonly from: string | undefined; readonly to: string | undefined } | undefined;

  constructor(options: CredentialOptions) {
    this.options = options;
    this.#provider = options.credentialsProvider && track(options.credentialsProvider);
  }

  /** Whether a connection attempt may be waiting for `credentialsProvider`. */
  get isPending(): boolean {
    return (this.#provider?.pendingCalls ?? 0) > 0;
  }

  /**
   * Returns a value for the resolver option `node.credentials` or `sentinel.credentials`. Error messages
   * prepend `prefix` (such as `nodeClientOptions.`) to option names.
   */
  forResolver(prefix = ''): CredentialsProvider {
    if (this.#provider) return providerCredentials(this.#provider, `${prefix}credentialsProvider`);
    const names = { username: `${prefix}username`, password: `${prefix}password` };
    return clientCredentials(() => this.#fromOptions(), names);
  }

  async current(): Promise<Credentials | undefined> {
    return unlessEmpty(this.#provider ? await this.#provider.credentials() : this.#fromOptions());
  }

  /**
   * Replaces the provider that node-redis has derived from `username` and `password`, so that its handshake uses a password
   * that the application has changed with `AUTH`.
   */
  adopt(options: CredentialOptions): void {
    this.options = options;
    if (this.#provider || !options.credentialsProvider) return;
    const credentials = (): Promise<Credentials> => Promise.resolve(this.#fromOptions());
    Object.assign(options, { credentialsProvider: { type: 'async-credentials-provider', credentials } });
  }

  /**
   * Records the password of an `AUTH` command. An `AUTH` for a different user is ignored, because the
   * client's duplicates share these credentials and must not gain that user's permissions.
   */
  onAuth({ username, password }: Credentials): void {
    if ((username || 'default') !== (this.options.username || 'default')) return;
    this.#rotated = { from: this.options.password, to: password };
  }

  #fromOptions(): Credentials {
    const { username, password } = this.options;
    const rotated = this.#rotated;
    const current = rotated && rotated.from === password ? rotated.to : password;
    return { username: username || undefined, password: current || undefined };
  }
}

export async function credentialsOf(
  provider: AsyncProvider | StreamingProvider,
): Promise<Credentials | undefined> {
  return unlessEmpty(await track(provider).credentials());
}

function unlessEmpty(credentials: Credentials): Credentials | undefined {
  return credentials.username || credentials.password ? credentials : undefined;
}

export function isStreaming(provider: AsyncProvider | StreamingProvider): provider is StreamingProvider {
  return !('credentials' in provider);
}

/** Wraps an async or a streaming provider in the async interface, and counts the calls that are pending. */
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

/**
 * One wrapper per provider, because resolvers share monitoring connections only if they have the same
 * provider object.
 */
const tracked = new WeakMap<object, TrackedProvider>();

function track(provider: AsyncProvider | StreamingProvider): TrackedProvider {
  return tracked.getOrInsertComputed(provider, () => new TrackedProvider(provider));
}
