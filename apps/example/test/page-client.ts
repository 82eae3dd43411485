import { setTimeout as sleep } from 'node:timers/promises';
import type { LaneName, PageMessage, Snapshot, Topology, Totals } from '../src/page/messages.ts';

/** An HTTP response, successful or not. */
export interface ApiResponse {
  readonly status: number;
  readonly body: unknown;
}

const timeoutMs = 90_000;

/** Does what the page does, without a browser: reads the event stream and posts requests. */
export class PageClient implements AsyncDisposable {
  readonly url: string;
  readonly totals: Map<LaneName, Totals> = new Map();
  readonly #abort = new AbortController();
  readonly #reading: Promise<void>;
  #topology: Topology | undefined;
  #snapshots = 0;

  constructor(url: string) {
    this.url = url;
    this.#reading = this.#read();
  }

  get topology(): Topology | undefined {
    return this.#topology;
  }

  /** Once closed, no more events arrive and every request rejects. */
  get closed(): boolean {
    return this.#abort.signal.aborted;
  }

  /** The number of snapshots received, which is one per connection. */
  get snapshots(): number {
    return this.#snapshots;
  }

  async post(path: string, body: object = {}): Promise<ApiResponse> {
    const response = await fetch(this.url + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
      signal: AbortSignal.any([this.#abort.signal, AbortSignal.timeout(timeoutMs)]),
    });
    return { status: response.status, body: await response.json() };
  }

  /** The current state. The event stream lags slightly behind it. */
  async state(): Promise<Snapshot> {
    const response = await fetch(`${this.url}/api/state`, { signal: this.#abort.signal });
    return (await response.json()) as Snapshot;
  }

  close(): void {
    this.#abort.abort();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
    await this.#reading;
  }

  /** Reconnects after a lost connection, as a browser would. */
  async #read(): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      await this.#readEvents(signal).catch(() => {});
      await sleep(500, undefined, { signal }).catch(() => {});
    }
  }

  async #readEvents(signal: AbortSignal): Promise<void> {
    const response = await fetch(`${this.url}/api/events`, { signal });
    if (!response.body) return;
    let text = '';
    for await (const chunk of response.body.pipeThrough(new TextDecoderStream())) {
      const events = (text + chunk).split('\n\n');
      text = events.pop() ?? '';
      for (const event of events) {
        const data = event.split('\n').find((line) => line.startsWith('data: '));
        if (data !== undefined) this.#onMessage(JSON.parse(data.slice('data: '.length)) as PageMessage);
      }
    }
  }

  #onMessage(message: PageMessage): void {
    if (message.type === 'snapshot') this.#snapshots += 1;
    if ('topology' in message) this.#topology = message.topology;
    if ('lanes' in message) for (const { name, totals } of message.lanes) this.totals.set(name, totals);
  }
}
