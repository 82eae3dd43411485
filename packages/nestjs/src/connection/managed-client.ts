import { SwitchmasterError, type Resolver } from '@switchmaster/core';
import type { ClientRecipe } from '../client-recipe.ts';
import { within } from './deadline.ts';

/** How long a destroyed client may take to end. It usually takes milliseconds. */
const destroyedMs = 1000;

/** A client, from its making to its end. */
export class ManagedClient {
  readonly instance: object;
  /** Rejects if the client will never be ready, as with a wrong password. */
  readonly connected: Promise<void>;
  /** The last error of the client. */
  lastError: unknown;
  readonly #recipe: ClientRecipe;

  constructor(recipe: ClientRecipe, resolver: Resolver, onError: (error: unknown) => void) {
    this.#recipe = recipe;
    this.instance = recipe.create(resolver);
    const refused = new Promise<never>((_, reject) => {
      recipe.onError(this.instance, (error) => {
        this.lastError = error;
        onError(error);
        const refusal = refusalOf(recipe.library, error);
        if (refusal) reject(refusal);
      });
    });
    this.connected = Promise.race([recipe.connect(this.instance), refused]);
    // Callers that wait for the client get the error. If nobody waits, the client's listeners have the error already.
    this.connected.catch(() => {});
  }

  /** Ends the client within a limit, in every state, and leaves nothing of it. */
  async close(timeoutMs: number): Promise<void> {
    try {
      const late = (): Error => new Error(`the client was not closed after ${timeoutMs} ms`);
      await within(this.#recipe.close(this.instance), timeoutMs, late);
    } catch {
      await this.#destroy();
    }
  }

  async #destroy(): Promise<void> {
    try {
      const late = (): Error => new Error(`the client was not destroyed after ${destroyedMs} ms`);
      await within(Promise.resolve(this.#recipe.destroy(this.instance)), destroyedMs, late);
    } catch {
      // The client has ended already, or nothing more can be done.
    }
  }
}

/** A refused password: the client would try the same one again for ever. */
function refusalOf(library: string, cause: unknown): SwitchmasterError | undefined {
  const said = cause instanceof Error && /^(WRONGPASS|NOAUTH|ERR invalid password)/.exec(cause.message)?.[0];
  if (!said) return undefined;
  const message = `the master refused the client (${library}) with ${said}: check \`username\` and \`password\` in its own options`;
  return new SwitchmasterError('AUTH_REFUSED', message, { cause });
}
