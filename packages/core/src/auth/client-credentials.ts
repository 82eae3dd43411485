import { clientCredentialsBrand } from '../cross-copy.ts';
import { SwitchmasterError } from '../errors.ts';
import { kindOf } from '../validate.ts';
import {
  DynamicCredentials,
  normalizeCredentials,
  type Credentials,
  type CredentialsProvider,
  type CredentialsSource,
  type StaticCredentials,
} from './credentials.ts';
import { ProviderCredentials } from './provider-credentials.ts';

/** Credentials as client libraries accept them: `null` and the empty string mean none. */
export interface ClientCredentialsInput {
  readonly username?: string | null | undefined;
  readonly password?: string | null | undefined;
}

/** The names of a client library's options for the username and the password. */
export interface CredentialOptionNames {
  readonly username: string;
  readonly password: string;
}

type Binding =
  | { readonly kind: 'options'; readonly read: () => unknown; readonly names: CredentialOptionNames }
  | { readonly kind: 'provider'; readonly provider: { credentials(): unknown }; readonly option: string };

/**
 * Makes a resolver authenticate with a client's current credentials. Pass the result as `node.credentials` or
 * `sentinel.credentials`.
 *
 * `read` is called for each connection, so a rotated password takes effect at once. If it returns no credentials,
 * those of the URL are used. Resolvers whose clients start with equal credentials share their monitoring connections.
 *
 * @param names The client's option names, for error messages.
 * @example
 * createResolver({ name, sentinels, node: { credentials: clientCredentials(() => client.options) } });
 */
export function clientCredentials(
  read: () => ClientCredentialsInput | undefined,
  names: CredentialOptionNames = { username: 'username', password: 'password' },
): CredentialsProvider {
  const binding: Binding = { kind: 'options', read, names };
  return Object.assign(() => parseClientInput(read()), { [clientCredentialsBrand]: binding });
}

/**
 * Like {@link clientCredentials}, for a client that has an asynchronous provider, such as node-redis'
 * `credentialsProvider`. The provider may return no password, and may take up to 30 seconds.
 *
 * @param option The client's option that holds the provider, for error messages.
 */
export function providerCredentials(
  provider: {
    credentials(): ClientCredentialsInput | undefined | Promise<ClientCredentialsInput | undefined>;
  },
  option: string,
): CredentialsProvider {
  const binding: Binding = { kind: 'provider', provider, option };
  return Object.assign(async () => parseClientInput(await provider.credentials()), {
    [clientCredentialsBrand]: binding,
  });
}

/** The source behind a function from {@link clientCredentials} or {@link providerCredentials}, else `undefined`. */
export function boundCredentials(
  credentials: object,
  fromUrl: StaticCredentials = {},
): DynamicCredentials | undefined {
  const binding = Reflect.get(credentials, clientCredentialsBrand) as Binding | undefined;
  if (binding?.kind === 'options') return new ClientCredentials(binding.read, binding.names, fromUrl);
  return (
    binding &&
    new ProviderCredentials({
      option: `${binding.option}.credentials`,
      identity: binding.provider,
      call: () => binding.provider.credentials(),
      parse: parseClientInput,
      minTimeoutMs: 30_000,
      cacheMs: 1000,
    })
  );
}

/** Credentials that are read synchronously from a client's options. */
export class ClientCredentials extends DynamicCredentials {
  readonly #read: () => unknown;
  readonly #names: CredentialOptionNames;
  readonly #fromUrl: StaticCredentials;

  constructor(read: () => unknown, names: CredentialOptionNames, fromUrl: StaticCredentials) {
    super();
    this.#read = read;
    this.#names = names;
    this.#fromUrl = fromUrl;
  }

  get origin(): string {
    const usesUrl = this.#fromUrl.password !== undefined && this.current() === this.#fromUrl;
    return usesUrl
      ? (this.#fromUrl.origin ?? urlOrigin)
      : `\`${this.#names.username}\` and \`${this.#names.password}\` of the client`;
  }

  current(): StaticCredentials {
    const input = this.#read();
    try {
      const credentials = parseClientInput(input);
      return credentials.password === undefined ? this.#fromUrl : credentials;
    } catch (error) {
      throw new SwitchmasterError('INVALID_OPTION', `The client has ${(error as Error).message}.`);
    }
  }

  sharingKey(): unknown {
    const { username, password } = this.current();
    return [username, password];
  }

  get(): Promise<StaticCredentials> {
    return new Promise((resolve) => resolve(this.current()));
  }
}

export const urlOrigin = 'the username and password in the URL';

/**
 * Describes where the credentials were configured, for error messages. `undefined` means the `node` or `sentinel`
 * option.
 */
export function originOf(source: CredentialsSource): string | undefined {
  return source.origin ?? ('isShared' in source && source.isShared ? urlOrigin : undefined);
}

/** Client libraries send an empty password for a user that has none (`nopass`). */
function parseClientInput(input: unknown): Credentials {
  if (typeof (input ?? {}) !== 'object')
    throw new TypeError(`${kindOf(input)} as credentials; expected { username, password }`);
  const { username, password } = (input ?? {}) as Record<keyof Credentials, unknown>;
  return normalizeCredentials({
    username: toString(username, 'username'),
    password: toString(password, 'password'),
  });
}

/** A number is accepted because YAML and JSON configuration turn an all-digit password into one. */
function toString(value: unknown, field: string): string {
  if (value === undefined || value === null) return '';
  if (typeof value === 'string' || typeof value === 'number') return String(value);
  throw new TypeError(`${kindOf(value)} as \`${field}\`; expected a string`);
}
