import type { NodeAddress } from '../../address.ts';
import type { SwitchmasterError } from '../../errors.ts';
import type { Restriction } from '../../auth/permissions.ts';
import type { GuardEvent } from './guard-event.ts';
import type { HoldReason, MoveReason, ReleaseReason, HeldCommands } from '../state/follower.ts';
import { checkedWritesBrand, judgeMove, keptThroughBrand } from '../loss/lossless.ts';
import { promotionBrand } from '../loss/promotion.ts';
import type { TopologySnapshot } from './snapshot.ts';
import type { Change, FailoverPhases, Move } from '../state/topology.ts';

/** Traffic is held. `candidate` is the replica that is about to be promoted, if there is one. */
export interface HoldEvent {
  readonly name: string;
  readonly reason: HoldReason;
  readonly master: NodeAddress;
  readonly candidate: NodeAddress | undefined;
  readonly at: number;
}

/** The master changed, or was discovered for the first time (`from` is `undefined` then). */
export interface SwitchEvent {
  readonly name: string;
  readonly from: NodeAddress | undefined;
  readonly to: NodeAddress;
  readonly reason: MoveReason | 'discovery';
  readonly configEpoch: number;
  readonly phases: FailoverPhases;
  /**
   * Whether replication offsets prove that the new master has every write that was acknowledged to this process.
   * `false` if that is unknown. The `loss` event reports what all clients together have lost.
   */
  readonly lossless?: boolean;
  readonly at: number;
}

/** Held traffic resumed on the same master. */
export interface ReleaseEvent {
  readonly name: string;
  readonly reason: ReleaseReason;
  readonly master: NodeAddress;
  /** How long traffic was held, in milliseconds. */
  readonly heldMs: number;
  readonly at: number;
}

/**
 * The commands that were queued in this resolver's clients when a hold ended. Only connected ioredis and node-redis
 * clients report them.
 */
export interface ResumeEvent extends HeldCommands {
  readonly name: string;
  readonly at: number;
}

/** A sentinel connected, disconnected (`lost`), was discovered (`learnt`) or was removed (`forgotten`). */
export interface SentinelEvent {
  readonly address: NodeAddress;
  readonly state: 'connected' | 'lost' | 'learnt' | 'forgotten';
  readonly error: SwitchmasterError | undefined;
  readonly at: number;
}

/** A replaced master still reports the role `master`. */
export interface StaleMasterEvent {
  readonly name: string;
  /** The old master. If it accepts writes from other clients, they are lost. */
  readonly address: NodeAddress;
  readonly master: NodeAddress;
  /** The time since clients moved away from it, or since it came back if it was down, in milliseconds. */
  readonly forMs: number;
  readonly at: number;
}

/** Reports the writes, of any client, that were lost in a failover or in a restart of the master. */
export interface LossEvent {
  readonly name: string;
  /** The old master. After a restart, it has the same address as `to`. */
  readonly from: NodeAddress;
  readonly to: NodeAddress;
  /** The size of the writes that only the old master has: 0 if nothing was lost, `undefined` if unknown. */
  readonly bytes: number | undefined;
  /**
   * Whether this is the last `loss` event of the failover: the old master was demoted, or has been down for a minute.
   * A restart has only one event.
   */
  readonly final: boolean;
  readonly at: number;
}

/** Half or more of the sentinels became unreachable, or a majority is back. */
export interface MinorityEvent {
  readonly name: string;
  /** `true` when half or more of the known sentinels became unreachable, `false` when a majority is back. */
  readonly minority: boolean;
  readonly reachable: number;
  readonly known: number;
  readonly at: number;
}

/** A server denies or does not support a command. Clients work, but with fewer guarantees. Emitted once per command. */
export interface RestrictedEvent extends Restriction {
  readonly name: string;
  readonly at: number;
}

/** The events of a resolver, by name. An event without listeners is ignored, including `error`. */
export interface ResolverEvents {
  hold: HoldEvent;
  switch: SwitchEvent;
  release: ReleaseEvent;
  resume: ResumeEvent;
  topology: TopologySnapshot;
  sentinel: SentinelEvent;
  'stale-master': StaleMasterEvent;
  loss: LossEvent;
  minority: MinorityEvent;
  restricted: RestrictedEvent;
  guard: GuardEvent;
  error: SwitchmasterError;
}

/** The messages on `node:diagnostics_channel`. Each channel is named `switchmaster:<name>`. */
export interface DiagnosticMessages {
  hold: HoldEvent;
  switch: SwitchEvent;
  release: ReleaseEvent;
  sentinel: SentinelEvent;
  'stale-master': StaleMasterEvent;
  loss: LossEvent;
  minority: MinorityEvent;
  restricted: RestrictedEvent;
  guard: GuardEvent;
}

/** The events that report a {@link Change}. */
export type ChangeEvents = Omit<ResolverEvents, 'resume' | 'topology' | 'sentinel' | 'guard' | 'error'>;

type ChangeEvent = {
  [Name in keyof ChangeEvents]: { type: Name; event: ChangeEvents[Name] };
}[keyof ChangeEvents];

type EmittedChange = Exclude<Change, { type: 'ask' | 'fault' | 'reconnect' }>;

/**
 * Converts a change to its public event. The event is frozen, because all listeners share it. See {@link judgeMove} for
 * `acknowledgedThrough`.
 */
export function toEvent(
  change: EmittedChange,
  name: string,
  configEpoch: number,
  at: number,
  acknowledgedThrough: number = -Infinity,
): ChangeEvent {
  const emitted =
    change.type === 'move'
      ? switchEvent(change, { name, configEpoch, at }, acknowledgedThrough)
      : eventOf(change, name, at);
  Object.freeze(emitted.event);
  return emitted;
}

function switchEvent(
  move: Move,
  { name, configEpoch, at }: Pick<SwitchEvent, 'name' | 'configEpoch' | 'at'>,
  acknowledgedThrough: number,
): ChangeEvent {
  const { from, to } = move;
  const phases = Object.freeze({ ...move.phases });
  const reason = from ? move.reason : 'discovery';
  const { allWrites, checkedWrites } = judgeMove(move, acknowledgedThrough);
  const event: SwitchEvent = { name, from, to, reason, configEpoch, phases, lossless: allWrites, at };
  return {
    type: 'switch',
    event: Object.defineProperties(event, {
      [checkedWritesBrand]: { value: checkedWrites },
      [keptThroughBrand]: { value: move.replicatedThrough },
      [promotionBrand]: { value: move.promotion },
    }),
  };
}

function eventOf(change: Exclude<EmittedChange, Move>, name: string, at: number): ChangeEvent {
  switch (change.type) {
    case 'hold': {
      const { reason, master, candidate } = change;
      return { type: 'hold', event: { name, reason, master, candidate, at } };
    }
    case 'release': {
      const { reason, master, heldMs } = change;
      return { type: 'release', event: { name, reason, master, heldMs, at } };
    }
    case 'stale-master': {
      const { address, master, forMs } = change;
      return { type: 'stale-master', event: { name, address, master, forMs, at } };
    }
    case 'loss': {
      const { from, to, loss } = change;
      return { type: 'loss', event: { name, from, to, bytes: loss.bytes, final: loss.isFinal, at } };
    }
    case 'restricted':
      return { type: 'restricted', event: { name, ...change.restriction, at } };
    case 'minority': {
      const { minority, reachable, known } = change;
      return { type: 'minority', event: { name, minority, reachable, known, at } };
    }
  }
}
