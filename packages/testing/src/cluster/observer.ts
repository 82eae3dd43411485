import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterNode, ClusterSentinel, Member } from './member.ts';
import type { RedisClient } from '../wire/redis-client.ts';
import { type Reply, toList } from '../wire/resp.ts';

/** The observed state of a node. `hung`: it does not reply in time. `down`: it refuses connections. */
export type ObservedRole = 'master' | 'replica' | 'hung' | 'down';

/** The time of an observation. */
interface Timestamp {
  /** By `performance.now()` of this process, in milliseconds. */
  readonly atMs: number;
  /** The same time in milliseconds since the Unix epoch. */
  readonly wallMs: number;
}

/** An event that a sentinel published. */
export interface SentinelEvent extends Timestamp {
  readonly kind: 'event';
  /** The sentinel's `host:port`. */
  readonly sentinel: string;
  readonly channel: string;
  readonly payload: string;
}

/** A node's role has changed. */
export interface RoleChange extends Timestamp {
  readonly kind: 'role';
  /** The node's `host:port`. */
  readonly node: string;
  readonly role: ObservedRole;
}

/** Anything that an {@link Observer} records. */
export type Observation = SentinelEvent | RoleChange;

/** Options of `cluster.observe()`. */
export interface ObserverOptions {
  /** The interval between `ROLE` queries to a node, in milliseconds. Default: 5. */
  readonly pollMs?: number | undefined;
  /** A node counts as hung after this many milliseconds without a reply. Default: 250. */
  readonly hungAfterMs?: number | undefined;
}

/** Limits a query to recent observations. */
export interface AfterOption {
  /** Considers only observations after this `performance.now()` time. Default: all. */
  readonly afterMs?: number | undefined;
}

interface Waiter extends AfterOption {
  readonly predicate: (observation: Observation) => boolean;
  readonly resolve: (observation: Observation) => void;
}

/** The delay before reconnecting to an unreachable server. */
const retryMs = 10;

/**
 * Records a cluster's Sentinel events and role changes, accurate to a few milliseconds. Get one from
 * `cluster.observe()`. It has its own connections, which bypass the proxies.
 */
export class Observer implements AsyncDisposable {
  readonly #pollMs: number;
  readonly #hungAfterMs: number;
  readonly #onClose: () => void;
  readonly #events: SentinelEvent[] = [];
  readonly #roleChanges: RoleChange[] = [];
  readonly #roles = new Map<string, ObservedRole>();
  readonly #waiters = new Set<Waiter>();
  readonly #clients = new Set<RedisClient>();
  readonly #loops: Promise<void>[] = [];
  readonly #firstResults: Promise<void>[] = [];
  #closed = false;

  /** @internal Use `cluster.observe()`. */
  constructor(options: ObserverOptions, onClose: () => void) {
    this.#pollMs = options.pollMs ?? 5;
    this.#hungAfterMs = options.hungAfterMs ?? 250;
    this.#onClose = onClose;
  }

  /** What the sentinels have published, in the order of arrival. */
  get events(): readonly SentinelEvent[] {
    return this.#events;
  }

  /** The first role of each node, and each change since then. */
  get roleChanges(): readonly RoleChange[] {
    return this.#roleChanges;
  }

  /** The current role of a node. */
  role(address: string): ObservedRole | undefined {
    return this.#roles.get(address);
  }

  /**
   * Resolves with the first observation, past or future, that matches `predicate`.
   *
   * @param options `timeoutMs` defaults to 30000. `afterMs` excludes earlier observations.
   *
   * @example
   * ```ts
   * await observer.waitFor((seen) => seen.kind === 'role' && seen.role === 'down');
   * ```
   */
  async waitFor<T extends Observation>(
    predicate: ((observation: Observation) => observation is T) | ((observation: Observation) => boolean),
    options: AfterOption & { readonly timeoutMs?: number | undefined } = {},
  ): Promise<T> {
    const { timeoutMs = 30_000, afterMs = -Infinity } = options;
    const recorded = [...this.#events, ...this.#roleChanges].filter(
      (observation) => observation.atMs > afterMs && predicate(observation),
    );
    const first = recorded.sort((a, b) => a.atMs - b.atMs)[0];
    const observation = first ?? (await this.#next(predicate, afterMs, timeoutMs));
    return observation as T;
  }

  /** When a replica first reported the master role, by `performance.now()`, or `undefined` if it has not. */
  promotedAt(address: string, { afterMs = -Infinity }: AfterOption = {}): number | undefined {
    let settled: ObservedRole | undefined;
    for (const { node, role, atMs } of this.#roleChanges) {
      if (node !== address || role === 'hung' || role === 'down') continue;
      if (settled === 'replica' && role === 'master' && atMs > afterMs) return atMs;
      settled = role;
    }
    return undefined;
  }

  /** When the first sentinel published `+switch-master`, by `performance.now()`. Undefined if none has. */
  firstSwitchMasterAt(
    options: AfterOption & { readonly name?: string | undefined } = {},
  ): number | undefined {
    const { afterMs = -Infinity, name } = options;
    const matches = ({ channel, payload, atMs }: SentinelEvent): boolean =>
      channel === '+switch-master' &&
      atMs > afterMs &&
      (name === undefined || payload.startsWith(`${name} `));
    return this.#events.find(matches)?.atMs;
  }

  /** Closes all connections. The recorded observations remain available. */
  async close(): Promise<void> {
    this.#closed = true;
    for (const client of this.#clients) client.close();
    await Promise.all(this.#loops);
    this.#onClose();
  }

  /** The same as {@link close}. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @internal */
  watchNode(node: ClusterNode): void {
    this.#startLoop((onReady) => this.#probe(node, onReady));
  }

  /** @internal */
  watchSentinel(sentinel: ClusterSentinel): void {
    this.#startLoop((onReady) => this.#listen(sentinel, onReady));
  }

  /** @internal Resolves after the first result from every member. */
  async ready(): Promise<void> {
    await Promise.all(this.#firstResults);
  }

  #startLoop(loop: (onReady: () => void) => Promise<void>): void {
    this.#firstResults.push(
      new Promise((resolve) => {
        this.#loops.push(loop(resolve).finally(resolve));
      }),
    );
  }

  async #listen(sentinel: ClusterSentinel, onReady: () => void): Promise<void> {
    while (!this.#closed) {
      const { promise: closed, resolve: onClosed } = Promise.withResolvers<void>();
      const onMessage = (channel: string, payload: string): void =>
        this.#record({ kind: 'event', ...now(), sentinel: sentinel.address, channel, payload });
      const client = await this.#connect(sentinel, { onMessage, onClose: () => onClosed() });
      if (client) {
        await client.command('PSUBSCRIBE', '*').then(onReady, () => client.close());
        await closed;
        this.#clients.delete(client);
      } else {
        onReady();
        await sleep(retryMs);
      }
    }
  }

  async #probe(node: ClusterNode, onReady: () => void): Promise<void> {
    while (!this.#closed) {
      const client = await this.#withHangDetection(node, this.#connect(node));
      if (client) {
        await this.#pollRole(node, client, onReady);
      } else {
        this.#setRole(node, node.state === 'frozen' ? 'hung' : 'down');
        onReady();
        await sleep(retryMs);
      }
    }
  }

  /** Returns as soon as the connection breaks, because a promoted node disconnects its clients. */
  async #pollRole(node: ClusterNode, client: RedisClient, onReady: () => void): Promise<void> {
    while (client.open) {
      const reply = await this.#withHangDetection(
        node,
        client.command('ROLE').catch(() => undefined),
      );
      if (reply !== undefined) this.#setRole(node, roleOf(reply));
      onReady();
      if (client.open) await sleep(this.#pollMs);
    }
    this.#clients.delete(client);
    onReady();
  }

  async #withHangDetection<T>(node: ClusterNode, promise: Promise<T>): Promise<T> {
    let immediate: NodeJS.Immediate | undefined;
    // After an event-loop stall the reply may already be in the socket, so poll for I/O once more first.
    const timer = setTimeout(() => {
      immediate = setImmediate(() => this.#setRole(node, 'hung'));
    }, this.#hungAfterMs);
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      clearImmediate(immediate);
    }
  }

  async #connect(
    member: Member,
    options?: Parameters<Member['client']>[0],
  ): Promise<RedisClient | undefined> {
    try {
      const client = await member.client(options);
      if (this.#closed) client.close();
      this.#clients.add(client);
      return client;
    } catch {
      return undefined;
    }
  }

  #setRole(node: ClusterNode, role: ObservedRole): void {
    const { address } = node;
    if (this.#closed || this.#roles.get(address) === role) return;
    this.#roles.set(address, role);
    this.#record({ kind: 'role', ...now(), node: address, role });
  }

  #record(observation: Observation): void {
    if (observation.kind === 'event') this.#events.push(observation);
    else this.#roleChanges.push(observation);
    for (const waiter of this.#waiters) {
      if (observation.atMs > (waiter.afterMs ?? -Infinity) && waiter.predicate(observation))
        waiter.resolve(observation);
    }
  }

  #next(
    predicate: (observation: Observation) => boolean,
    afterMs: number,
    timeoutMs: number,
  ): Promise<Observation> {
    return new Promise((resolve, reject) => {
      const done = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(waiter);
      };
      const waiter: Waiter = {
        predicate,
        afterMs,
        resolve: (observation) => {
          done();
          resolve(observation);
        },
      };
      const timer = setTimeout(() => {
        done();
        reject(new Error(`No matching observation within ${timeoutMs} ms. ${this.#summary()}`));
      }, timeoutMs);
      this.#waiters.add(waiter);
    });
  }

  #summary(): string {
    const roles = [...this.#roles].map(([node, role]) => `${node} is ${role}`).join(', ');
    const last = this.#events.slice(-5).map(({ channel, payload }) => `${channel} ${payload}`);
    return `Roles: ${roles || 'none'}. Last events: ${last.join(' | ') || 'none'}.`;
  }
}

function roleOf(reply: Reply): ObservedRole {
  return toList(reply)[0] === 'master' ? 'master' : 'replica';
}

function now(): { atMs: number; wallMs: number } {
  const atMs = performance.now();
  return { atMs, wallMs: performance.timeOrigin + atMs };
}
