import { deadline } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import { kindOf } from '../validate.ts';

/** A user and a password; a password alone is the `default` user's. */
export interface Credentials {
  readonly username?: string | undefined;
  readonly password?: string | undefined;
}

/**
 * Credentials without empty texts, such as those of variables that are not set. The name of the `default` user is
 * left out as well, since servers before Redis 6 know no names.
 */
export function normalizeCredentials({ username, password }: Credentials): Credentials {
  const named = username === '' || username === 'default' ? undefined : username;
  return { username: named, password: named === undefined && password === '' ? undefined : password };
}

/**
 * The credentials of a Sentinel URL, which does not say whether they are for nodes or for sentinels. A sentinel that
 * rejects them is tried again without credentials. A node that rejects them is an error.
 */
export interface StaticCredentials extends Credentials {
  readonly isShared?: boolean;
}

/** Returns the credentials that are valid now. */
export type CredentialsProvider = () => Credentials | Promise<Credentials>;

/** Fixed credentials, or a function that is called for each connection. */
export type CredentialsSource = StaticCredentials | DynamicCredentials;

/** Calls the user's function for credentials, which may throw, hang, or return anything. */
export class DynamicCredentials {
  readonly provider: CredentialsProvider;
  readonly #option: string;
  #pending: Promise<Credentials> | undefined;

  /** `option` is the name of the function's option, for messages. */
  constructor(provider: CredentialsProvider, option: string) {
    this.provider = provider;
    this.#option = option;
  }

  /** Connections that begin at the same moment share an answer. A call that hangs is given up. */
  async get(timeoutMs: number, signal: AbortSignal): Promise<Credentials> {
    const pending = (this.#pending ??= this.#call());
    const giveUp = new AbortController();
    const cancelDeadline = deadline(timeoutMs, () =>
      giveUp.abort(this.#error(`gave none within ${timeoutMs} ms`)),
    );
    const abort = (): void => giveUp.abort(this.#error('is no longer needed'));
    signal.addEventListener('abort', abort);
    if (signal.aborted) abort();
    try {
      return await Promise.race([pending, whenAborted(giveUp.signal)]);
    } finally {
      cancelDeadline();
      signal.removeEventListener('abort', abort);
      if (this.#pending === pending) this.#pending = undefined;
    }
  }

  async #call(): Promise<Credentials> {
    let value: unknown;
    try {
      value = await this.provider();
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : kindOf(cause);
      throw this.#error(`threw: ${why}`, cause);
    }
    return this.#validate(value);
  }

  /** The error names only the type of a wrong value, since the value may be the secret itself. */
  #validate(value: unknown): Credentials {
    if (typeof value !== 'object' || value === null) {
      throw this.#error(`gave ${kindOf(value)}; expected { username, password }`);
    }
    const { username, password } = value as Credentials;
    if (username !== undefined && typeof username !== 'string') {
      throw this.#error(`gave ${kindOf(username)} as \`username\`; expected a string`);
    }
    if (typeof password !== 'string') {
      throw this.#error(`gave ${kindOf(password)} as \`password\`; expected a string`);
    }
    return normalizeCredentials({ username, password });
  }

  #error(what: string, cause?: unknown): SwitchmasterError {
    const options = cause === undefined ? undefined : { cause };
    return new SwitchmasterError('INVALID_OPTION', `\`${this.#option}()\` ${what}`, options);
  }
}

export function isEmpty(source: CredentialsSource): boolean {
  return !(source instanceof DynamicCredentials) && source.password === undefined;
}

function whenAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort, { once: true });
  });
}
