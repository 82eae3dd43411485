import { addressKey } from '../../src/address.ts';
import { parseNotice } from '../../src/topology/replies/notices.ts';
import type { Report } from '../../src/topology/replies/sentinel-messages.ts';
import type { Observation } from '../../src/topology/state/topology.ts';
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

/** With RESP2, events and replies use two connections, so they can overtake each other. */
interface LinkState {
  readonly process: number;
  readonly requests: Stream;
  readonly replies: Stream;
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

/** Simulates `link.ts` and `sentinel-set.ts` for one sentinel, without sockets. */
export class SentinelLink {
  readonly sentinel: Sentinel;
  readonly #key: string;
  readonly #world: Deployment;
  readonly #resp3: boolean;
  readonly #owner: LinkOwner;
  #session: LinkState | undefined;
  #pendingQuery: 'no' | 'once' | 'again' = 'no';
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
    this.#resetBackoff();
    this.#dial();
  }

  /** Requests a report. If a query is in flight, it is repeated afterwards. */
  ask(): void {
    const session = this.#session;
    if (session === undefined) return;
    if (this.#pendingQuery !== 'no') {
      this.#pendingQuery = 'again';
      return;
    }
    this.#pendingQuery = 'once';
    const askedAt = this.#world.clock.now;
    const cancelDeadline = this.#world.client.after(linkTimings.commandTimeoutMs, () =>
      this.#disconnect(session),
    );
    session.requests.push(() => {
      const report = reportOf(this.sentinel);
      session.replies.push(() =>
        this.#world.client.read(() => {
          cancelDeadline();
          this.#onReport(session, report, askedAt);
        }),
      );
    });
  }

  /** Resets the connection. */
  break(): void {
    const session = this.#session;
    if (session) this.#world.client.read(() => this.#disconnect(session));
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
      const observation = {
        type: 'report',
        sentinel: this.#key,
        report: foreignReport,
        askedAt: this.#world.clock.now,
      } as const;
      if (this.#owner.admit(this.#key, foreignId, foreignReport)) return this.#owner.observe(observation);
    }
    this.#retry();
  }

  #connected(): void {
    const { network, clock } = this.#world;
    const isBlocked = (): boolean =>
      !network.isOpen(client, this.sentinel.name) || this.sentinel.state !== 'up';
    const stream = (): Stream => network.stream(isBlocked, this.sentinel.distanceMs);
    const replies = stream();
    const events = this.#resp3 ? replies : stream();
    const session: LinkState = {
      ...{ process: this.sentinel.process, requests: stream(), replies, events },
      subscriber: (channel, payload) =>
        events.push(() => this.#world.client.read(() => this.#notice(session, channel, payload))),
      lastByteAt: clock.now,
    };
    this.#session = session;
    this.sentinel.subscribers.add(session.subscriber);
    this.#resetBackoff();
    this.#lastSeenAt = clock.now;
    this.#emitState('connected');
    this.ask();
    this.#world.client.after(linkTimings.pingIntervalMs, () => this.#ping(session));
  }

  #resetBackoff(): void {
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
      return this.#disconnect(session);
    }
    this.#world.client.after(linkTimings.pingIntervalMs, () => this.#ping(session));
  }

  #notice(session: LinkState, channel: string, payload: string): void {
    if (this.#session !== session) return;
    session.lastByteAt = this.#world.clock.now;
    const [name, notice] = parseNotice(channel, payload) ?? [];
    const lateMs = this.#world.client.maxEventAgeMs;
    if (notice && name === masterName)
      this.#owner.observe({ type: 'notice', sentinel: this.#key, notice, lateMs });
  }

  #onReport(session: LinkState, report: Report, askedAt: number): void {
    if (this.#session !== session) return;
    session.lastByteAt = this.#world.clock.now;
    if (!this.#owner.admit(this.#key, this.sentinel.name, report)) return this.#disconnect(session);
    this.#owner.observe({ type: 'report', sentinel: this.#key, report, askedAt });
    const again = this.#pendingQuery === 'again';
    this.#pendingQuery = 'no';
    if (again) this.ask();
  }

  #disconnect(session: LinkState): void {
    if (this.#session !== session) return;
    for (const stream of [session.requests, session.replies, session.events]) stream.close();
    this.sentinel.subscribers.delete(session.subscriber);
    this.#session = undefined;
    this.#pendingQuery = 'no';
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

function reportOf(sentinel: Sentinel): Report {
  const { world, namedMaster, configEpoch, failover, peers, nodes } = sentinel;
  const { downSince } = sentinel.watchedMaster;
  return {
    master: world.node(namedMaster).address,
    configEpoch,
    isMasterDown: sentinel.watchedMaster.isDown,
    ...(downSince !== undefined && { masterDownMs: sentinel.now - downSince }),
    ...(!sentinel.watchedMaster.isResponsive && { isMasterUnresponsive: true }),
    quorum: world.quorum,
    leading: failover !== undefined,
    failover: failover?.stage && { stage: failover.stage, candidate: world.node(failover.candidate).address },
    replicas: sentinel.replicas().map(({ address, isUp, linkDownMs, offset, priority }) => ({
      ...{ ...address, offset, priority, lagBytes: 0, masterLinkDownMs: linkDownMs },
      ...{ healthy: isUp && linkDownMs === 0, isDown: sentinel.watch(address.host).isDown },
    })),
    undemoted: [],
    runIds: [...nodes.values()].map(({ runId }) => runId),
    peers: [...peers.keys()].map((id) => ({ id, address: world.sentinel(id).address })),
    tickMs: sentinel.tickMs,
  };
}
