import { formatAddress, type Resolver } from '@switchmaster/core';
import { minDownAfterMs } from '@switchmaster/core/internal/cli';
import { duration } from '../../terminal/format.ts';
import type { Output } from '../../terminal/output.ts';
import { formatLoss } from '../../terminal/event-format.ts';
import { formatGuardEvent } from './format.ts';

/** The settings of all sentinels, combined. */
export interface SentinelSettings {
  readonly quorum: number;
  /** The highest number of sentinels that any sentinel knows. */
  readonly known: number;
  /** The shortest `down-after-milliseconds`. */
  readonly downAfterMs: number;
  readonly isPaused: boolean;
}

/** Logs master changes and the guard's decisions, as lines of text or JSON. */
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
    resolver.on('guard', ({ at, ...event }) => this.event('guard', event, formatGuardEvent(event), at));
    resolver.on('loss', ({ at, ...event }) => {
      if (event.final) this.event('loss', event, formatLoss({ at, ...event }), at);
    });
    resolver.on('sentinel', ({ at, error, ...event }) => {
      // Any other cause is also an `error` event.
      if (error?.code === 'SENTINELS_UNREACHABLE') this.event('sentinel', event, error.message, at);
    });
    resolver.on('error', ({ code, message }) => this.error(code, message));
  }

  error(code: string, message: string): void {
    this.#write('trouble', { code, message }, `${code} ${message}`, Date.now());
  }

  /** Logs the settings if they have changed. */
  settings(settings: SentinelSettings): void {
    const { quorum, known, downAfterMs, isPaused } = settings;
    const text = JSON.stringify(settings);
    if (text === this.#settings) return;
    this.#settings = text;
    const note = isPaused
      ? ' The sentinels are paused, so the guard starts no failover.'
      : downAfterMs < minDownAfterMs
        ? ` down-after-milliseconds is below ${duration(minDownAfterMs)}, so the guard raises it during a failover.`
        : '';
    const what = `${known} sentinels, quorum ${quorum}, down-after-milliseconds ${downAfterMs}.${note}`;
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
