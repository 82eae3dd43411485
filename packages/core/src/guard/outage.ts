import { addressKey, type NodeAddress } from '../address.ts';
import type { ReplicaAnswer, SentinelAnswer, Sign, Vote } from './inquiry.ts';

/** A time during which the answers did not change. */
export interface Span {
  readonly since: number;
  readonly until: number;
}

export interface Testimony {
  readonly answer: SentinelAnswer;
  /** The time without a link to the master. */
  readonly cut: Span | undefined;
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
  readonly sentinels: ReadonlyMap<string, Testimony>;
  readonly replicas: ReadonlyMap<string, ReplicaAnswer>;
  readonly ballot: Ballot | undefined;
  /** The sentinels that were told to fail over, and when each has answered. */
  readonly orders: ReadonlyMap<string, number | undefined>;
}

export type Sight =
  | { readonly type: 'master'; readonly answer: Sign; readonly askedAt: number }
  | { readonly type: 'sentinel'; readonly sentinel: string; readonly answer: SentinelAnswer }
  | { readonly type: 'replica'; readonly address: NodeAddress; readonly answer: ReplicaAnswer }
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
    orders: new Map(),
  };
}

export function withSight(outage: Outage, seen: Sight, now: number): Outage {
  switch (seen.type) {
    case 'tick':
      return outage;
    case 'master': {
      const refused =
        seen.answer === 'refused' ? { since: outage.refused?.since ?? now, until: seen.askedAt } : undefined;
      return { ...outage, isProbed: true, refused, isOver: seen.answer === 'answers' };
    }
    case 'sentinel': {
      const testimony = hear(outage.sentinels.get(seen.sentinel), seen.answer);
      return { ...outage, sentinels: new Map(outage.sentinels).set(seen.sentinel, testimony) };
    }
    case 'replica':
      return { ...outage, replicas: new Map(outage.replicas).set(addressKey(seen.address), seen.answer) };
    case 'ballot': {
      const { id, epoch, asked } = seen;
      const before = outage.ballot?.epoch ?? epoch - 1;
      return { ...outage, ballot: { id, epoch, before, asked, at: now, votes: new Map() } };
    }
    case 'vote': {
      const { ballot } = outage;
      if (ballot?.epoch !== seen.epoch) return outage;
      const votes = new Map(ballot.votes).set(seen.sentinel, seen.vote);
      return { ...outage, ballot: { ...ballot, votes } };
    }
    case 'ordered':
      return { ...outage, orders: new Map(outage.orders).set(seen.sentinel, undefined) };
    case 'obeyed':
      return { ...outage, orders: new Map(outage.orders).set(seen.sentinel, now) };
  }
}

/**
 * A sentinel dials a lost master each second, and reports a link until the attempt fails. So a sentinel counts as cut
 * off until the master has answered it again.
 */
function hear(before: Testimony | undefined, answer: SentinelAnswer): Testimony {
  const since = before?.cut?.since;
  const isCut = !answer.hasLink || (since !== undefined && answer.silentMs >= answer.at - since);
  return {
    answer,
    cut: isCut ? { since: since ?? answer.at, until: answer.askedAt } : undefined,
    votedBefore: before?.votedBefore ?? answer.vote?.epoch ?? 0,
  };
}
