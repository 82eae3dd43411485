import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeAddress } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import type { Servers } from '@switchmaster/core/internal/cli';
import { queryReport, type SentinelReport } from '../../servers/sentinels/report.ts';
import type { SentinelSnapshot } from '../../snapshot/snapshot.ts';
import { clockMs, type WatchEvent } from '../../terminal/event.ts';
import { channels } from './channels.ts';

const redialMs = 1000;

interface Subscription extends Pick<SentinelReport, 'id' | 'process'> {
  readonly address: NodeAddress;
}

type CheckedSentinel = Pick<SentinelSnapshot, 'address' | 'id' | 'announced'>;

/**
 * Emits the events of each sentinel once.
 *
 * The resolver's addresses are known first, but a load-balanced one can lead to any sentinel. So the health check adds the
 * sentinels that it has identified, and only one subscription per sentinel emits events.
 */
export class Subscriptions {
  readonly #servers: Servers;
  readonly #emit: (event: WatchEvent) => void;
  readonly #signal: AbortSignal;
  /** The keys of the addresses that are subscribed to, or being dialed. */
  readonly #listening = new Set<string>();
  readonly #open = new Set<Subscription>();
  #resolved: readonly NodeAddress[] = [];
  #checked: readonly Pick<Subscription, 'id' | 'address'>[] = [];

  constructor(servers: Servers, emit: (event: WatchEvent) => void, signal: AbortSignal) {
    this.#servers = servers;
    this.#emit = emit;
    this.#signal = signal;
  }

  /** Sets the addresses that the resolver lists. */
  setResolved(addresses: readonly NodeAddress[]): void {
    this.#resolved = addresses;
    this.#listenToAll();
  }

  /** Sets the sentinels that the health check has found. */
  setChecked(sentinels: readonly CheckedSentinel[]): void {
    const identified = sentinels.filter(({ id }) => id !== undefined);
    this.#checked = identified.map(({ id, address, announced = address }) => {
      const leadsElsewhere = [...this.#open].some(
        (one) => sameAddress(one.address, address) && one.id !== id,
      );
      return { id, address: leadsElsewhere ? announced : address };
    });
    this.#listenToAll();
  }

  get #addresses(): NodeAddress[] {
    return [...this.#resolved, ...this.#checked.map(({ address }) => address)];
  }

  #listenToAll(): void {
    for (const { host, port } of this.#addresses) {
      const address = { host, port };
      if (this.#listening.has(addressKey(address))) continue;
      this.#listening.add(addressKey(address));
      void this.#listen(address).catch(() => {});
    }
  }

  /** Keeps a subscription open until the signal fires or the address is no longer listed. */
  async #listen(address: NodeAddress): Promise<void> {
    while (this.#addresses.some((one) => sameAddress(one, address))) {
      await this.#subscribe(address).catch(() => {});
      await sleep(redialMs, undefined, { signal: this.#signal, ref: false });
    }
    this.#listening.delete(addressKey(address));
  }

  /** Resolves when the connection is lost. */
  async #subscribe(address: NodeAddress): Promise<void> {
    using connection = await this.#servers.connect('sentinel', address, { signal: this.#signal });
    const lost = new Promise<void>((resolve) => connection.onClose(() => resolve()));
    const { id, process } = await queryReport(connection, this.#servers.name);
    const subscription = { address, id, process };
    await connection.subscribe(channels, (channel, payload) => {
      if (!this.#isDuplicate(subscription))
        this.#emit({ type: 'event', at: clockMs(), sentinel: address, channel, payload });
    });
    this.#open.add(subscription);
    await lost;
    this.#open.delete(subscription);
  }

  /** Prefers the address that the health check uses, and then the newest connection, because an old one may be dead. */
  #isDuplicate(subscription: Subscription): boolean {
    const { id, process } = subscription;
    if (id === undefined) return false;
    const same = [...this.#open].filter((one) => one.process === process);
    const checked = same.find(({ address }) =>
      this.#checked.some((one) => one.id === id && sameAddress(one.address, address)),
    );
    return subscription !== (checked ?? same.at(-1) ?? subscription);
  }
}
