import { Injectable } from '@nestjs/common';
import type { PageMessage, Snapshot } from './messages.ts';

/** Every message but the snapshot. */
export type News = Exclude<PageMessage, Snapshot>;
/** The messages that a snapshot repeats. */
export type Recent = Pick<Snapshot, 'samples' | 'phases' | 'sentinelEvents' | 'faultReports'>;

/** How many messages of each kind are kept. The samples are those of a minute. */
const kept = { samples: 240, phase: 100, 'sentinel-event': 100, fault: 100 };

type KeptNews = Extract<News, { type: keyof typeof kept }>;
type Kept = { readonly [Type in keyof typeof kept]: Extract<News, { type: Type }>[] };

/** Passes messages on to all listeners, and keeps the latest. */
@Injectable()
export class PageEvents {
  readonly #listeners = new Set<(news: News) => void>();
  readonly #kept: Kept = { samples: [], phase: [], 'sentinel-event': [], fault: [] };

  publish(news: News): void {
    if (news.type in kept) this.#keep(news as KeptNews);
    for (const listener of this.#listeners) listener(news);
  }

  /** Returns a function that removes the listener. */
  subscribe(listener: (news: News) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get recent(): Recent {
    const { samples, phase, 'sentinel-event': sentinelEvents, fault } = this.#kept;
    return {
      samples: [...samples],
      phases: [...phase],
      sentinelEvents: [...sentinelEvents],
      faultReports: [...fault],
    };
  }

  #keep(news: KeptNews): void {
    const list: KeptNews[] = this.#kept[news.type];
    list.push(news);
    if (list.length > kept[news.type]) list.shift();
  }
}
