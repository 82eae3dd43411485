import type { Resolver, Servers } from '@switchmaster/core';
import { end } from '../pause/apply.ts';
import type { Journal } from './journal.ts';
import { askForSettings, type SentinelSettings, type Watched, watchPause } from './settings.ts';

/** Polls the settings of the sentinels. It ends an expired pause, since the process that began the pause may be gone. */
export class Rounds {
  settings: SentinelSettings | undefined;
  readonly #servers: Servers;
  readonly #resolver: Resolver;
  readonly #journal: Journal;
  readonly #dryRun: boolean;
  #pause: Watched | undefined;

  constructor(servers: Servers, resolver: Resolver, journal: Journal, dryRun: boolean) {
    this.#servers = servers;
    this.#resolver = resolver;
    this.#journal = journal;
    this.#dryRun = dryRun;
  }

  async go(now: number = performance.now()): Promise<void> {
    const found = await askForSettings(this.#servers, this.#resolver);
    if (!found) return;
    const { settings, paused } = found;
    this.settings = settings;
    this.#journal.settings(settings);
    this.#pause = watchPause(this.#pause, paused, now);
    if (this.#dryRun || !this.#pause || now - this.#pause.since < this.#pause.lengthMs) return;
    const { name, topology } = this.#resolver;
    const failures = await end(this.#servers, name, paused, topology.verified);
    for (const failure of failures)
      this.#journal.trouble('FAILED', `the pause is over and cannot be ended: ${failure}`);
    if (failures.length === 0)
      this.#journal.tell('resumed', {}, 'the pause is over, and the sentinels go on');
  }
}
