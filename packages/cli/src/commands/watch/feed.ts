import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { createResolver, type NodeAddress, type Resolver } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import { createServers, type Servers } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../options/connection.ts';
import { toAddress, toStrings } from '../../servers/replies.ts';
import { Subscriptions } from './subscriptions.ts';
import { clockMs, type WatchEvent } from '../../terminal/event.ts';

const roleIntervalMs = 50;
/** How long to watch for the demotion of an old master. Sentinels demote it about ten seconds after the promotion. */
const demotionMs = 60_000;

/** Merges the events of the resolver and of all sentinels for one master. */
export class Feed implements AsyncDisposable {
  readonly subscriptions: Subscriptions;
  readonly #resolver: Resolver;
  readonly #servers: Servers;
  readonly #emit: (event: WatchEvent) => void;
  readonly #closing = new AbortController();
  #downNodes: readonly NodeAddress[] = [];

  constructor(options: ConnectionOptions, emit: (event: WatchEvent) => void) {
    // Every connection adds a listener to this signal.
    setMaxListeners(0, this.#closing.signal);
    this.#servers = createServers(options);
    this.#resolver = createResolver(options);
    this.#emit = (event) => {
      if (!this.#closing.signal.aborted) emit(event);
    };
    this.subscriptions = new Subscriptions(this.#servers, this.#emit, this.#closing.signal);
    this.#resolver.on('topology', () => {
      this.#emit({ type: 'topology', at: clockMs(), topology: this.topology });
      this.subscriptions.setResolved(this.#resolver.topology.sentinels);
    });
    this.#resolver.on('hold', (event) => this.#emit({ type: 'hold', ...event }));
    this.#resolver.on('release', (event) => this.#emit({ type: 'release', ...event }));
    this.#resolver.on('loss', (event) => this.#emit({ type: 'loss', ...event }));
    this.#resolver.on('switch', (event) => {
      this.#emit({ type: 'switch', ...event });
      if (event.from) void this.#awaitDemotion(event.from, event.to);
    });
    this.#resolver.on('error', ({ code, message }) =>
      emit({ type: 'trouble', at: clockMs(), code, message }),
    );
    this.subscriptions.setResolved(this.#resolver.topology.sentinels);
  }

  get topology(): Resolver['topology'] {
    const { topology } = this.#resolver;
    const isDown = (replica: NodeAddress): boolean =>
      this.#downNodes.some((node) => sameAddress(node, replica));
    const replicas = topology.replicas.map((one) => (isDown(one) ? { ...one, healthy: false } : one));
    return { ...topology, replicas };
  }

  /**
   * Shows these replicas as unhealthy, whatever the sentinels report. During `switchmaster pause`, the sentinels do not
   * mark a dead replica as down.
   */
  markDown(nodes: readonly NodeAddress[]): void {
    const hasChanged = nodes.map(addressKey).join(',') !== this.#downNodes.map(addressKey).join(',');
    this.#downNodes = nodes;
    if (hasChanged) this.#emit({ type: 'topology', at: clockMs(), topology: this.topology });
  }

  /** Resolves once a master is known. Rejects on a permanent error, or when `signal` fires. */
  async ready(signal: AbortSignal): Promise<void> {
    await this.#resolver.master({ signal });
  }

  /** Resolves when every sentinel has either replied or failed, or after `timeoutMs`. */
  async complete(timeoutMs: number): Promise<void> {
    const isComplete = (): boolean =>
      this.topology.sentinels.every(({ state, configEpoch }) => {
        return state === 'lost' || (state === 'connected' && configEpoch !== undefined);
      });
    const deadline = performance.now() + timeoutMs;
    while (!isComplete() && performance.now() < deadline) await sleep(10);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    await this.#resolver.close();
  }

  async #awaitDemotion(address: NodeAddress, master: NodeAddress): Promise<void> {
    const { signal } = this.#closing;
    for (const deadline = performance.now() + demotionMs; performance.now() < deadline;) {
      const isStillTheMaster =
        this.topology.master !== undefined && sameAddress(this.topology.master, master);
      if (signal.aborted || !isStillTheMaster) return;
      const role = await this.#roleOf(address);
      if (role === 'replica') return this.#emit({ type: 'demoted', at: clockMs(), address });
      await sleep(roleIntervalMs, undefined, { signal, ref: false }).catch(() => {});
    }
  }

  async #roleOf(address: NodeAddress): Promise<'master' | 'replica' | 'unknown'> {
    try {
      using node = await this.#servers.connect('node', address, { signal: this.#closing.signal });
      const [role, host, port] = toStrings(await node.request('ROLE'));
      if (role === 'master' || role === 'active-replica') return 'master';
      return toAddress(host, port) ? 'replica' : 'unknown';
    } catch {
      return 'unknown';
    }
  }
}
