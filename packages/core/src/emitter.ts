import { channel, type Channel } from 'node:diagnostics_channel';

/**
 * A typed event emitter. `on()` returns a function that removes the listener. If a listener throws, the error becomes
 * an uncaught exception and the other listeners still run.
 */
export class Emitter<Events> {
  readonly #listeners: { [Name in keyof Events]?: Set<(event: Events[Name]) => void> } = {};

  on<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): () => void {
    (this.#listeners[name] ??= new Set()).add(listener);
    return () => this.off(name, listener);
  }

  off<Name extends keyof Events>(name: Name, listener: (event: Events[Name]) => void): void {
    this.#listeners[name]?.delete(listener);
  }

  hasListeners(name: keyof Events): boolean {
    return (this.#listeners[name]?.size ?? 0) > 0;
  }

  emit<Name extends keyof Events>(name: Name, event: Events[Name]): void {
    for (const listener of [...(this.#listeners[name] ?? [])]) {
      try {
        listener(event);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  clear(): void {
    for (const name of Object.keys(this.#listeners) as (keyof Events)[]) this.#listeners[name]?.clear();
  }
}

/** Node.js holds a channel without subscribers only weakly, and would create it again after each garbage collection. */
const channels: Record<string, Channel> = {};

/** Publishes on the diagnostics channel `switchmaster:<name>`. */
export function publish(name: string, message: object): void {
  channels[name] ??= channel(`switchmaster:${name}`);
  channels[name].publish(message);
}
