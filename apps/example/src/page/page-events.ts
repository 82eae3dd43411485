import { Injectable } from '@nestjs/common';
import type { PageMessage, Snapshot } from './messages.ts';

/** Every message but the snapshot. */
export type Update = Exclude<PageMessage, Snapshot>;
/** The message history that a snapshot includes. */
export type Recent = Pick<Snapshot, 'phases' | 'sentinelEvents' | 'faultReports'>;

/** History length by message type. */
const historyLimits = { phase: 100, 'sentinel-event': 100, fault: 100 };

type HistoryEntry = Extract<Update, { type: keyof typeof historyLimits }>;
type History = { readonly [Type in keyof typeof historyLimits]: Extract<Update, { type: Type }>[] };

/** Broadcasts messages to all listeners, and keeps a short history. */
@Injectable()
export class PageEvents {
  readonly #listeners = new Set<(update: Update) => void>();
  readonly #queue: Update[] = [];
  readonly #history: History = { phase: [], 'sentinel-event': [], fault: [] };

  /** An update that a listener publishes waits for the current one, so that all listeners get the same order. */
  publish(update: Update): void {
    this.#queue.push(update);
    if (this.#queue.length > 1) return;
    try {
      for (const next of this.#queue) this.#deliver(next);
    } finally {
      this.#queue.length = 0;
    }
  }

  /** Returns a function that removes the listener. */
  subscribe(listener: (update: Update) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get recent(): Recent {
    const { phase, 'sentinel-event': sentinelEvents, fault } = this.#history;
    return {
      phases: [...phase],
      sentinelEvents: [...sentinelEvents],
      faultReports: [...fault],
    };
  }

  #deliver(update: Update): void {
    if (update.type in historyLimits) this.#remember(update as HistoryEntry);
    for (const listener of this.#listeners) listener(update);
  }

  #remember(update: HistoryEntry): void {
    const list: HistoryEntry[] = this.#history[update.type];
    list.push(update);
    if (list.length > historyLimits[update.type]) list.shift();
  }
}
