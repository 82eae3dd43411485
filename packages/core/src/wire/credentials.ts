import { deadline } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import { kindOf } from '../invalid.ts';

/** A user and a password; a password alone is the `default` user's. */
export interface Credentials {
  readonly username?: string | undefined;
  readonly password?: string | undefined;
}

/**
 * Credentials without empty texts, such as those of variables that are not set. The name of the `default` user is
 * left out as well, since servers before Redis 6 know no names.
 */
export function asMeant({ username, password }: Credentials): Credentials {
  const named = username === '' || username === 'default' ? undefined : username;
  return { username: named, password: named === undefined && password === '' ? undefined : password };
}

/**
 * The credentials of a Sentinel URL, which does not say whether they are for nodes or for sentinels. A sentinel that
 * rejects them is tried again without credentials. A node that rejects them is an error.
 */
export interface SharedCredentials extends Credentials {
  readonly isShared?: boolean;
}

/** Returns the credentials that are valid now. */
export type CredentialsProvider = () => Credentials | Promise<Credentials>;

/** Fixed credentials, or a function that is called for each connection. */
export type CredentialsSource = SharedCredentials | AskedCredentials;

/** Calls the user's function for credentials, which may throw, hang, or return anything. */
export class AskedCredentials {
  readonly provider: CredentialsProvider;
  readonly #option: string;
  #pending: Promise<Credentials> | undefined;

  /** `option` is the name of the function's option, for messages. */
  constructor(provider: CredentialsProvider, option: string) {
    this.provider = provider;
    this.#option = option;
  }

  /** Connections that begin at the same moment share an answer. A call that hangs is given up. */
  async ask(timeoutMs: number, signal: AbortSignal): Promise<Credentials> {
    const pending = (this.#pending ??= this.#call());
    const giveUp = new AbortController();
    const inTime = deadline(timeoutMs, () => giveUp.abort(this.#failed(`gave none within ${timeoutMs} ms`)));
    const abort = (): void => giveUp.abort(this.#failed('is no longer needed'));
    signal.addEventListener('abort', abort);
    if (signal.aborted) abort();
    try {
      return await Promise.race([pending, whenAborted(giveUp.signal)]);
    } finally {
      inTime();
      signal.removeEventListener('abort', abort);
      if (this.#pending === pending) this.#pending = undefined;
    }
  }

  async #call(): Promise<Credentials> {
    let given: unknown;
    try {
      given = await this.provider();
    } catch (cause) {
      const why = cause instanceof Error ? cause.message : kindOf(cause);
      throw this.#failed(`threw: ${why}`, cause);
    }
    return this.#checked(given);
  }

  /** The error names only the type of a wrong value, since the value may be the secret itself. */
  #checked(given: unknown): Credentials {
    if (typeof given !== 'object' || given === null) {
      throw this.#failed(`gave ${kindOf(given)}; expected { username, password }`);
    }
    const { username, password } = given as Credentials;
    if (username !== undefined && typeof username !== 'string') {
      throw this.#failed(`gave ${kindOf(username)} as \`username\`; expected a string`);
    }
    if (typeof password !== 'string') {
      throw this.#failed(`gave ${kindOf(password)} as \`password\`; expected a string`);
    }
    return asMeant({ username, password });
  }

  #failed(what: string, cause?: unknown): SwitchmasterError {
    const options = cause === undefined ? undefined : { cause };
    return new SwitchmasterError('INVALID_OPTION', `\`${this.#option}()\` ${what}`, options);
  }
}

export function isEmpty(source: CredentialsSource): boolean {
  return !(source instanceof AskedCredentials) && source.password === undefined;
}

function whenAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    else signal.addEventListener('abort', abort, { once: true });
  });
}
