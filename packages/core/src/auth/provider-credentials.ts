import { deadline, keepProcessAlive, now } from '../clock.ts';
import { messageOf, SwitchmasterError } from '../errors.ts';
import { kindOf } from '../validate.ts';
import { DynamicCredentials, normalizeCredentials, type Credentials } from './credentials.ts';

export interface Provider {
  /** The option that the user set, such as `node.credentials`. */
  readonly option: string;
  /** The user's function or object. Providers with the same identity may share connections. */
  readonly identity: object;
  /** Calls the user's code, which may throw, hang or return anything. */
  call(): unknown;
  /** Validates the result. Throws a `TypeError` whose message does not include the result. */
  parse(result: unknown): Credentials;
  /** Replaces `credentialsTimeoutMs` if it is longer. */
  readonly minTimeoutMs?: number;
  /** How long a result is reused. Default 0. */
  readonly cacheMs?: number;
}

/** Credentials from an asynchronous function. Concurrent connections share one call. */
export class ProviderCredentials extends DynamicCredentials {
  readonly origin: string;
  readonly #provider: Provider;
  #pending: Promise<Credentials> | undefined;
  #cached: { readonly credentials: Credentials; readonly until: number } | undefined;

  constructor(provider: Provider) {
    super();
    this.#provider = provider;
    this.origin = `the credentials that \`${provider.option}()\` returns`;
  }

  sharingKey(): unknown {
    return new Identity(this.#provider.identity);
  }

  get(timeoutMs: number, signal: AbortSignal): Promise<Credentials> {
    if (this.#cached && now() < this.#cached.until) return Promise.resolve(this.#cached.credentials);
    const limitMs = Math.max(timeoutMs, this.#provider.minTimeoutMs ?? 0);
    return this.#wait((this.#pending ??= this.#call()), limitMs, signal);
  }

  /** Fills the cache, so that a slow provider does not use up the timeout of the connection that follows. */
  async prefetch(timeoutMs: number, signal: AbortSignal): Promise<void> {
    if (!this.#provider.cacheMs) return;
    const releaseProcess = keepProcessAlive();
    await this.get(timeoutMs, signal).finally(releaseProcess);
  }

  override onRejected(): void {
    this.#cached = undefined;
  }

  /** An aborted wait leaves the call running for the next connection. A call that times out is abandoned. */
  #wait(pending: Promise<Credentials>, timeoutMs: number, signal: AbortSignal): Promise<Credentials> {
    let cleanup = (): void => {};
    const result = new Promise<Credentials>((resolve, reject) => {
      const cancelDeadline = deadline(timeoutMs, () => {
        this.#forget(pending);
        reject(this.#error(`did not return within ${timeoutMs} ms`));
      });
      const onAbort = (): void => reject(this.#error('had not returned when the connection was canceled'));
      cleanup = () => {
        cancelDeadline();
        signal.removeEventListener('abort', onAbort);
      };
      signal.addEventListener('abort', onAbort);
      if (signal.aborted) onAbort();
      pending.then(resolve, reject);
    });
    return result.finally(cleanup);
  }

  #call(): Promise<Credentials> {
    const pending = this.#fetch();
    const forget = (): void => this.#forget(pending);
    pending.then(forget, forget);
    return pending;
  }

  #forget(pending: Promise<Credentials>): void {
    if (this.#pending === pending) this.#pending = undefined;
  }

  async #fetch(): Promise<Credentials> {
    let result: unknown;
    try {
      result = await this.#provider.call();
    } catch (cause) {
      throw this.#error(`threw: ${cause instanceof Error ? messageOf(cause) : kindOf(cause)}`, { cause });
    }
    try {
      const credentials = this.#provider.parse(result);
      const { cacheMs } = this.#provider;
      if (cacheMs) this.#cached = { credentials, until: now() + cacheMs };
      return credentials;
    } catch (error) {
      throw this.#error(`returned ${(error as Error).message}`, { permanent: true });
    }
  }

  /** Transient by default: the secret store behind the provider may recover. */
  #error(problem: string, options?: { cause?: unknown; permanent?: boolean }): SwitchmasterError {
    const message = `\`${this.#provider.option}()\` ${problem}`;
    return new SwitchmasterError('INVALID_OPTION', message, { permanent: false, ...options });
  }
}

/** In a sharing key, compares an object by identity instead of by content. */
export class Identity {
  readonly of: object;

  constructor(of: object) {
    this.of = of;
  }
}

/** Validates the result of the `credentials` function, which must include a password. */
export function parseProviderResult(result: unknown): Credentials {
  if (typeof result !== 'object' || result === null)
    throw new TypeError(`${kindOf(result)}; expected { username, password }`);
  const { username, password } = result as Credentials;
  if (username !== undefined && typeof username !== 'string')
    throw new TypeError(`${kindOf(username)} as \`username\`; expected a string`);
  if (typeof password !== 'string')
    throw new TypeError(`${kindOf(password)} as \`password\`; expected a string`);
  return normalizeCredentials({ username, password });
}
