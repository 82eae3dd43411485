import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import type { ClientDriver } from '../client-driver.ts';
import { withTimeout } from '../timeout.ts';

/** How long a destroyed client may take to end. It usually takes milliseconds. */
const destroyTimeoutMs = 1000;

/** A client, from its making to its end. */
export class ManagedClient {
  readonly instance: object;
  /** Rejects if the client will never be ready, as with a wrong password. */
  readonly connected: Promise<void>;
  /** The last error of the client. */
  lastError: unknown;
  readonly #driver: ClientDriver;

  constructor(driver: ClientDriver, resolver: Resolver, onError: (error: unknown) => void) {
    this.#driver = driver;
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
    // Callers that wait for the client get the error. If nobody waits, the client's listeners have the error already.
    this.connected.catch(() => {});
  }

  /** Ends the client within a limit, in every state, and leaves nothing of it. */
  async close(timeoutMs: number): Promise<void> {
    try {
      const timeoutError = (): Error => new Error(`the client was not closed after ${timeoutMs} ms`);
      await withTimeout(this.#driver.close(this.instance), timeoutMs, timeoutError);
    } catch {
      await this.#destroy();
    }
  }

  async #destroy(): Promise<void> {
    try {
      const timeoutError = (): Error =>
        new Error(`the client was not destroyed after ${destroyTimeoutMs} ms`);
      await withTimeout(Promise.resolve(this.#driver.destroy(this.instance)), destroyTimeoutMs, timeoutError);
    } catch {
      // The client has ended already, or nothing more can be done.
    }
  }
}

/** A refused password: the client would try the same one again for ever. */
function toAuthError(library: string, cause: unknown): SwitchmasterError | undefined {
  const code = cause instanceof Error && /^(WRONGPASS|NOAUTH|ERR invalid password)/.exec(cause.message)?.[0];
  if (!code) return undefined;
  const message = `the master refused the client (${library}) with ${code}: check \`username\` and \`password\` in its own options`;
  return new SwitchmasterError('AUTH_REFUSED', message, { cause });
}
