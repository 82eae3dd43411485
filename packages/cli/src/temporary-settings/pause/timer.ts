import { addressKey, type NodeAddress, type ServerConnection, type Servers } from '@switchmaster/core';
import { decodePause } from '@switchmaster/core/internal';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { queryMaster } from '../down-after.ts';
import { type Change, findPause, type Pause, type SentinelState } from './state.ts';

/** How often long-running commands check for a pause. */
export const pausePollMs = 10_000;

/** Queries `SENTINEL MASTER` on each sentinel, and leaves out those that fail. */
export async function querySentinels(
  servers: Servers,
  addresses: readonly NodeAddress[],
): Promise<SentinelState[]> {
  const results = await Promise.allSettled(
    addresses.map(async ({ host, port }) => {
      using sentinel = new ReconnectingConnection(servers, 'sentinel', { host, port });
      return { address: sentinel.address, master: await queryMaster(sentinel, servers.name) };
    }),
  );
  return results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
}

/** When each sentinel's pause was first seen. Sentinels do not record when it started. */
export class PauseStarts {
  readonly #starts = new Map<string, { readonly change: Change; readonly seenAt: number }>();

  /** Records a poll of the sentinels, and returns the time until the pause has expired on all of them. */
  remainingMs(sentinels: readonly SentinelState[], now: number): number {
    const remaining = sentinels.map((sentinel) => {
      const key = addressKey(sentinel.address);
      const { changes: [change] = [], lengthMs = 0 } = findPause([sentinel]) ?? {};
      const known = this.#starts.get(key);
      const seenAt = known && known.change.from === change?.from ? known.seenAt : now;
      if (change) this.#starts.set(key, { change, seenAt });
      else this.#starts.delete(key);
      return seenAt + lengthMs - now;
    });
    return Math.max(0, ...remaining);
  }

  /**
   * Handles a change of `down-after-milliseconds` between two polls. The start time is forgotten if the change ends or
   * renews the pause, but not if it only sets a temporary value.
   */
  onSet(sentinel: NodeAddress, downAfterMs: number): void {
    const { from, to } = this.#starts.get(addressKey(sentinel))?.change ?? {};
    const isRenewed = downAfterMs !== from && decodePause(downAfterMs) !== undefined;
    if (downAfterMs === to || isRenewed) this.#starts.delete(addressKey(sentinel));
  }

  clear(): void {
    this.#starts.clear();
  }
}

export interface PauseStatus {
  /** The sentinels that replied. */
  readonly sentinels: readonly SentinelState[];
  readonly pause: Pause | undefined;
  readonly remainingMs: number;
}

/**
 * Tracks when a pause expires. Polling alone would mistake a `resume` and a second `pause` between two polls for one
 * long pause, so the timer also subscribes to the sentinels' `+set` events.
 */
export class PauseTimer implements Disposable {
  readonly #servers: Servers;
  readonly #starts = new PauseStarts();
  readonly #subscriptions = new Map<string, ServerConnection>();

  constructor(servers: Servers) {
    this.#servers = servers;
  }

  async poll(addresses: readonly NodeAddress[], now: number = performance.now()): Promise<PauseStatus> {
    const sentinels = await querySentinels(this.#servers, addresses);
    const pause = findPause(sentinels);
    if (pause) await Promise.allSettled(sentinels.map(({ address }) => this.#subscribe(address)));
    else this[Symbol.dispose]();
    return { sentinels, pause, remainingMs: this.#starts.remainingMs(sentinels, now) };
  }

  [Symbol.dispose](): void {
    for (const connection of this.#subscriptions.values()) connection.close();
  }

  async #subscribe(address: NodeAddress): Promise<void> {
    const key = addressKey(address);
    const existing = this.#subscriptions.get(key);
    // The `PING` keeps firewalls from dropping the idle connection, and detects a connection that was dropped.
    if (existing) {
      await existing.request('PING');
      return;
    }
    const connection = await this.#servers.connect('sentinel', address);
    try {
      await connection.subscribe(['+set'], (_, payload) => this.#onSet(address, payload));
    } catch (error) {
      connection.close();
      throw error;
    }
    this.#subscriptions.set(key, connection);
    connection.onClose(() => {
      this.#subscriptions.delete(key);
      // Without a subscription, a renewal of the pause could be missed, so restart the timers. Ending a pause late is
      // safer than ending it early.
      if (this.#subscriptions.size === 0) this.#starts.clear();
    });
  }

  #onSet(sentinel: NodeAddress, payload: string): void {
    const [, name, value] = /^master (.*) \S+ \d+ down-after-milliseconds (\d+)$/.exec(payload) ?? [];
    if (name === this.#servers.name) this.#starts.onSet(sentinel, Number(value));
  }
}
