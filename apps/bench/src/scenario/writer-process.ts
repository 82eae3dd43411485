import { fileURLToPath } from 'node:url';
import type { Address } from '@switchmaster/testing';
import { RemoteProcess } from '../util/remote.ts';
import { withTimeout } from '../util/timeout.ts';
import type { Progress, TimedEvent, WriterConfig, WriterResult } from './messages.ts';
import type { WriterHost } from './writer-main.ts';

const program = fileURLToPath(new URL('writer-main.ts', import.meta.url));
const replyTimeoutMs = 120_000;

/** Runs one client in a child process. */
export class WriterProcess extends RemoteProcess<WriterHost, TimedEvent | Progress> {
  readonly name: string;
  readonly events: TimedEvent[] = [];
  readonly progress: Progress[] = [];
  readonly #config: WriterConfig;

  constructor(config: WriterConfig) {
    // A library's warnings would corrupt the demo's chart.
    super(program, { stderr: 'pipe' });
    this.name = config.clientName;
    this.#config = config;
    this.onEvent((event) => ('kind' in event ? this.events.push(event) : this.progress.push(event)));
  }

  connect(): Promise<void> {
    return withTimeout(this.call('connect', this.#config), replyTimeoutMs, `${this.name} to connect`);
  }

  /** Stops writing, and verifies the writes on the master. */
  stop({ host, port }: Address): Promise<WriterResult> {
    return withTimeout(this.call('stop', { host, port }), replyTimeoutMs, `the result of ${this.name}`);
  }
}
