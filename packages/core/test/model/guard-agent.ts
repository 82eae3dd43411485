import { addressKey, sameAddress } from '../../src/address.ts';
import { nextPollAt, type nextAction as realDecide } from '../../src/guard/next-action.ts';
import type { Decision, GuardSettings } from '../../src/guard/types.ts';
import type { SentinelState } from '../../src/guard/queries.ts';
import {
  applyObservation,
  startOutage,
  type Outage,
  type OutageObservation,
} from '../../src/guard/outage.ts';
import type { SentinelViews } from '../../src/topology/consensus.ts';
import type { Deployment } from './deployment.ts';
import type { RedisNode } from './redis-node.ts';
import type { Sentinel } from './sentinel.ts';

export type Decide = typeof realDecide;

const answerMs = 1000;
const refusal = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });

/** What `guard.ts` and `vigil.ts` do, without the sockets. */
export class GuardAgent {
  readonly name: string;
  isPaused = false;
  master = 'A';
  readonly #world: Deployment;
  readonly settings: GuardSettings;
  readonly #decide: Decide;
  readonly #ordered: (agent: GuardAgent) => void;
  readonly #asking = new Set<string>();
  readonly #lost = new Set<string>();
  readonly #seenAt = new Map<string, number>();
  #configEpoch = 1;
  #outage: Outage | undefined;
  #cancel: () => void = () => {};
  readonly #unread: (() => void)[] = [];

  constructor(
    world: Deployment,
    name: string,
    settings: GuardSettings,
    decide: Decide,
    ordered: (agent: GuardAgent) => void,
  ) {
    this.#world = world;
    this.name = name;
    this.settings = settings;
    this.#decide = decide;
    this.#ordered = ordered;
    world.clock.every(20, () => this.#run(() => this.#follow()));
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    this.isPaused = false;
    for (const run of this.#unread.splice(0)) run();
  }

  /** A paused process handles its events when it resumes. */
  #run(run: () => void): void {
    if (!this.isPaused) run();
    else if (this.#unread.length < 1000) this.#unread.push(run);
  }

  /** What a resolver tells its guard: who the master is, and whether it is lost. */
  #follow(): void {
    const { clock, network, sentinels } = this.#world;
    for (const sentinel of sentinels) {
      const isThere = sentinel.state === 'up' && network.isOpen(this.name, sentinel.name);
      if (isThere) this.#seenAt.set(sentinel.name, clock.now);
      if (isThere) this.#lost.delete(sentinel.name);
      else if (sentinel.state === 'down') this.#lost.add(sentinel.name);
      const { namedMaster, configEpoch } = sentinel;
      if (!isThere || configEpoch <= this.#configEpoch || !this.#world.node(namedMaster).isMaster) continue;
      this.master = namedMaster;
      this.#configEpoch = configEpoch;
      this.#end();
    }
    const node = this.#world.node(this.master);
    const isOpen = network.isOpen(this.name, node.name);
    const isLost =
      (isOpen && node.state === 'down') ||
      ((!isOpen || node.state === 'frozen') && clock.now - node.since > answerMs);
    if (!isLost || this.#outage || (isOpen && node.state === 'up')) return;
    this.#outage = startOutage(node.address, clock.now);
    this.#poll();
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
      const askedAt = clock.now;
      this.#queryOnce(sentinel.name, () =>
        this.#exchange(
          sentinel,
          () => answerOf(sentinel, askedAt),
          (answer) => {
            this.#asking.delete(sentinel.name);
            this.#observe({
              type: 'sentinel',
              sentinel: keyOf(sentinel),
              answer: { ...answer, at: clock.now },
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

  #queryOnce(whom: string, question: () => void): void {
    if (this.#asking.has(whom)) return;
    this.#asking.add(whom);
    question();
  }

  #probe(node: RedisNode): void {
    const { clock, network } = this.#world;
    const askedAt = clock.now;
    network.later(() => {
      const isOpen = network.isOpen(this.name, node.name);
      const answer =
        !isOpen || node.state === 'frozen' ? 'silent' : node.state === 'up' ? 'answers' : 'refused';
      clock.after(answer === 'silent' ? answerMs : network.latencyMs(), () =>
        this.#run(() => {
          this.#asking.delete('master');
          this.#observe({ type: 'master', answer, askedAt });
        }),
      );
    });
  }

  #queryReplica(node: RedisNode): void {
    const { clock, network } = this.#world;
    const askedAt = clock.now;
    network.later(() => {
      const isOpen = network.isOpen(this.name, node.name);
      const { isMaster, hasLink, offset, priority, state } = node;
      clock.after(isOpen && state === 'up' ? network.latencyMs() : answerMs, () =>
        this.#run(() => {
          this.#asking.delete(node.name);
          if (!isOpen || state !== 'up') return;
          const masterIdleMs = hasLink && node.of ? clock.now - this.#world.node(node.of).since : 0;
          const answer = { askedAt, isMaster, hasLink, masterIdleMs, priority, offset, hasKeys: true };
          this.#observe({ type: 'replica', address: node.address, answer });
        }),
      );
    });
  }

  /** Sends one command to a sentinel. The sentinel may still run the command after the guard has given up. */
  #exchange<T>(sentinel: Sentinel, run: () => T, answered: (answer: T) => void): void {
    const { clock, network } = this.#world;
    let isOver = false;
    const giveUp = clock.after(answerMs, () => {
      isOver = true;
      this.#lost.add(sentinel.name);
      this.#asking.delete(sentinel.name);
    });
    const arrive = (): void => {
      if (sentinel.state === 'down') return;
      if (!network.isOpen(this.name, sentinel.name)) return isOver ? undefined : void clock.after(60, arrive);
      sentinel.receive(() => {
        const answer = run();
        network.later(() => {
          if (isOver || !network.isOpen(this.name, sentinel.name)) return;
          giveUp();
          this.#run(() => answered(answer));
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
    if (decision?.do === 'order') return this.#order(decision.sentinel);
    this.#cancel();
    this.#cancel = this.#world.clock.after(nextPollAt(this.#outage, decision, now) - now, () =>
      this.#run(() => this.#poll()),
    );
  }

  #elect({ id, epoch }: Extract<Decision, { do: 'elect' }>): void {
    const voters = this.#world.sentinels.filter(({ name }) => !this.#lost.has(name));
    this.#world.trace?.log(this.name, `elects ${id} in ${epoch}`);
    this.#observe({ type: 'ballot', id, epoch, asked: voters.length });
    for (const sentinel of voters) {
      this.#exchange(
        sentinel,
        () => sentinel.castVote({ id, epoch }),
        (vote) => this.#observe({ type: 'vote', sentinel: keyOf(sentinel), epoch, vote }),
      );
    }
  }

  #order(key: string): void {
    const sentinel = this.#world.sentinels.find((one) => keyOf(one) === key) as Sentinel;
    this.#world.trace?.log(this.name, `orders ${sentinel.name}`);
    this.#ordered(this);
    this.#exchange(
      sentinel,
      () => sentinel.forceFailover(),
      () => this.#observe({ type: 'obeyed', sentinel: key }),
    );
    this.#observe({ type: 'ordered', sentinel: key });
  }

  #views(): SentinelViews {
    return new Map(
      this.#world.sentinels.map((sentinel) => {
        const isLost = this.#lost.has(sentinel.name);
        const error = sentinel.state === 'down' ? refusal : undefined;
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

function answerOf(sentinel: Sentinel, askedAt: number): SentinelState {
  const { now, world, configEpoch, isTilted, vote } = sentinel;
  const { hasLink, lastOkAt, downSince } = sentinel.watchedMaster;
  const { downAfterMs, failoverTimeoutMs } = world.timings;
  return {
    ...{ askedAt, at: now, configEpoch, hasLink, isTilted, vote, downAfterMs, failoverTimeoutMs },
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
