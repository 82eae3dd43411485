import type { Credentials, CredentialsProvider } from '@switchmaster/core';
import { clientCredentials } from '@switchmaster/core/adapter';

export interface CredentialOptions {
  readonly username?: string | null | undefined;
  readonly password?: string | null | undefined;
  readonly sentinelUsername?: string | null | undefined;
  readonly sentinelPassword?: string | null | undefined;
}

const optionNames = {
  node: { username: 'username', password: 'password' },
  sentinel: { username: 'sentinelUsername', password: 'sentinelPassword' },
} as const;

/** ioredis ignores a falsy value, such as an empty variable, and converts any other to a string. */
export function credentialsIn(
  options: CredentialOptions,
  server: keyof typeof optionNames = 'node',
): Credentials {
  const names = optionNames[server];
  const read = (name: keyof CredentialOptions): string | undefined =>
    (options[name] || undefined)?.toString();
  return { username: read(names.username), password: read(names.password) };
}

export function sameCredentials(a: Credentials, b: Credentials): boolean {
  return (a.username ?? 'default') === (b.username ?? 'default') && a.password === b.password;
}

/**
 * Provides the credentials for a resolver that several clients share. Starts with the credentials of the first client,
 * and follows changes made by any client with the same username.
 */
export class SharedCredentials {
  readonly provider: CredentialsProvider;
  readonly #server: keyof typeof optionNames;
  /** The options of each connected client, and the credentials that they had last. */
  readonly #clients = new Map<CredentialOptions, Credentials>();
  #current: Credentials | undefined;

  constructor(server: keyof typeof optionNames, initial?: CredentialOptions) {
    this.#server = server;
    this.#current = initial && credentialsIn(initial, server);
    this.provider = clientCredentials(() => this.#read(), optionNames[server]);
  }

  /** Registers a client. `previous` contains the credentials that the client had when it last connected. */
  add(options: CredentialOptions, previous: CredentialOptions): void {
    this.#current ??= credentialsIn(options, this.#server);
    this.#clients.set(options, credentialsIn(previous, this.#server));
  }

  remove(options: CredentialOptions): void {
    this.#read();
    this.#clients.delete(options);
  }

  /**
   * Called when a server accepts an `AUTH` sent by the application. Adopts the password if the username is unchanged.
   */
  accepted(credentials: Credentials): void {
    if (sameCredentials({ ...this.#read(), password: credentials.password }, credentials))
      this.#current = credentials;
  }

  #read(): Credentials | undefined {
    for (const [options, previous] of this.#clients) {
      const credentials = credentialsIn(options, this.#server);
      if (sameCredentials(credentials, previous)) continue;
      this.#clients.set(options, credentials);
      if (previous.username === this.#current?.username) this.#current = credentials;
    }
    return this.#current;
  }
}
