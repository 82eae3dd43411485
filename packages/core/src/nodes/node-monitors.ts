import { addressKey, type NodeAddress } from '../address.ts';
import type { PollTarget } from '../topology/polling/poll-targets.ts';
import type { PollRate } from '../topology/polling/poll-interval.ts';
import type { NodeInfo } from '../topology/replies/queries.ts';
import type { Endpoint } from '../wire/dial.ts';
import { NodeMonitor, type PollResult } from './node-monitor.ts';

/** Keeps one {@link NodeMonitor} running for each poll target. */
export class NodeMonitors {
  readonly #monitors = new Map<string, NodeMonitor>();
  readonly #endpoint: (address: NodeAddress) => Endpoint;
  readonly #idleMs: number;
  readonly #report: (address: NodeAddress, result: PollResult) => void;
  readonly #onDead: (address: NodeAddress) => void;

  constructor(
    endpoint: (address: NodeAddress) => Endpoint,
    idleMs: number,
    report: (address: NodeAddress, result: PollResult) => void,
    onDead: (address: NodeAddress) => void,
  ) {
    this.#endpoint = endpoint;
    this.#idleMs = idleMs;
    this.#report = report;
    this.#onDead = onDead;
  }

  set(list: readonly PollTarget[]): void {
    const wanted = new Map(list.map((target) => [addressKey(target.address), target]));
    for (const [key, monitor] of this.#monitors) {
      if (!wanted.has(key)) this.#stop(key, monitor);
    }
    for (const [key, { address, rate, info }] of wanted) {
      const known = this.#monitors.get(key);
      if (known) known.setRate(rate, info);
      else this.#monitors.set(key, this.#start(address, rate, info));
    }
  }

  poll(address: NodeAddress | undefined): void {
    if (address) this.#monitors.get(addressKey(address))?.pollNow();
  }

  /** Ends a node's monitor and its poll in flight. The next {@link set} starts a new one. */
  reset(address: NodeAddress): void {
    const key = addressKey(address);
    const monitor = this.#monitors.get(key);
    if (monitor) this.#stop(key, monitor);
  }

  close(): void {
    for (const [key, monitor] of this.#monitors) this.#stop(key, monitor);
  }

  #start(address: NodeAddress, rate: PollRate, info: NodeInfo): NodeMonitor {
    return new NodeMonitor(
      () => this.#endpoint(address),
      { rate, info, idleMs: this.#idleMs },
      (result) => this.#report(address, result),
      () => this.#onDead(address),
    );
  }

  #stop(key: string, monitor: NodeMonitor): void {
    this.#monitors.delete(key);
    monitor.close();
  }
}
