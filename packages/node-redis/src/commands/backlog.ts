import { AsyncResource } from 'node:async_hooks';
import { debug } from '@switchmaster/core/internal';

interface Entry {
  readonly order: number;
  readonly send: () => void;
  readonly reject: (error: unknown) => void;
}

/** Calls that wait outside node-redis' queue, and are then sent in the order in which the application made them. */
export class Backlog {
  readonly #entries = new Set<Entry>();

  /** If `signal` aborts, the call is sent at once, so that node-redis rejects it with its own error. */
  add<T>(send: () => Promise<T>, order: number = this.#entries.size, signal?: AbortSignal): Promise<T> {
    if (signal?.aborted) return send();
    return new Promise((resolve, reject) => {
      const sendSafely = async (): Promise<T> => await send();
      const remove = (): void => {
        this.#entries.delete(entry);
        signal?.removeEventListener('abort', entry.send);
      };
      const entry: Entry = {
        order,
        send: AsyncResource.bind(() => {
          remove();
          resolve(sendSafely());
        }),
        reject: (error) => {
          remove();
          reject(error);
        },
      };
      this.#entries.add(entry);
      signal?.addEventListener('abort', entry.send);
    });
  }

  send(): void {
    for (const { send } of [...this.#entries].sort((a, b) => a.order - b.order)) send();
  }

  reject(error: unknown): void {
    if (this.#entries.size > 0) debug?.(`node-redis: reject all queued commands: ${String(error)}`);
    for (const { reject } of this.#entries) reject(error);
  }
}
