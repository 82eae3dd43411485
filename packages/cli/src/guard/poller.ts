import type { Resolver, Servers } from '@switchmaster/core';
import { endPause } from '../pause/apply.ts';
import type { GuardLog } from './log.ts';
import { querySettings, type SentinelSettings, type TrackedPause, trackPause } from './settings.ts';

/** Polls the settings of the sentinels. It ends an expired pause, since the process that began the pause may be gone. */
export class SettingsPoller {
  settings: SentinelSettings | undefined;
  readonly #servers: Servers;
  readonly #resolver: Resolver;
  readonly #log: GuardLog;
  readonly #dryRun: boolean;
  #pause: TrackedPause | undefined;

  constructor(servers: Servers, resolver: Resolver, log: GuardLog, dryRun: boolean) {
    this.#servers = servers;
    this.#resolver = resolver;
    this.#log = log;
    this.#dryRun = dryRun;
  }

  async poll(now: number = performance.now()): Promise<void> {
    const found = await querySettings(this.#servers, this.#resolver);
    if (!found) return;
    const { settings, paused } = found;
    this.settings = settings;
    this.#log.settings(settings);
    this.#pause = trackPause(this.#pause, paused, now);
    if (this.#dryRun || !this.#pause || now - this.#pause.since < this.#pause.lengthMs) return;
    const { name, topology } = this.#resolver;
    const failures = await endPause(this.#servers, name, paused, topology.verified);
    for (const failure of failures)
      this.#log.error('FAILED', `the pause is over and cannot be ended: ${failure}`);
    if (failures.length === 0) this.#log.event('resumed', {}, 'the pause is over, and the sentinels go on');
  }
}
