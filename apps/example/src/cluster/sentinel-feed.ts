import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterSentinel, RedisClient } from '@switchmaster/testing';
import type { SentinelEventMessage } from '../page/messages.ts';

const retryMs = 250;

/** Subscribes to all events of one sentinel, bypassing any simulated partition. */
export class SentinelFeed {
  readonly #sentinel: ClusterSentinel;
  readonly #onEvent: (event: SentinelEventMessage) => void;
  readonly #abort = new AbortController();
  readonly #ended: Promise<void>;
  #client: RedisClient | undefined;

  constructor(sentinel: ClusterSentinel, onEvent: (event: SentinelEventMessage) => void) {
    this.#sentinel = sentinel;
    this.#onEvent = onEvent;
    this.#ended = this.#run();
  }

  async close(): Promise<void> {
    this.#abort.abort();
    this.#client?.close();
    await this.#ended;
  }

  async #run(): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      if (this.#sentinel.state === 'running') await this.#listen();
      await sleep(retryMs, undefined, { signal }).catch(() => {});
    }
  }

  /** Resolves when the connection is gone. */
  async #listen(): Promise<void> {
    const { address: sentinel } = this.#sentinel;
    const onMessage = (channel: string, message: string): void =>
      this.#onEvent({ type: 'sentinel-event', at: Date.now(), sentinel, channel, message });
    let onClose = (): void => {};
    const closed = new Promise<void>((resolve) => (onClose = resolve));
    try {
      this.#client = await this.#sentinel.client({ onMessage, onClose });
      await this.#client.command('PSUBSCRIBE', '*');
      if (this.#abort.signal.aborted) this.#client.close();
      await closed;
    } catch {
      // The sentinel is not running. The caller retries.
    } finally {
      this.#client?.close();
    }
  }
}
