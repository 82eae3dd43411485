import { formatAddress, type Resolver } from '@switchmaster/core';
import { minDownAfterMs } from '@switchmaster/core/internal';
import { bytes, duration } from '../doctor/format.ts';
import type { Output } from '../output.ts';
import type { SentinelSettings } from './settings.ts';
import { formatGuardEvent } from './format.ts';

/** Says what becomes of the master and what the guard does, a line each. */
export class GuardLog {
  readonly #output: Output;
  readonly #name: string;
  #settings = '';

  constructor(resolver: Resolver, output: Output) {
    this.#output = output;
    this.#name = resolver.name;
    resolver.on('switch', ({ at, ...event }) =>
      this.event('switch', event, `the master is ${formatAddress(event.to)}`, at),
    );
    resolver.on('guard', ({ at, ...event }) =>
      this.event('guard', event, `${formatAddress(event.master)} was lost; ${formatGuardEvent(event)}`, at),
    );
    resolver.on('loss', ({ at, ...event }) => {
      if (!event.final) return;
      const lost = event.bytes === undefined ? 'nobody can say how much' : bytes(event.bytes);
      this.event('loss', event, `only ${formatAddress(event.from)}, the old master, had ${lost}`, at);
    });
    resolver.on('error', ({ code, message }) => this.error(code, message));
  }

  error(code: string, message: string): void {
    this.#write('trouble', { code, message }, `${code} ${message}`, Date.now());
  }

  /** Tells of settings only where they have changed. */
  settings(settings: SentinelSettings): void {
    const { quorum, known, downAfterMs, isPaused } = settings;
    const text = JSON.stringify(settings);
    if (text === this.#settings) return;
    this.#settings = text;
    const role = isPaused
      ? ': paused, so the guard stays out'
      : downAfterMs < minDownAfterMs
        ? `: less than ${duration(minDownAfterMs)}, so the guard raises it during a failover`
        : '';
    const what = `${known} sentinels, quorum ${quorum}, down-after-milliseconds ${downAfterMs}${role}`;
    this.event('settings', settings, what);
  }

  event(type: string, fields: object, text: string, at: number = Date.now()): void {
    this.#write(type, { name: this.#name, ...fields }, `${this.#name}: ${text}`, at);
  }

  #write(type: string, fields: object, text: string, at: number): void {
    this.#output.json({ type, ...fields, at });
    this.#output.text(`${new Date(at).toISOString()} ${text}`);
  }
}
