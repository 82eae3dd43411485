/** A username and a password. A password without a username belongs to the `default` user. */
export interface Credentials {
  readonly username?: string | undefined;
  readonly password?: string | undefined;
}

/** Returns the current credentials. */
export type CredentialsProvider = () => Credentials | Promise<Credentials>;

/** Credentials that are known without calling a function. */
export interface StaticCredentials extends Credentials {
  /**
   * Set for credentials from a Sentinel URL, which are sent to both nodes and sentinels. If a sentinel rejects them,
   * the connection is retried without credentials. If a node rejects them, the connection fails, unless their user exists only on the sentinels.
   */
  readonly isShared?: boolean;
  /** See {@link DynamicCredentials.origin}. */
  readonly origin?: string;
}

/** Credentials that are read again for each connection. */
export abstract class DynamicCredentials {
  /**
   * Describes where the credentials were configured, for error messages. `undefined` means the `node` or `sentinel`
   * option.
   */
  abstract readonly origin: string | undefined;

  /** Connections may be shared only between credentials with equal keys. The key can contain secrets. */
  abstract sharingKey(): unknown;

  abstract get(timeoutMs: number, signal: AbortSignal): Promise<StaticCredentials>;

  /** Called when a server rejects a result of {@link get}. */
  onRejected(_rejected: Credentials): void {}
}

export type CredentialsSource = StaticCredentials | DynamicCredentials;

/** Returns the credentials for a new connection. */
export async function currentCredentials(
  source: CredentialsSource,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<StaticCredentials> {
  return source instanceof DynamicCredentials ? await source.get(timeoutMs, signal) : source;
}

/**
 * Treats empty strings, which often come from environment variables, as unset. Also drops the username `default`,
 * because servers before Redis 6 do not accept usernames.
 */
export function normalizeCredentials({ username, password }: Credentials): Credentials {
  const user = username === '' || username === 'default' ? undefined : username;
  return { username: user, password: user === undefined && password === '' ? undefined : password };
}

export function sameCredentials(a: Credentials, b: Credentials): boolean {
  return a.username === b.username && a.password === b.password;
}

export function isEmpty(source: CredentialsSource): boolean {
  return !(source instanceof DynamicCredentials) && source.password === undefined;
}
