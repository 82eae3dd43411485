import type { NodeAddress } from '../address.ts';
import type { Restriction } from '../wire/permissions.ts';
import type { SentinelViews, SentinelView } from './consensus.ts';
import type { Replication } from './replication.ts';
import type { HoldReason, MoveReason, ReleaseReason } from './follower.ts';
import type { FailoverStage, Notice, Report } from './sentinel-messages.ts';
import type { Instance, NodeRole } from './node-role.ts';

/** What the user chose; see {@link ResolverOptions}. All durations are in milliseconds. */
export interface Settings {
  readonly switchOn: 'promotion' | 'announcement';
  /** `undefined`: traffic is never held for a failover. */
  readonly holdTimeoutMs: number | undefined;
  readonly holdLeadMs: number;
  readonly onMinority: 'continue' | 'hold';
  readonly discoveryTimeoutMs: number;
  readonly minorityAfterMs: number;
  /** The nodes themselves say who is the master: there is nobody else to ask. */
  readonly standalone?: true;
}

/** What happened, with nothing decided yet. Sentinels are named by the key of their address. */
export type Observation =
  | { readonly type: 'sentinel'; readonly sentinel: string; readonly view: SentinelView }
  | { readonly type: 'forgotten'; readonly sentinel: string }
  | { readonly type: 'report'; readonly sentinel: string; readonly report: Report; readonly askedAt: number }
  | {
      readonly type: 'notice';
      readonly sentinel: string;
      readonly notice: Notice;
      /** How long the message may have waited in the socket. */
      readonly lateMs?: number;
    }
  | {
      readonly type: 'role';
      readonly address: NodeAddress;
      readonly role: NodeRole | Unreachable;
      /** The IP address and port to which the connection led. */
      readonly peer?: string | undefined;
      readonly roundTripMs?: number | undefined;
    }
  | { readonly type: 'suspect'; readonly address: NodeAddress }
  /** The master refused a write for lack of replicas. */
  | { readonly type: 'lacks-replicas'; readonly address: NodeAddress }
  /** A server refuses to tell something. */
  | { readonly type: 'restriction'; readonly restriction: Restriction }
  /** The nodes that clients with `role: 'replica'` are connected to. */
  | { readonly type: 'readers'; readonly nodes: readonly NodeAddress[] }
  | { readonly type: 'tick' };

/** A node gave no usable answer to `ROLE`. */
export interface Unreachable {
  readonly kind: 'unreachable';
  readonly error: Error;
}

/**
 * When each phase of a failover was seen, in milliseconds since the epoch (`Date.now()` scale, with
 * fractions). A phase that was not seen is absent.
 */
export interface FailoverPhases {
  /** The master stopped answering, or a sentinel published `+sdown` or `+odown` for it. */
  readonly downAt?: number;
  /** The leader chose the replica to promote (`+selected-slave`). */
  readonly selectedAt?: number;
  /** Traffic was held. */
  readonly heldAt?: number;
  /** The candidate said `master` to `ROLE`. */
  readonly promotedAt?: number;
  /** Followers were told to move. */
  readonly movedAt?: number;
  /** A sentinel announced the new master (`+switch-master`). */
  readonly announcedAt?: number;
}

/** A decision for the resolver to act on. */
export type Change =
  | {
      readonly type: 'hold';
      readonly reason: HoldReason;
      readonly master: NodeAddress;
      readonly candidate: NodeAddress | undefined;
    }
  | {
      readonly type: 'move';
      readonly from: NodeAddress | undefined;
      readonly to: NodeAddress;
      readonly reason: MoveReason;
      readonly phases: FailoverPhases;
    }
  | {
      readonly type: 'release';
      readonly reason: ReleaseReason;
      readonly master: NodeAddress;
      readonly heldMs: number;
    }
  /** Another process is the master at the same address. `hasMoved`: it also has another IP address. */
  | { readonly type: 'reconnect'; readonly master: NodeAddress; readonly hasMoved: boolean }
  /** The master did not confirm that it is one; a suspicion alone is no fault. */
  | { readonly type: 'fault' }
  /** Ask this sentinel, or all of them, again now. */
  | { readonly type: 'ask'; readonly sentinel: string | undefined }
  | {
      readonly type: 'stale-master';
      readonly address: NodeAddress;
      readonly master: NodeAddress;
      readonly forMs: number;
    }
  | {
      readonly type: 'loss';
      readonly from: NodeAddress;
      readonly to: NodeAddress;
      readonly loss: Loss;
    }
  /** A server refuses a command. Reported once. */
  | { readonly type: 'restricted'; readonly restriction: Restriction }
  | {
      readonly type: 'minority';
      readonly minority: boolean;
      readonly reachable: number;
      readonly known: number;
    };

/** A failover that its leader has told of, and that has not moved anybody yet. */
export interface Failover {
  readonly leader: string;
  readonly leaderLost: boolean;
  readonly candidate: NodeAddress;
  readonly stage: FailoverStage;
  readonly since: number;
  /** When the leader told that it has chosen the candidate; `undefined` where that was missed. */
  readonly chosenAt: number | undefined;
  /** When the candidate was seen to have caught up with the master; `undefined` until then. */
  readonly inSyncAt: number | undefined;
  /** From when on a `master` from the candidate means that it was promoted. */
  readonly promotingSince: number | undefined;
}

/** A move that the majority of the reachable sentinels has yet to agree to. */
export interface Provisional {
  /** The sentinel whose word was followed. */
  readonly leader: string;
  readonly leaderLost: boolean;
  readonly aborted: boolean;
  readonly since: number;
  /** Reports of this config epoch or an older one are from before the move. */
  readonly epochBefore: number;
}

/** The cause of a hold. Traffic is held only once for each `id`. */
export interface HoldCause {
  readonly reason: HoldReason;
  readonly id: string;
  readonly since: number;
  /** `Infinity` if going on would lose writes: the hold then lasts as long as its cause. */
  readonly until: number;
}

/** A node's last answer, and since when its role has been the same. */
export type RoleReport = (NodeRole | Unreachable) & {
  readonly address: NodeAddress;
  readonly peer: string | undefined;
  /** The shortest round trip to the node. */
  readonly roundTripMs?: number | undefined;
  readonly at: number;
  readonly since: number;
  /** The master's data has not changed after this offset. */
  readonly lastWriteOffset?: number | undefined;
};

/** The writes that only the old master has. */
export interface Loss {
  /** `undefined` where nobody can say. */
  readonly bytes: number | undefined;
  /** The old master is a replica now, or has been gone for a minute: this does not change any more. */
  readonly isFinal: boolean;
}

/** The last time that a master took over from another. */
export interface MasterChange {
  readonly from: NodeAddress;
  readonly since: number;
  /** The new master's replication history when it took over. */
  readonly replication: Replication;
  /** The last reported loss. */
  readonly loss: Loss | undefined;
  /** When the new master last refused a write for lack of replicas. */
  readonly refusedAt: number | undefined;
}

/** A master that was left; it may not have noticed. */
export interface FormerMaster {
  readonly address: NodeAddress;
  readonly since: number;
}

/** The process that clients are connected to as the master. */
export interface MasterInstance extends Instance {
  /** When it first replied. */
  readonly since: number;
  /** Recent run IDs at the master's address: those we connected to, and those the sentinels reported then. */
  readonly knownRunIds: readonly string[];
}

/** Everything that decisions are made from: a value, replaced and never changed. */
export interface Topology {
  readonly settings: Settings;
  readonly startedAt: number;
  readonly sentinels: SentinelViews;
  /** When a sentinel named a master for the first time. */
  readonly firstNamedAt: number | undefined;
  /** The master that followers are on. */
  readonly master: NodeAddress | undefined;
  /** Whether the master said `master` when last asked, and no client has suspected it since. */
  readonly verified: boolean;
  /** The config epoch under which the master was accepted. */
  readonly configEpoch: number;
  /** The last answers of the nodes on the watch list, and since when each has said so. */
  readonly roles: ReadonlyMap<string, RoleReport>;
  /** Other addresses of nodes, and the address that each node is known by. */
  readonly aliases: ReadonlyMap<string, NodeAddress>;
  readonly masterInstance: MasterInstance | undefined;
  /** A failover whose leader has not selected a candidate yet. `at` is when the leader published `+try-failover`. */
  readonly failoverStart: { readonly leader: string; readonly at: number } | undefined;
  readonly failover: Failover | undefined;
  readonly provisional: Provisional | undefined;
  readonly hold: (HoldCause & { readonly heldSince: number }) | undefined;
  /** Every cause that stands, also one whose hold ran into its deadline. */
  readonly holdCauses: readonly HoldCause[];
  /** The last abort. It outdates the leader's answers to earlier questions. */
  readonly abort: { readonly leader: string; readonly at: number } | undefined;
  /** How the last failover without a move ended. A release gives this as its reason. */
  readonly cancelReason: 'aborted' | 'confirmed';
  readonly masterChange: MasterChange | undefined;
  /** The new master refuses writes for lack of replicas, and a replica is about to connect. */
  readonly lacksReplicas: boolean;
  readonly promotableReplicas: number;
  readonly formerMasters: readonly FormerMaster[];
  /** A node whose promotion was undone. It is a candidate again only if a leader chooses it again. */
  readonly abandoned: NodeAddress | undefined;
  readonly minority: boolean;
  readonly phases: FailoverPhases;
  /** The nodes that clients with `role: 'replica'` read from. */
  readonly readers: readonly NodeAddress[];
  /** The nodes that their readers should leave. */
  readonly unfit: readonly NodeAddress[];
  /** What the servers refuse to tell. */
  readonly restrictions: readonly Restriction[];
}

export function emptyTopology(settings: Settings, now: number): Topology {
  return {
    settings,
    startedAt: now,
    sentinels: new Map(),
    firstNamedAt: undefined,
    master: undefined,
    verified: false,
    configEpoch: 0,
    roles: new Map(),
    aliases: new Map(),
    masterInstance: undefined,
    failoverStart: undefined,
    failover: undefined,
    provisional: undefined,
    hold: undefined,
    holdCauses: [],
    abort: undefined,
    cancelReason: 'confirmed',
    masterChange: undefined,
    lacksReplicas: false,
    promotableReplicas: 0,
    formerMasters: [],
    abandoned: undefined,
    minority: false,
    phases: {},
    readers: [],
    unfit: [],
    restrictions: [],
  };
}
