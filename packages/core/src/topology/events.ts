import type { NodeAddress } from '../address.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { Restriction } from '../wire/permissions.ts';
import type { GuardEvent } from './guard-event.ts';
import type { HoldReason, MoveReason, ReleaseReason, HeldCommands } from './follower.ts';
import type { TopologySnapshot } from './snapshot.ts';
import type { Change, FailoverPhases } from './topology.ts';

export interface HoldEvent {
  readonly name: string;
  readonly reason: HoldReason;
  readonly master: NodeAddress;
  readonly candidate: NodeAddress | undefined;
  readonly at: number;
}

export interface SwitchEvent {
  readonly name: string;
  readonly from: NodeAddress | undefined;
  readonly to: NodeAddress;
  readonly reason: MoveReason | 'discovery';
  readonly configEpoch: number;
  readonly phases: FailoverPhases;
  /**
   * Whether the new master should have all of this process's writes: the old master was up, and traffic was held at
   * least 5 ms before the promotion. The `loss` event reports what was actually lost.
   */
  readonly lossless?: boolean;
  readonly at: number;
}

export interface ReleaseEvent {
  readonly name: string;
  readonly reason: ReleaseReason;
  readonly master: NodeAddress;
  /** How long traffic was held, in milliseconds. */
  readonly heldMs: number;
  readonly at: number;
}

/**
 * The commands that waited in this resolver's clients when a hold ended. Only connected ioredis and node-redis clients
 * report them.
 */
export interface ResumeEvent extends HeldCommands {
  readonly name: string;
  readonly at: number;
}

export interface SentinelEvent {
  readonly address: NodeAddress;
  readonly state: 'connected' | 'lost' | 'learnt' | 'forgotten';
  readonly error: SwitchmasterError | undefined;
  readonly at: number;
}

export interface StaleMasterEvent {
  readonly name: string;
  /** The old master, which still says `master`: what clients write there will be lost. */
  readonly address: NodeAddress;
  readonly master: NodeAddress;
  /** How long the old master has said `master` since followers left it, in milliseconds. */
  readonly forMs: number;
  readonly at: number;
}

/** The writes of all clients that were lost in a change of master. */
export interface LossEvent {
  readonly name: string;
  /** The old master. */
  readonly from: NodeAddress;
  readonly to: NodeAddress;
  /** How many bytes of writes only the old master has: 0 if nothing was lost, `undefined` if nobody can say. */
  readonly bytes: number | undefined;
  /** No further `loss` follows: the old master is a replica now, or has been gone for a minute. */
  readonly final: boolean;
  readonly at: number;
}

export interface MinorityEvent {
  readonly name: string;
  /** `true` when a majority of the known sentinels went out of sight, `false` when it is back. */
  readonly minority: boolean;
  readonly reachable: number;
  readonly known: number;
  readonly at: number;
}

/** A server refuses a command. Clients work, but with fewer guarantees. Emitted once for each command. */
export interface RestrictedEvent extends Restriction {
  readonly name: string;
  readonly at: number;
}

/** Everything a resolver tells its listeners. An event that nobody listens to, `error` included, is dropped. */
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

/** What is published on `node:diagnostics_channel`, under `switchmaster:<name>`. */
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

/** The changes that have an event. */
type EmittedChange = Exclude<Change, { type: 'ask' | 'fault' | 'reconnect' }>;

/** The event is frozen, since all listeners get the same object. */
export function toEvent(change: EmittedChange, name: string, configEpoch: number, at: number): ChangeEvent {
  const emitted = eventOf(change, name, configEpoch, at);
  Object.freeze(emitted.event);
  return emitted;
}

/** After an event-loop stall, the hold and the promotion are seen together, although commands were sent in between. */
const minHoldMs = 5;

function isLossless({ downAt, heldAt = Infinity, promotedAt = -Infinity }: FailoverPhases): boolean {
  return downAt === undefined && promotedAt - heldAt >= minHoldMs;
}

function eventOf(change: EmittedChange, name: string, configEpoch: number, at: number): ChangeEvent {
  switch (change.type) {
    case 'hold': {
      const { reason, master, candidate } = change;
      return { type: 'hold', event: { name, reason, master, candidate, at } };
    }
    case 'release': {
      const { reason, master, heldMs } = change;
      return { type: 'release', event: { name, reason, master, heldMs, at } };
    }
    case 'move': {
      const { from, to } = change;
      const phases = Object.freeze({ ...change.phases });
      const reason = from ? change.reason : 'discovery';
      return {
        type: 'switch',
        event: { name, from, to, reason, configEpoch, phases, lossless: isLossless(phases), at },
      };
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
