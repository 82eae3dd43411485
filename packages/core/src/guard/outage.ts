import { addressKey, type NodeAddress } from '../address.ts';
import type { ReplicationPosition } from '../topology/replies/replication.ts';
import type { ReplicaState, SentinelState, Liveness, Vote } from './queries.ts';
import type { InfoFields } from './restarted-master.ts';

/** A period during which a condition was observed continuously. */
export interface Span {
  readonly since: number;
  readonly until: number;
}

export interface SentinelReport {
  readonly reply: SentinelState;
  /** The period for which the sentinel has been disconnected from the master. */
  readonly linkDown: Span | undefined;
  /** The epoch of the sentinel's last vote at the start of the outage. */
  readonly votedBefore: number;
}

/** An election that the guard has started. */
export interface Ballot {
  readonly id: string;
  readonly epoch: number;
  /** The epoch of the previous ballot. */
  readonly before: number;
  readonly at: number;
  /** The number of sentinels that were asked to vote. */
  readonly voterCount: number;
  readonly votes: ReadonlyMap<string, Vote | undefined>;
}

/** A new process that responds at the master's address. */
export interface Restart {
  /** When the guard first queried it. */
  readonly since: number;
  readonly queriedAt: number;
  readonly info: InfoFields;
}

/** Everything that is known about an unreachable master. Immutable: each observation yields a new value. */
export interface Outage {
  readonly master: NodeAddress;
  readonly since: number;
  /** Whether at least one probe of the master has completed. */
  readonly isProbed: boolean;
  /** Whether the master is responding again. */
  readonly isOver: boolean;
  readonly restart: Restart | undefined;
  /** See `WriteMonitor`. */
  readonly unsavedAt?: ReplicationPosition | undefined;
  /**
   * The period for which the master has refused connections, which means that its host is up and its process is
   * not.
   */
  readonly refused: Span | undefined;
  /** All maps here are keyed by `addressKey()`. */
  readonly sentinels: ReadonlyMap<string, SentinelReport>;
  readonly replicas: ReadonlyMap<string, ReplicaState>;
  readonly ballot: Ballot | undefined;
  /** The sentinels that were sent `SENTINEL FAILOVER`, each with the time of its reply. */
  readonly failoverRequests: ReadonlyMap<string, number | undefined>;
}

export type OutageObservation =
  | { readonly type: 'master'; readonly reply: Liveness; readonly queriedAt: number }
  | { readonly type: 'restart'; readonly info: InfoFields; readonly queriedAt: number }
  | { readonly type: 'sentinel'; readonly sentinel: string; readonly reply: SentinelState }
  | { readonly type: 'replica'; readonly address: NodeAddress; readonly reply: ReplicaState }
  | { readonly type: 'ballot'; readonly id: string; readonly epoch: number; readonly voterCount: number }
  | {
      readonly type: 'vote';
      readonly sentinel: string;
      readonly epoch: number;
      readonly vote: Vote | undefined;
    }
  | { readonly type: 'failover-sent' | 'failover-replied'; readonly sentinel: string }
  | { readonly type: 'tick' };

export function startOutage(master: NodeAddress, now: number): Outage {
  return {
    master,
    since: now,
    isProbed: false,
    isOver: false,
    restart: undefined,
    refused: undefined,
    ballot: undefined,
    sentinels: new Map(),
    replicas: new Map(),
    failoverRequests: new Map(),
  };
}

export function applyObservation(outage: Outage, observation: OutageObservation, now: number): Outage {
  switch (observation.type) {
    case 'tick':
      return outage;
    case 'master': {
      const refused =
        observation.reply === 'refused'
          ? { since: outage.refused?.since ?? now, until: observation.queriedAt }
          : undefined;
      const isOver = observation.reply === 'responds';
      return { ...outage, isProbed: true, refused, isOver, restart: isOver ? outage.restart : undefined };
    }
    case 'restart': {
      const { info, queriedAt } = observation;
      return { ...outage, restart: { since: outage.restart?.since ?? queriedAt, queriedAt, info } };
    }
    case 'sentinel': {
      const report = updateReport(outage.sentinels.get(observation.sentinel), observation.reply);
      return { ...outage, sentinels: new Map(outage.sentinels).set(observation.sentinel, report) };
    }
    case 'replica':
      return {
        ...outage,
        replicas: new Map(outage.replicas).set(addressKey(observation.address), observation.reply),
      };
    case 'ballot': {
      const { id, epoch, voterCount } = observation;
      const before = outage.ballot?.epoch ?? epoch - 1;
      return { ...outage, ballot: { id, epoch, before, voterCount, at: now, votes: new Map() } };
    }
    case 'vote': {
      const { ballot } = outage;
      if (ballot?.epoch !== observation.epoch) return outage;
      const votes = new Map(ballot.votes).set(observation.sentinel, observation.vote);
      return { ...outage, ballot: { ...ballot, votes } };
    }
    case 'failover-sent':
      return {
        ...outage,
        failoverRequests: new Map(outage.failoverRequests).set(observation.sentinel, undefined),
      };
    case 'failover-replied':
      return { ...outage, failoverRequests: new Map(outage.failoverRequests).set(observation.sentinel, now) };
  }
}

/**
 * A sentinel reconnects to a lost master every second, and reports itself as connected until the attempt fails. So
 * it only counts as connected again once the master has replied to it.
 */
function updateReport(before: SentinelReport | undefined, reply: SentinelState): SentinelReport {
  const since = before?.linkDown?.since;
  const isLinkDown = !reply.hasLink || (since !== undefined && reply.silentMs >= reply.at - since);
  return {
    reply,
    linkDown: isLinkDown ? { since: since ?? reply.at, until: reply.queriedAt } : undefined,
    votedBefore: before?.votedBefore ?? reply.vote?.epoch ?? 0,
  };
}
