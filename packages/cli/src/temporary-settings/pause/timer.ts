import type { NodeAddress, SentinelStatus } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import { decodePause, type ServerConnection, type Servers } from '@switchmaster/core/internal/cli';
import { toRow } from '../../servers/replies.ts';
import { pollSentinels } from '../../servers/sentinels/poll.ts';
import { type Change, findPause, type Pause, type SentinelState } from './state.ts';

/** How often long-running commands check for a pause. */
export const pausePollMs = 10_000;

/** An address, with its state if it comes from a resolver. */
type KnownSentinel = NodeAddress & Partial<Pick<SentinelStatus, 'state'>>;

export interface SentinelStates {
  /** The sentinels that replied. */
  readonly sentinels: readonly SentinelState[];
  /** Connects to these sentinels again. */
  readonly servers: Servers;
}

/** Queries `SENTINEL MASTER` on each sentinel, and leaves out those that fail. */
export async function querySentinels(
  servers: Servers,
  addresses: readonly KnownSentinel[],
): Promise<SentinelStates> {
  // A resolver also disconnects from a sentinel of another deployment, which would lead to all of its peers.
  const lost = addresses.filter(({ state }) => state === 'lost');
  const polled = await pollSentinels(servers, addresses, lost);
  const states = polled.sentinels.map(({ address, id, replies }) => ({
    address,
    id,
    master: toRow(replies.master),
  }));
  return { servers: polled.servers, sentinels: states.filter(({ master }) => master.size > 0) };
}

/** Behind a load balancer, a sentinel's address changes between polls. Its ID is unique unless its file was copied. */
export function keyOf({ id, address }: SentinelState, all: readonly SentinelState[]): string {
  return id !== undefined && all.filter((one) => one.id === id).length === 1 ? id : addressKey(address);
}

/** When each sentinel's pause was first seen. Sentinels do not record when it started. */
export class PauseStarts {
  readonly #starts = new Map<string, { readonly change: Change; readonly seenAt: number }>();

  /** Records a poll of the sentinels, and returns the time until the pause has expired on all of them. */
  remainingMs(sentinels: readonly SentinelState[], now: number): number {
    const remaining = sentinels.map((sentinel) => {
      const key = keyOf(sentinel, sentinels);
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
  onSet(key: string, downAfterMs: number): void {
    const { from, to } = this.#starts.get(key)?.change ?? {};
    const isRenewed = downAfterMs !== from && decodePause(downAfterMs) !== undefined;
    if (downAfterMs === to || isRenewed) this.#starts.delete(key);
  }

  clear(): void {
    this.#starts.clear();
  }
}

export interface PauseStatus extends SentinelStates {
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

  async poll(addresses: readonly KnownSentinel[], now: number = performance.now()): Promise<PauseStatus> {
    const { sentinels, servers } = await querySentinels(this.#servers, addresses);
    const pause = findPause(sentinels);
    if (pause)
      await Promise.allSettled(
        sentinels.map((one) => this.#subscribe(servers, one.address, keyOf(one, sentinels))),
      );
    else this[Symbol.dispose]();
    return { sentinels, servers, pause, remainingMs: this.#starts.remainingMs(sentinels, now) };
  }

  [Symbol.dispose](): void {
    for (const connection of this.#subscriptions.values()) connection.close();
  }

  async #subscribe(servers: Servers, address: NodeAddress, key: string): Promise<void> {
    const existing = this.#subscriptions.get(key);
    // The `PING` keeps firewalls from dropping the idle connection, and detects a connection that was dropped.
    if (existing) {
      await existing.request('PING');
      return;
    }
    const connection = await servers.connect('sentinel', address);
    try {
      await connection.subscribe(['+set'], (_, payload) => this.#onSet(key, payload));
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

  #onSet(key: string, payload: string): void {
    const [, name, value] = /^master (.*) \S+ \d+ down-after-milliseconds (\d+)$/.exec(payload) ?? [];
    if (name === this.#servers.name) this.#starts.onSet(key, Number(value));
  }
}
