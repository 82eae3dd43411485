import { addressKey, type NodeAddress } from '../address.ts';
import type { ReplicaState, SentinelState, Liveness, Vote } from './queries.ts';

/** A time during which the answers did not change. */
export interface Span {
  readonly since: number;
  readonly until: number;
}

export interface SentinelReport {
  readonly answer: SentinelState;
  /** The time without a link to the master. */
  readonly linkDown: Span | undefined;
  /** The epoch of the sentinel's last vote when the guard first asked. */
  readonly votedBefore: number;
}

/** The election of the sentinel that is to fail over. */
export interface Ballot {
  readonly id: string;
  readonly epoch: number;
  /** The epoch of the ballot before. */
  readonly before: number;
  readonly at: number;
  /** How many sentinels were asked. */
  readonly asked: number;
  readonly votes: ReadonlyMap<string, Vote | undefined>;
}

/** Everything that is known of a master that does not answer: a value, replaced and never changed. */
export interface Outage {
  readonly master: NodeAddress;
  readonly since: number;
  /** Whether a probe of the master has ended. */
  readonly isProbed: boolean;
  /** Whether the master has answered again. */
  readonly isOver: boolean;
  /** The time during which the master refused connections: its host is up, and its process is not. */
  readonly refused: Span | undefined;
  /** All maps here are keyed by `addressKey()`. */
  readonly sentinels: ReadonlyMap<string, SentinelReport>;
  readonly replicas: ReadonlyMap<string, ReplicaState>;
  readonly ballot: Ballot | undefined;
  /** The sentinels that were told to fail over, and when each has answered. */
  readonly failoverRequests: ReadonlyMap<string, number | undefined>;
}

export type OutageObservation =
  | { readonly type: 'master'; readonly answer: Liveness; readonly askedAt: number }
  | { readonly type: 'sentinel'; readonly sentinel: string; readonly answer: SentinelState }
  | { readonly type: 'replica'; readonly address: NodeAddress; readonly answer: ReplicaState }
  | { readonly type: 'ballot'; readonly id: string; readonly epoch: number; readonly asked: number }
  | {
      readonly type: 'vote';
      readonly sentinel: string;
      readonly epoch: number;
      readonly vote: Vote | undefined;
    }
  | { readonly type: 'ordered' | 'obeyed'; readonly sentinel: string }
  | { readonly type: 'tick' };

export function startOutage(master: NodeAddress, now: number): Outage {
  return {
    master,
    since: now,
    isProbed: false,
    isOver: false,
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
        observation.answer === 'refused'
          ? { since: outage.refused?.since ?? now, until: observation.askedAt }
          : undefined;
      return { ...outage, isProbed: true, refused, isOver: observation.answer === 'answers' };
    }
    case 'sentinel': {
      const report = updateReport(outage.sentinels.get(observation.sentinel), observation.answer);
      return { ...outage, sentinels: new Map(outage.sentinels).set(observation.sentinel, report) };
    }
    case 'replica':
      return {
        ...outage,
        replicas: new Map(outage.replicas).set(addressKey(observation.address), observation.answer),
      };
    case 'ballot': {
      const { id, epoch, asked } = observation;
      const before = outage.ballot?.epoch ?? epoch - 1;
      return { ...outage, ballot: { id, epoch, before, asked, at: now, votes: new Map() } };
    }
    case 'vote': {
      const { ballot } = outage;
      if (ballot?.epoch !== observation.epoch) return outage;
      const votes = new Map(ballot.votes).set(observation.sentinel, observation.vote);
      return { ...outage, ballot: { ...ballot, votes } };
    }
    case 'ordered':
      return {
        ...outage,
        failoverRequests: new Map(outage.failoverRequests).set(observation.sentinel, undefined),
      };
    case 'obeyed':
      return { ...outage, failoverRequests: new Map(outage.failoverRequests).set(observation.sentinel, now) };
  }
}

/**
 * A sentinel dials a lost master each second, and reports a link until the attempt fails. So a sentinel counts as cut
 * off until the master has answered it again.
 */
function updateReport(before: SentinelReport | undefined, answer: SentinelState): SentinelReport {
  const since = before?.linkDown?.since;
  const isLinkDown = !answer.hasLink || (since !== undefined && answer.silentMs >= answer.at - since);
  return {
    answer,
    linkDown: isLinkDown ? { since: since ?? answer.at, until: answer.askedAt } : undefined,
    votedBefore: before?.votedBefore ?? answer.vote?.epoch ?? 0,
  };
}
