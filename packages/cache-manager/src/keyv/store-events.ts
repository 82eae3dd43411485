import type { SwitchmasterError } from '@switchmaster/core';
import type { BreakerState } from '../availability/state.ts';

/** The events that a store emits. */
export interface StoreEvents {
  /** An operation failed. While the circuit breaker is open, it is emitted once for each cause of the outage, and for incomplete listings. */
  error: SwitchmasterError;
  /** The state of the circuit breaker changed. */
  state: BreakerState;
}

type Listeners = { [Name in keyof StoreEvents]: Set<(event: StoreEvents[Name]) => void> };

/** An emitter that never throws, even if a listener does or `error` has no listener. */
export class StoreEmitter {
  readonly #listeners: Listeners = { error: new Set(), state: new Set() };

  on<Name extends keyof StoreEvents>(name: Name, listener: (event: StoreEvents[Name]) => void): void {
    // Keyv may subscribe to events that the store does not emit.
    this.#listeners[name]?.add(listener);
  }

  off<Name extends keyof StoreEvents>(name: Name, listener: (event: StoreEvents[Name]) => void): void {
    this.#listeners[name]?.delete(listener);
  }

  emit<Name extends keyof StoreEvents>(name: Name, event: StoreEvents[Name]): void {
    for (const listener of [...this.#listeners[name]]) {
      try {
        listener(event);
      } catch {
        // Keyv 6 re-emits our `error` event, and throws if it has no listener itself.
      }
    }
  }
}
