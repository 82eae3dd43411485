import type { Client } from '../library.ts';

type Task = (client: Client) => unknown;

/**
 * The calls that wait for a client of a pool. If no client has connected, `destroy()` of node-redis 5 leaves them to
 * `acquireTimeout`, which may be off.
 */
export class PoolWaiters {
  readonly #rejecters = new Set<(error: Error) => void>();

  /** Passes `task` to the pool's `execute`. It does not run once it has been rejected. */
  wait(execute: (task: Task) => Promise<unknown>, task: Task): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#rejecters.add(reject);
      execute((client) => this.#rejecters.delete(reject) && task(client)).then(resolve, (error: unknown) => {
        this.#rejecters.delete(reject);
        reject(error);
      });
    });
  }

  rejectAll(error: Error): void {
    for (const reject of this.#rejecters) reject(error);
    this.#rejecters.clear();
  }
}
