import { addressKey } from '../../src/address.ts';
import { parseNotice, type Report } from '../../src/topology/sentinel-messages.ts';
import type { Observation } from '../../src/topology/topology.ts';
import { backoff } from '../../src/wire/backoff.ts';
import type { Deployment } from './deployment.ts';
import { foreignId, foreignReport } from './foreign-deployment.ts';
import { client, type Stream } from './network.ts';
import { masterName, type Sentinel, type Subscriber } from './sentinel.ts';

export const linkTimings = {
  connectTimeoutMs: 1000,
  commandTimeoutMs: 1000,
  pingIntervalMs: 500,
  refreshIntervalMs: 5000,
  backoff: { initialMs: 50, maxMs: 1000 },
} as const;

/** As `link.ts` has it: on RESP2 events and answers come over two connections, each in its own order. */
interface LinkState {
  readonly process: number;
  readonly requests: Stream;
  readonly answers: Stream;
  readonly events: Stream;
  readonly subscriber: Subscriber;
  lastByteAt: number;
}

export interface LinkOwner {
  observe(observation: Observation): void;
  /** Whether the report of the sentinel with this ID may be used. */
  admit(key: string, id: string, report: Report): boolean;
  onLost(key: string): void;
  /** Whether one of our own sentinels is connected. Otherwise a foreign one can pass for a new deployment. */
  hasMember(): boolean;
}

/** What `link.ts` and `sentinel-set.ts` do for one sentinel, without the sockets. */
export class SentinelLink {
  readonly sentinel: Sentinel;
  readonly #key: string;
  readonly #world: Deployment;
  readonly #resp3: boolean;
  readonly #owner: LinkOwner;
  #session: LinkState | undefined;
  #asking: 'no' | 'once' | 'again' = 'no';
  #backoff = backoff(linkTimings.backoff);
  #lastSeenAt: number;

  constructor(world: Deployment, sentinel: Sentinel, resp3: boolean, owner: LinkOwner) {
    this.#world = world;
    this.sentinel = sentinel;
    this.#key = addressKey(sentinel.address);
    this.#resp3 = resp3;
    this.#owner = owner;
    this.#lastSeenAt = world.clock.now;
    this.#emitState('connecting');
    this.#startOver();
    this.#dial();
  }

  /** Another question of the same kind waits for the answer of the first. */
  ask(): void {
    const session = this.#session;
    if (session === undefined) return;
    if (this.#asking !== 'no') return void (this.#asking = 'again');
    this.#asking = 'once';
    const askedAt = this.#world.clock.now;
    const cancelDeadline = this.#world.client.after(linkTimings.commandTimeoutMs, () => this.#lose(session));
    session.requests.push(() => {
      const report = reportOf(this.sentinel);
      session.answers.push(() =>
        this.#world.client.read(() => {
          cancelDeadline();
          this.#answered(session, report, askedAt);
        }),
      );
    });
  }

  /** The connection is reset. */
  break(): void {
    const session = this.#session;
    if (session) this.#world.client.read(() => this.#lose(session));
  }

  #dial(): void {
    const { clock, network } = this.#world;
    const until = clock.now + linkTimings.connectTimeoutMs;
    const attempt = (): void => {
      if (this.#world.misrouted.has(this.sentinel.name)) return this.#reachForeign();
      const isOpen = network.isOpen(client, this.sentinel.name);
      if (isOpen && this.sentinel.state === 'up') return this.#connected();
      if ((isOpen && this.sentinel.state === 'down') || clock.now >= until) return this.#retry();
      this.#world.client.after(100, attempt);
    };
    this.#world.client.after(network.latencyMs(), attempt);
  }

  #reachForeign(): void {
    if (this.#owner.hasMember()) {
      this.#emitState('connected', foreignId);
      const seen = {
        type: 'report',
        sentinel: this.#key,
        report: foreignReport,
        askedAt: this.#world.clock.now,
      } as const;
      if (this.#owner.admit(this.#key, foreignId, foreignReport)) return this.#owner.observe(seen);
    }
    this.#retry();
  }

  #connected(): void {
    const { network, clock } = this.#world;
    const isBlocked = (): boolean =>
      !network.isOpen(client, this.sentinel.name) || this.sentinel.state !== 'up';
    const answers = network.stream(isBlocked);
    const events = this.#resp3 ? answers : network.stream(isBlocked);
    const session: LinkState = {
      ...{ process: this.sentinel.process, requests: network.stream(isBlocked), answers, events },
      subscriber: (channel, payload) =>
        events.push(() => this.#world.client.read(() => this.#notice(session, channel, payload))),
      lastByteAt: clock.now,
    };
    this.#session = session;
    this.sentinel.subscribers.add(session.subscriber);
    this.#startOver();
    this.#lastSeenAt = clock.now;
    this.#emitState('connected');
    this.ask();
    this.#world.client.after(linkTimings.pingIntervalMs, () => this.#ping(session));
  }

  #startOver(): void {
    this.#backoff = backoff({ ...linkTimings.backoff, random: this.#world.random.fraction });
  }

  #ping(session: LinkState): void {
    if (this.#session !== session) return;
    const { clock, network } = this.#world;
    const isOpen = network.isOpen(client, this.sentinel.name);
    const isThere = this.sentinel.process === session.process;
    if (isOpen && this.sentinel.state === 'up' && isThere) session.lastByteAt = clock.now;
    const silentMs = clock.now - session.lastByteAt;
    const isReset = isOpen && !isThere;
    if (isReset || silentMs >= linkTimings.pingIntervalMs + linkTimings.commandTimeoutMs) {
      return this.#lose(session);
    }
    this.#world.client.after(linkTimings.pingIntervalMs, () => this.#ping(session));
  }

  #notice(session: LinkState, channel: string, payload: string): void {
    if (this.#session !== session) return;
    session.lastByteAt = this.#world.clock.now;
    const [name, notice] = parseNotice(channel, payload) ?? [];
    if (notice && name === masterName) this.#owner.observe({ type: 'notice', sentinel: this.#key, notice });
  }

  #answered(session: LinkState, report: Report, askedAt: number): void {
    if (this.#session !== session) return;
    session.lastByteAt = this.#world.clock.now;
    if (!this.#owner.admit(this.#key, this.sentinel.name, report)) return this.#lose(session);
    this.#owner.observe({ type: 'report', sentinel: this.#key, report, askedAt });
    const again = this.#asking === 'again';
    this.#asking = 'no';
    if (again) this.ask();
  }

  #lose(session: LinkState): void {
    if (this.#session !== session) return;
    for (const stream of [session.requests, session.answers, session.events]) stream.close();
    this.sentinel.subscribers.delete(session.subscriber);
    this.#session = undefined;
    this.#asking = 'no';
    this.#lastSeenAt = session.lastByteAt;
    this.#retry();
  }

  #retry(): void {
    this.#owner.onLost(this.#key);
    this.#emitState('lost');
    this.#world.client.after(this.#backoff.delayMs, () => this.#dial());
    this.#backoff = this.#backoff.next();
  }

  #emitState(state: 'connecting' | 'connected' | 'lost', id = this.sentinel.name): void {
    const { address } = this.sentinel;
    const error = state === 'lost' ? gone : undefined;
    const view = { address, id, configured: true, state, lastSeenAt: this.#lastSeenAt, error };
    this.#owner.observe({ type: 'sentinel', sentinel: this.#key, view: { ...view, report: undefined } });
  }
}

const gone = new Error('gone');

function reportOf({ world, namedMaster, configEpoch, failover, peers, nodes }: Sentinel): Report {
  return {
    master: world.node(namedMaster).address,
    configEpoch,
    leading: failover !== undefined,
    failover: failover?.stage && { stage: failover.stage, candidate: world.node(failover.candidate).address },
    replicas: [],
    undemoted: [],
    runIds: [...nodes.values()].map(({ runId }) => runId),
    peers: [...peers.keys()].map((id) => ({ id, address: world.sentinel(id).address })),
    tickMs: world.timings.tickMs,
  };
}
