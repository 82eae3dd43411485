import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import {
  SwitchmasterError,
  type ConnectOptions,
  type Follower,
  type HoldReason,
  type MasterOptions,
  type MoveReason,
  type NodeAddress,
  type ReleaseReason,
  type Replica,
  type Resolver,
  type ResolverEvents,
  type TopologySnapshot,
} from '@switchmaster/core';
import { addressBrand, defaultInternals, resolverBrand, sameAddress } from '@switchmaster/core/internal';
import { needsRealRedis } from './guard-mock.ts';

/** A reserved name that never resolves, for clients that connect to the master's address by themselves. */
export const unresolvableHost = 'switchmaster-mock.invalid';

/** The initial topology of a {@link FakeResolver}. */
export interface FakeResolverOptions {
  /** The master name. Default: `'mymaster'`. */
  readonly name?: string | undefined;
  /**
   * The address of a real server. The default, `127.0.0.1:6379`, is a placeholder that `connect()` refuses to
   * connect to.
   */
  readonly master?: NodeAddress | undefined;
  /**
   * The servers that failovers promote. The defaults, ports 6380 and 6381 of the master's host, are
   * placeholders too.
   */
  readonly replicas?: readonly NodeAddress[] | undefined;
}

type Listener<Name extends keyof ResolverEvents> = (event: ResolverEvents[Name]) => void;

/**
 * A resolver whose failovers are triggered by the test. If you give it the addresses of real servers, the clients of
 * `@switchmaster/ioredis` and `@switchmaster/node-redis` follow it like a real resolver.
 *
 * @example
 * const resolver = new FakeResolver();
 * resolver.hold();
 * expect(service.isPaused).toBe(true);
 * resolver.move();
 */
export class FakeResolver implements Resolver {
  readonly name: string;
  /** The connection failures that clients have reported with `suspect()`. */
  readonly suspicions: { readonly address: NodeAddress; readonly error: unknown }[] = [];
  readonly #followers = new Set<Follower>();
  readonly #listeners = new Map<string, Set<(event: never) => void>>();
  readonly #waiting = new Set<() => void>();
  /** Default addresses, which `connect()` rejects because a developer's own Redis may be listening on them. */
  readonly #placeholders: readonly NodeAddress[];
  #topology: TopologySnapshot;
  #hold: { readonly reason: HoldReason; readonly at: number } | undefined;

  constructor({ name = 'mymaster', master, replicas }: FakeResolverOptions = {}) {
    const first = master ?? { host: '127.0.0.1', port: 6379 };
    const others = replicas ?? [6380, 6381].map((port) => ({ host: first.host, port }));
    const isMasterReal = master !== undefined && master.host !== unresolvableHost;
    this.#placeholders = [...(isMasterReal ? [] : [first]), ...(replicas ? [] : others)];
    this.name = name;
    Object.defineProperty(this, resolverBrand, { value: defaultInternals });
    this.#topology = Object.freeze({
      name,
      phase: 'following',
      master: address(first),
      verified: true,
      candidate: undefined,
      replicas: Object.freeze(others.map(replica)),
      sentinels: Object.freeze([]),
      configEpoch: 0,
      minority: false,
    });
  }

  get topology(): TopologySnapshot {
    return this.#topology;
  }

  /** Simulates the start of a failover: clients queue their commands. */
  hold(reason: HoldReason = 'failover'): void {
    if (this.#hold || this.#isClosed) return;
    const [candidate] = this.#topology.replicas;
    this.#hold = { reason, at: Date.now() };
    this.#change({
      phase: 'holding',
      candidate: candidate && address(candidate),
      minority: reason === 'minority',
    });
    for (const follower of [...this.#followers]) follower.hold(reason);
    const master = this.#master();
    this.#emit('hold', {
      name: this.name,
      reason,
      master,
      candidate: this.#topology.candidate,
      at: Date.now(),
    });
  }

  /**
   * Simulates the end of a failover: clients move to the new master.
   *
   * @param to Default: the first replica. The old master becomes the last replica.
   */
  move(
    to: NodeAddress | undefined = this.#topology.replicas[0],
    reason: MoveReason = 'promotion',
  ): NodeAddress {
    if (!to)
      throw new Error(
        'The FakeResolver has no replica to promote. Pass an address to move(), or set `replicas`.',
      );
    if (this.#isClosed) throw this.#closedError();
    const from = this.#master();
    const lossless = this.#hold?.reason === 'failover';
    const master = address(to);
    const others = this.#topology.replicas.filter((other) => !sameAddress(other, to));
    const phases = { ...(this.#hold && { heldAt: this.#hold.at }), movedAt: Date.now() };
    this.#settle({ master, replicas: Object.freeze([...others, replica(from)]) });
    for (const follower of [...this.#followers]) follower.move(master, reason);
    const { configEpoch } = this.#topology;
    this.#emit('switch', {
      name: this.name,
      from,
      to: master,
      reason,
      configEpoch,
      phases,
      lossless,
      at: Date.now(),
    });
    this.#wake();
    return master;
  }

  /** Simulates an aborted failover: clients resume on the same master. */
  release(reason: ReleaseReason = 'aborted'): void {
    if (!this.#hold) return;
    const heldMs = Date.now() - this.#hold.at;
    this.#settle({});
    for (const follower of [...this.#followers]) follower.release(reason);
    this.#emit('release', { name: this.name, reason, master: this.#master(), heldMs, at: Date.now() });
    this.#wake();
  }

  /** Simulates a whole failover: holds, waits one event-loop iteration, and moves. */
  async failover(to?: NodeAddress): Promise<NodeAddress> {
    this.hold();
    await new Promise((resolve) => setImmediate(resolve));
    return this.move(to);
  }

  /** Overrides fields of `topology`, such as `{ minority: true }`. Only the `topology` event is emitted. */
  setTopology(topology: Partial<TopologySnapshot>): void {
    this.#change(topology);
  }

  diagnose(): SwitchmasterError | undefined {
    if (this.#isClosed) return this.#closedError();
    const { master, verified, phase } = this.#topology;
    if (master && verified && phase !== 'holding') return undefined;
    return new SwitchmasterError('TIMED_OUT', `The master '${this.name}' is not available.`);
  }

  async master({ signal }: MasterOptions = {}): Promise<NodeAddress> {
    for (;;) {
      if (this.#isClosed) throw this.#closedError();
      if (signal?.aborted) throw abortError(this.name, signal);
      const { master, verified, phase } = this.#topology;
      if (master && verified && phase !== 'holding') return master;
      await this.#nextChange(signal);
    }
  }

  replicas(): readonly Replica[] {
    return this.#topology.replicas.filter(({ healthy }) => healthy);
  }

  mapAddress(announced: NodeAddress): NodeAddress {
    return announced;
  }

  async connect({ role = 'master', signal }: ConnectOptions = {}): Promise<Socket> {
    const master = await this.master({ signal });
    const to = (role === 'replica' && this.replicas()[0]) || master;
    if (this.#placeholders.some((placeholder) => sameAddress(placeholder, to))) {
      throw needsRealRedis(`The FakeResolver for '${this.name}' has no server to connect to`);
    }
    const socket = connect({ host: to.host, port: to.port });
    try {
      await once(socket, 'connect', { signal });
      return Object.assign(socket, { [addressBrand]: address(to) });
    } catch (cause) {
      socket.destroy();
      throw new SwitchmasterError('MASTER_UNREACHABLE', `Could not connect to ${to.host}:${to.port}.`, {
        cause,
      });
    }
  }

  follow(follower: Follower): () => void {
    if (this.#isClosed) throw this.#closedError();
    let active = true;
    queueMicrotask(() => {
      if (!active) return;
      this.#followers.add(follower);
      if (this.#hold) follower.hold(this.#hold.reason);
    });
    return () => {
      active = false;
      this.#followers.delete(follower);
    };
  }

  suspect(suspected: NodeAddress, error?: unknown): void {
    this.suspicions.push({ address: suspected, error });
  }

  on<Name extends keyof ResolverEvents>(name: Name, listener: Listener<Name>): () => void {
    this.#listeners.getOrInsert(name, new Set()).add(listener);
    return () => this.off(name, listener);
  }

  off<Name extends keyof ResolverEvents>(name: Name, listener: Listener<Name>): void {
    this.#listeners.get(name)?.delete(listener);
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#followers.clear();
    this.#change({ phase: 'closed' });
    this.#listeners.clear();
    this.#wake();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #isClosed(): boolean {
    return this.#topology.phase === 'closed';
  }

  #master(): NodeAddress {
    const { master } = this.#topology;
    if (!master) throw new Error('The FakeResolver has no master. Set one with setTopology({ master }).');
    return master;
  }

  #settle(topology: Partial<TopologySnapshot>): void {
    this.#hold = undefined;
    const configEpoch = this.#topology.configEpoch + (topology.master ? 1 : 0);
    this.#change({ ...topology, phase: 'following', candidate: undefined, minority: false, configEpoch });
  }

  #change(topology: Partial<TopologySnapshot>): void {
    this.#topology = Object.freeze({ ...this.#topology, ...topology });
    this.#emit('topology', this.#topology);
    this.#wake();
  }

  #emit<Name extends keyof ResolverEvents>(name: Name, event: ResolverEvents[Name]): void {
    for (const listener of [...(this.#listeners.get(name) ?? [])]) (listener as Listener<Name>)(event);
  }

  #wake(): void {
    for (const wake of [...this.#waiting]) wake();
    this.#waiting.clear();
  }

  #nextChange(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const abort = (): void => reject(abortError(this.name, signal));
      signal?.addEventListener('abort', abort, { once: true });
      this.#waiting.add(() => {
        signal?.removeEventListener('abort', abort);
        resolve();
      });
    });
  }

  #closedError(): SwitchmasterError {
    return new SwitchmasterError('CLOSED', `The resolver for '${this.name}' is closed.`);
  }
}

function abortError(name: string, signal: AbortSignal | undefined): Error {
  const reason = signal?.reason as Error;
  if (reason.name !== 'TimeoutError') return reason;
  return new SwitchmasterError('TIMED_OUT', `Timed out waiting for a verified master for '${name}'.`, {
    cause: reason,
  });
}

function address({ host, port }: NodeAddress): NodeAddress {
  return Object.freeze({ host, port });
}

function replica({ host, port }: NodeAddress): Replica {
  return Object.freeze({
    host,
    port,
    healthy: true,
    masterLinkDownMs: 0,
    offset: 0,
    lagBytes: 0,
    priority: 100,
  });
}
