import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import type { ClientDriver, Reconnects } from '../client-driver.ts';
import { withTimeout } from '../timeout.ts';

/** The maximum wait for `destroy()`, which normally takes a few milliseconds. */
const destroyTimeoutMs = 1000;

/** Manages the lifecycle of one client. */
export class ManagedClient {
  readonly instance: object;
  /** Resolves when the client is ready. Rejects if it never will be, for example with a wrong password. */
  connected: Promise<unknown>;
  lastError: unknown;
  readonly #driver: ClientDriver & Reconnects;
  readonly #resolver: Resolver;
  readonly #onError: (error: unknown) => void;

  constructor(driver: ClientDriver, resolver: Resolver, onError: (error: unknown) => void) {
    this.#driver = driver;
    this.#resolver = resolver;
    this.#onError = onError;
    this.instance = driver.create(resolver);
    const rejected = new Promise<never>((_, reject) => {
      driver.onError(this.instance, (error) => {
        this.lastError = error;
        onError(error);
        const authError = toAuthError(driver.library, error);
        if (authError) reject(authError);
      });
    });
    this.connected = Promise.race([driver.connect(this.instance), rejected]);
    // Avoid an unhandled rejection if nobody waits. The client's error listener has already seen the error.
    this.connected.catch(() => {});
  }

  /** Runs `hook`. If it is asynchronous, the client counts as connected only after it has finished. */
  initialize(hook: (instance: object) => unknown): void {
    const initialized = Promise.resolve(hook(this.instance));
    initialized.catch(this.#onError);
    this.connected = Promise.all([this.connected, initialized]);
    this.connected.catch(() => {});
  }

  /** Closes the client gracefully. Rejects after `timeoutMs`. With `isEarly`, an outage has already lasted too long. */
  async close(timeoutMs: number, isEarly: boolean): Promise<void> {
    const timeoutError = (): Error => new Error(`The client did not close within ${timeoutMs} ms.`);
    await withTimeout(this.#drain(isEarly), timeoutMs, timeoutError);
  }

  async destroy(): Promise<void> {
    try {
      const timeoutError = (): Error =>
        new Error(`The client was not destroyed within ${destroyTimeoutMs} ms.`);
      await withTimeout(Promise.resolve(this.#driver.destroy(this.instance)), destroyTimeoutMs, timeoutError);
    } catch {
      // Shutdown must continue, and there is nothing left to try.
    }
  }

  async #drain(isEarly: boolean): Promise<void> {
    // A reset can also hit the resolver's connection, so only waiting tells it from an outage.
    if (!isEarly && this.#resolver.topology.master) await this.#driver.untilReconnected?.(this.instance);
    await this.#driver.close(this.instance);
  }
}

/** Recognizes rejected credentials, which the client would otherwise retry forever. */
function toAuthError(library: string, cause: unknown): SwitchmasterError | undefined {
  const code = cause instanceof Error && /^(WRONGPASS|NOAUTH|ERR invalid password)/.exec(cause.message)?.[0];
  if (!code) return undefined;
  const message = `The master rejected the ${library} client: ${code}. Check \`username\` and \`password\` in the client's options.`;
  return new SwitchmasterError('AUTH_REFUSED', message, { cause });
}
