import { nextPollDelay, type PollRate } from '../../src/topology/polling/poll-interval.ts';
import type { NodeRole } from '../../src/topology/replies/node-role.ts';
import type { Unreachable } from '../../src/topology/state/topology.ts';
import type { Deployment } from './deployment.ts';
import { foreignRole } from './foreign-deployment.ts';
import { client } from './network.ts';
import type { RedisNode } from './redis-node.ts';

/** Shorter delays would add steps to a history without changing any decision. */
const minDelayMs = 20;
const idleMs = 1000;
const commandTimeoutMs = 1000;

const unreachable: Unreachable = { kind: 'unreachable', error: new Error('unreachable') };

export interface MonitorOwner {
  report(role: NodeRole | Unreachable, roundTripMs: number): void;
  isForeign(role: NodeRole): boolean;
  /** Whether the resolver has a run ID to compare with. Without one, it cannot recognize a foreign node. */
  knowsRunId(): boolean;
}

interface Poll {
  readonly since: number;
  /** Whether this is the retry after a broken connection. */
  readonly isRetry: boolean;
}

/** Simulates `nodes/node-monitor.ts` without sockets. */
export class ModelNodeMonitor {
  readonly #world: Deployment;
  readonly #node: RedisNode;
  readonly #owner: MonitorOwner;
  #rate: PollRate;
  #pending: Poll | undefined;
  #pollCount = 0;
  #failures = 0;
  #closed = false;
  #cancel: () => void = () => {};
  readonly #disconnect: () => void;

  constructor(world: Deployment, node: RedisNode, rate: PollRate, owner: MonitorOwner) {
    this.#world = world;
    this.#node = node;
    this.#rate = rate;
    this.#owner = owner;
    this.#disconnect = node.connect(() => this.#onDisconnect());
    this.#poll();
  }

  setRate(rate: PollRate): void {
    if (rate === this.#rate) return;
    const before = this.#delayMs();
    this.#rate = rate;
    this.#pollCount = 0;
    if (this.#delayMs() < before) this.#poll();
  }

  close(): void {
    this.#closed = true;
    this.#cancel();
    this.#disconnect();
  }

  #poll(isRetry = false): void {
    this.#cancel();
    if (this.#pending || this.#closed) return;
    const { clock, network } = this.#world;
    const { distanceMs } = this.#node;
    const pending = { since: clock.now, isRetry };
    this.#pending = pending;
    this.#pollCount += 1;
    const attempt = (): void => {
      if (this.#pending !== pending) return;
      const isOpen = network.isOpen(client, this.#node.name);
      const late = clock.now - pending.since >= commandTimeoutMs;
      const role = this.#world.misrouted.has(this.#node.name)
        ? foreignRole
        : isOpen && this.#node.state === 'up'
          ? this.#node.role
          : late || (isOpen && this.#node.state === 'down')
            ? unreachable
            : undefined;
      if (role)
        network.later(
          () => this.#world.client.read(() => this.#onReply(pending, this.#verify(role))),
          distanceMs,
        );
      else clock.after(50, attempt);
    };
    network.later(attempt, distanceMs);
  }

  /** A query in flight is retried once, on a new connection. */
  #onDisconnect(): void {
    const pending = this.#pending;
    this.#world.client.after(1, () => {
      if (pending?.isRetry) return this.#onReply(pending, unreachable);
      if (this.#pending === pending) this.#pending = undefined;
      this.#poll(pending !== undefined);
    });
  }

  #onReply(pending: Poll, role: NodeRole | Unreachable): void {
    if (this.#pending !== pending || this.#closed) return;
    this.#pending = undefined;
    this.#failures = role.kind === 'unreachable' ? this.#failures + 1 : 0;
    this.#owner.report(role, role.kind === 'unreachable' ? Infinity : this.#world.clock.now - pending.since);
    // The callback may have started another poll, or closed this monitor.
    if (this.#isIdle()) this.#cancel = this.#world.client.after(this.#delayMs(), () => this.#poll());
  }

  #verify(role: NodeRole | Unreachable): NodeRole | Unreachable {
    if (role.kind === 'unreachable' || (role === foreignRole && !this.#owner.knowsRunId()))
      return unreachable;
    return this.#owner.isForeign(role) ? unreachable : role;
  }

  #isIdle(): boolean {
    return !this.#closed && this.#pending === undefined;
  }

  #delayMs(): number {
    const history = { rate: this.#rate, count: this.#pollCount, failures: this.#failures, idleMs };
    return Math.max(minDelayMs, nextPollDelay(history, this.#world.random.fraction()));
  }
}
