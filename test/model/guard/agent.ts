import { addressKey, sameAddress } from '../../../packages/core/src/address.ts';
import { nextPollAt, type nextAction as realDecide } from '../../../packages/core/src/guard/next-action.ts';
import type { Decision, GuardSettings } from '../../../packages/core/src/guard/types.ts';
import type { SentinelState } from '../../../packages/core/src/guard/queries.ts';
import {
  applyObservation,
  startOutage,
  type Outage,
  type OutageObservation,
} from '../../../packages/core/src/guard/outage.ts';
import type { SentinelViews } from '../../../packages/core/src/topology/state/consensus.ts';
import type { Deployment } from '../servers/deployment.ts';
import type { RedisNode } from '../servers/redis-node.ts';
import type { Sentinel } from '../servers/sentinel.ts';

export type Decide = typeof realDecide;

const replyTimeoutMs = 1000;
const connectionRefused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });

/** A simulated guard: the logic of `guard.ts` and `outage-monitor.ts`, on the model's network and clock. */
export class GuardAgent {
  readonly name: string;
  isPaused = false;
  master = 'A';
  readonly #world: Deployment;
  readonly settings: GuardSettings;
  readonly #decide: Decide;
  readonly #onFailoverRequest: (agent: GuardAgent) => void;
  readonly #pendingQueries = new Set<string>();
  readonly #lost = new Set<string>();
  readonly #seenAt = new Map<string, number>();
  #configEpoch = 1;
  #outage: Outage | undefined;
  #cancel: () => void = () => {};
  readonly #queuedEvents: (() => void)[] = [];

  constructor(
    world: Deployment,
    name: string,
    settings: GuardSettings,
    decide: Decide,
    onFailoverRequest: (agent: GuardAgent) => void,
  ) {
    this.#world = world;
    this.name = name;
    this.settings = settings;
    this.#decide = decide;
    this.#onFailoverRequest = onFailoverRequest;
    world.clock.every(20, () => this.#run(() => this.#follow()));
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    this.isPaused = false;
    for (const run of this.#queuedEvents.splice(0)) run();
  }

  /** A paused process handles its events when it resumes. */
  #run(run: () => void): void {
    if (!this.isPaused) run();
    else if (this.#queuedEvents.length < 1000) this.#queuedEvents.push(run);
  }

  /** Simulates the resolver: tracks the current master, and detects when it becomes unreachable. */
  #follow(): void {
    const { clock, network, sentinels } = this.#world;
    for (const sentinel of sentinels) {
      const isReachable = sentinel.state === 'up' && network.isOpen(this.name, sentinel.name);
      if (isReachable) this.#seenAt.set(sentinel.name, clock.now);
      if (isReachable) this.#lost.delete(sentinel.name);
      else if (sentinel.state === 'down') this.#lost.add(sentinel.name);
      const { namedMaster, configEpoch } = sentinel;
      if (!isReachable || configEpoch <= this.#configEpoch || !this.#world.node(namedMaster).isMaster)
        continue;
      this.master = namedMaster;
      this.#configEpoch = configEpoch;
      this.#end();
    }
    const node = this.#world.node(this.master);
    const isOpen = network.isOpen(this.name, node.name);
    const isLost =
      (isOpen && node.state === 'down') ||
      ((!isOpen || node.state === 'frozen') && clock.now - node.since > replyTimeoutMs);
    if (!isLost || this.#outage || (isOpen && node.state === 'up')) return;
    this.#outage = startOutage(node.address, clock.now);
    this.#poll();
  }

  /** Returns a function that cancels the timeout. */
  #timeout(delayMs: number, run: () => void): () => void {
    let isCancelled = false;
    this.#world.clock.after(delayMs, () => isCancelled || run());
    return () => void (isCancelled = true);
  }

  #end(): void {
    this.#outage = undefined;
    this.#cancel();
  }

  #poll(): void {
    const outage = this.#outage;
    if (outage === undefined) return;
    const { clock, sentinels } = this.#world;
    this.#queryOnce('master', () => this.#probe(this.#world.node(outage.master.host)));
    for (const sentinel of sentinels) {
      if (this.#lost.has(sentinel.name)) continue;
      const queriedAt = clock.now;
      this.#queryOnce(sentinel.name, () =>
        this.#exchange(
          sentinel,
          () => stateOf(sentinel, queriedAt),
          (reply) => {
            this.#pendingQueries.delete(sentinel.name);
            this.#observe({
              type: 'sentinel',
              sentinel: keyOf(sentinel),
              reply: { ...reply, at: clock.now },
            });
          },
        ),
      );
    }
    for (const node of this.#world.nodes)
      if (!sameAddress(node.address, outage.master))
        this.#queryOnce(node.name, () => this.#queryReplica(node));
    this.#observe({ type: 'tick' });
  }

  #queryOnce(target: string, query: () => void): void {
    if (this.#pendingQueries.has(target)) return;
    this.#pendingQueries.add(target);
    query();
  }

  #probe(node: RedisNode): void {
    const { clock, network } = this.#world;
    const queriedAt = clock.now;
    network.later(() => {
      const isOpen = network.isOpen(this.name, node.name);
      const reply =
        !isOpen || node.state === 'frozen' ? 'silent' : node.state === 'up' ? 'responds' : 'refused';
      clock.after(reply === 'silent' ? replyTimeoutMs : network.latencyMs(), () =>
        this.#run(() => {
          this.#pendingQueries.delete('master');
          this.#observe({ type: 'master', reply, queriedAt });
        }),
      );
    });
  }

  #queryReplica(node: RedisNode): void {
    const { clock, network } = this.#world;
    const queriedAt = clock.now;
    network.later(() => {
      const isOpen = network.isOpen(this.name, node.name);
      const { isMaster, hasLink, offset, priority, state } = node;
      clock.after(isOpen && state === 'up' ? network.latencyMs() : replyTimeoutMs, () =>
        this.#run(() => {
          this.#pendingQueries.delete(node.name);
          if (!isOpen || state !== 'up') return;
          const masterIdleMs = hasLink && node.of ? clock.now - this.#world.node(node.of).since : 0;
          const reply = { queriedAt, isMaster, hasLink, masterIdleMs, priority, offset, hasKeys: true };
          this.#observe({ type: 'replica', address: node.address, reply });
        }),
      );
    });
  }

  /** Sends one command to a sentinel, which may still run it after the guard has timed out. */
  #exchange<T>(sentinel: Sentinel, run: () => T, onReply: (reply: T) => void): void {
    const { clock, network } = this.#world;
    let isOver = false;
    const cancelTimeout = this.#timeout(replyTimeoutMs, () => {
      isOver = true;
      this.#lost.add(sentinel.name);
      this.#pendingQueries.delete(sentinel.name);
    });
    const arrive = (): void => {
      if (sentinel.state === 'down') return;
      if (!network.isOpen(this.name, sentinel.name)) return isOver ? undefined : void clock.after(60, arrive);
      sentinel.receive(() => {
        const reply = run();
        network.later(() => {
          if (isOver || !network.isOpen(this.name, sentinel.name)) return;
          cancelTimeout();
          this.#run(() => onReply(reply));
        });
      });
    };
    network.later(arrive);
  }

  #observe(seen: OutageObservation): void {
    if (this.#outage === undefined) return;
    const { now } = this.#world.clock;
    this.#outage = applyObservation(this.#outage, seen, now);
    if (this.#outage.isOver) return this.#end();
    const decision = this.#outage.isProbed
      ? this.#decide(this.#outage, this.#views(), this.settings, now)
      : undefined;
    if (decision?.do === 'elect') return this.#elect(decision);
    if (decision?.do === 'order') return this.#requestFailover(decision.sentinel);
    this.#cancel();
    this.#cancel = this.#timeout(nextPollAt(this.#outage, decision, now) - now, () =>
      this.#run(() => this.#poll()),
    );
  }

  #elect({ id, epoch }: Extract<Decision, { do: 'elect' }>): void {
    const voters = this.#world.sentinels.filter(({ name }) => !this.#lost.has(name));
    this.#world.trace?.log(this.name, `elects ${id} in ${epoch}`);
    this.#observe({ type: 'ballot', id, epoch, voterCount: voters.length });
    for (const sentinel of voters) {
      this.#exchange(
        sentinel,
        () => sentinel.castVote({ id, epoch }),
        (vote) => this.#observe({ type: 'vote', sentinel: keyOf(sentinel), epoch, vote }),
      );
    }
  }

  #requestFailover(key: string): void {
    const sentinel = this.#world.sentinels.find((one) => keyOf(one) === key) as Sentinel;
    this.#world.trace?.log(this.name, `sends SENTINEL FAILOVER to ${sentinel.name}`);
    this.#onFailoverRequest(this);
    this.#exchange(
      sentinel,
      () => sentinel.forceFailover(),
      () => this.#observe({ type: 'failover-replied', sentinel: key }),
    );
    this.#observe({ type: 'failover-sent', sentinel: key });
  }

  #views(): SentinelViews {
    return new Map(
      this.#world.sentinels.map((sentinel) => {
        const isLost = this.#lost.has(sentinel.name);
        const error = sentinel.state === 'down' ? connectionRefused : undefined;
        const { address } = sentinel;
        const lastSeenAt = this.#seenAt.get(sentinel.name) ?? 0;
        const state = isLost ? ('lost' as const) : ('connected' as const);
        return [
          keyOf(sentinel),
          { address, id: sentinel.name, configured: true, state, lastSeenAt, report: undefined, error },
        ];
      }),
    );
  }
}

const keyOf = ({ address }: Sentinel): string => addressKey(address);

function stateOf(sentinel: Sentinel, queriedAt: number): SentinelState {
  const { now, world, configEpoch, isTilted, vote } = sentinel;
  const { hasLink, lastOkAt, downSince } = sentinel.watchedMaster;
  const { downAfterMs, failoverTimeoutMs } = world.timings;
  return {
    ...{ queriedAt, at: now, configEpoch, hasLink, isTilted, vote, downAfterMs, failoverTimeoutMs },
    master: world.node(sentinel.namedMaster).address,
    quorum: world.quorum,
    known: sentinel.peers.size + 1,
    silentMs: now - lastOkAt,
    downMs: downSince === undefined ? undefined : now - downSince,
    isFailingOver: sentinel.failover !== undefined,
    replicas: sentinel.replicas(),
    hidden: 0,
    others: [],
  };
}
