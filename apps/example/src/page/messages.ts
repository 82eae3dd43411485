/**
 * The messages between the application and its page. Every `at` is in milliseconds since 1970, by the clock of the
 * server. Addresses are `host:port`.
 */

/**
 * One event of `GET /api/events`. The first is always a snapshot, also after a reconnect: forget everything before
 * it.
 */
export type PageMessage =
  | Snapshot
  | TopologyMessage
  | SamplesMessage
  | LaneMessage
  | PhaseMessage
  | SentinelEventMessage
  | FaultReport;

/** The first message: the whole state. */
export interface Snapshot {
  readonly type: 'snapshot';
  readonly at: number;
  /** In the order of display: ours, then the contrasts. */
  readonly lanes: readonly LaneState[];
  /** The faults and repairs, in the order of the buttons. */
  readonly faults: readonly FaultOffer[];
  readonly topology: Topology;
  /** The samples of the last minute, oldest first. */
  readonly samples: readonly SamplesMessage[];
  /** The latest hundred or so of each, oldest first. */
  readonly phases: readonly PhaseMessage[];
  readonly sentinelEvents: readonly SentinelEventMessage[];
  readonly faultReports: readonly FaultReport[];
}

// Lanes

/** A lane's name in paths and messages. */
export type LaneName =
  | 'ioredis'
  | 'node-redis'
  | 'valkey-glide'
  | 'nestjs'
  | 'cache-manager'
  | 'ioredis-sentinel'
  | 'node-redis-sentinel';

/** One client under load. */
export interface LaneState {
  readonly name: LaneName;
  /** For headings: `@switchmaster/ioredis`. */
  readonly title: string;
  /** One sentence that describes the client. */
  readonly description: string;
  /** `false`: a client's own Sentinel support, for contrast. */
  readonly ours: boolean;
  /** `writes`: each operation sets a key of its own. `cache`: it reads or updates a cached endpoint. */
  readonly kind: 'writes' | 'cache';
  readonly enabled: boolean;
  /** How many operations begin in a second, as long as fewer than `maxPending` are unanswered. */
  readonly ratePerSecond: number;
  /** No operation begins while this many are unanswered. */
  readonly maxPending: number;
  /** Since the application started. */
  readonly totals: Totals;
  /** Since the latest fault began. Repairs do not count. Before any fault: since the application started. */
  readonly sinceFault: Totals;
}

/** The outcomes of a lane's operations. */
export interface Totals {
  /** Writes that Redis acknowledged. Of a cache: requests that were answered. */
  readonly acknowledged: number;
  /** Rejected with an error. Whether they were run is unknown. */
  readonly failed: number;
  /** Without an answer for more than five seconds, at this moment. */
  readonly hung: number;
  /**
   * Acknowledged writes that the master lacked when the cluster had settled. Of a cache: acknowledged updates after
   * which a read still returned the old version.
   */
  readonly lost: number;
  /** Acknowledged and not looked up yet. Of a cache always 0, since every read checks. */
  readonly unverified: number;
  /** The longest time without an acknowledgement, in milliseconds, the present one included. */
  readonly longestGapMs: number;
  /** The error of the latest failure, if there was one. */
  readonly lastFailure?: string;
  /** Of a cache only. */
  readonly cache?: CacheTotals;
}

/** How a cache answered. */
export interface CacheTotals {
  readonly hits: number;
  readonly misses: number;
}

/** The figures of all enabled lanes in the last interval, which is about 250 ms. */
export interface SamplesMessage {
  readonly type: 'samples';
  /** The end of the interval. */
  readonly at: number;
  readonly intervalMs: number;
  /** Lanes that are not enabled have no sample. */
  readonly lanes: readonly LaneSample[];
}

/** The figures of one lane in an interval. */
export interface LaneSample {
  readonly lane: LaneName;
  /** In this interval. */
  readonly acknowledged: number;
  readonly failed: number;
  /** Without an answer at the end of the interval. */
  readonly pending: number;
  /**
   * From the call to the acknowledgement, for the operations that were acknowledged in the interval. `null`: there
   * were none.
   */
  readonly latency: Latency | null;
  /** The resolver holds its traffic. Never true of a contrast. */
  readonly held: boolean;
  readonly totals: Totals;
  readonly sinceFault: Totals;
}

/** In milliseconds. */
export interface Latency {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** A lane was switched on or off, or has another rate. */
export interface LaneMessage {
  readonly type: 'lane';
  readonly at: number;
  readonly lane: LaneState;
}

// Topology

/** Sent at each change. */
export interface TopologyMessage {
  readonly type: 'topology';
  readonly topology: Topology;
}

/** The resolver's topology, and the states of the processes. */
export interface Topology {
  readonly at: number;
  /** The master's name, as the sentinels call it. */
  readonly name: string;
  /** The resolver's phase: `holding` traffic, or moved and `provisional` until the sentinels agree. */
  readonly phase: 'discovering' | 'following' | 'holding' | 'provisional' | 'closed';
  /** The node that the resolver's clients are on. */
  readonly master: string | null;
  /** The replica that a failover under way is about to promote. */
  readonly candidate: string | null;
  readonly configEpoch: number;
  /** The resolver has lost sight of a majority of the sentinels. */
  readonly minority: boolean;
  /** No failover is under way, the sentinels agree, and every node in reach replicates the master. */
  readonly settled: boolean;
  /** Why a fault is not possible now. */
  readonly obstacles: Readonly<Partial<Record<FaultName, string>>>;
  /** The members and their order never change. */
  readonly nodes: readonly NodeView[];
  /** The members and their order never change. */
  readonly sentinels: readonly SentinelView[];
}

/** A `dead` process was killed, and a `frozen` process was stopped by SIGSTOP. */
export type ProcessState = 'running' | 'frozen' | 'dead';

export interface NodeView {
  readonly address: string;
  readonly state: ProcessState;
  /** Cut off from all other servers and from the clients. */
  readonly isolated: boolean;
  /**
   * Its answer to `ROLE`, asked past any partition. For some seconds there may be two masters: the one that is not
   * `topology.master` loses its writes. `null`: it does not answer.
   */
  readonly role: 'master' | 'replica' | null;
  /** Of a replica: the master it replicates, and whether that link is up. */
  readonly replicates: string | null;
  readonly linkUp: boolean;
}

export interface SentinelView {
  readonly address: string;
  readonly state: ProcessState;
  readonly isolated: boolean;
  /** The resolver's own connection to it. */
  readonly link: 'connecting' | 'connected' | 'lost';
  /** The master that it names, and its config epoch. `null`: it has not answered. */
  readonly master: string | null;
  readonly configEpoch: number | null;
}

// What happens

/**
 * A moment of a failover, in the usual order:
 *
 * - `down`: a sentinel misses the master, or the resolver does. Not in a planned failover.
 * - `elected`: the leading sentinel has chosen the replica to promote.
 * - `hold`: the resolver holds traffic.
 * - `promoted`: that replica says `master`.
 * - `moved`: the clients were told to move.
 * - `announced`: a sentinel published `+switch-master`.
 * - `demoted`: the old master replicates the new one.
 * - `released`: traffic goes on where it was: the failover was called off.
 */
export type Phase = 'down' | 'elected' | 'hold' | 'promoted' | 'moved' | 'announced' | 'demoted' | 'released';

export interface PhaseMessage {
  readonly type: 'phase';
  readonly at: number;
  /** The number of the failover that the phase belongs to. */
  readonly failover: number;
  readonly phase: Phase;
  /** The candidate or new master; for `down`, `demoted` and `released` the old one. */
  readonly node: string;
}

/** An event of a sentinel, received past any partition. */
export interface SentinelEventMessage {
  readonly type: 'sentinel-event';
  readonly at: number;
  /** The sentinel's address. */
  readonly sentinel: string;
  /** `+sdown`, `+switch-master`, … */
  readonly channel: string;
  /** As published: `master mymaster 127.0.0.1 20001`. */
  readonly message: string;
}

// Faults

export type FaultName =
  | 'failover'
  | 'kill'
  | 'freeze'
  | 'isolate'
  | 'stop-sentinel'
  | 'thaw'
  | 'restart'
  | 'heal'
  | 'start-sentinel';

export interface FaultOffer {
  readonly name: FaultName;
  /** For a button: `Planned failover`. */
  readonly title: string;
  /** One sentence: what will happen. */
  readonly description: string;
  /** `true`: it mends the damage of a fault. */
  readonly repair: boolean;
}

/** The course of a fault or repair. `begun` is followed by `done` or `failed` with the same id. */
export interface FaultReport {
  readonly type: 'fault';
  readonly id: number;
  readonly at: number;
  readonly fault: FaultName;
  /** The affected nodes or sentinels. The target of a `failover` is the old master. */
  readonly targets: readonly string[];
  /** `done`: the fault has taken effect. A `failover` is done when there is another master. */
  readonly state: 'begun' | 'done' | 'failed';
  /** Why the fault has failed, in one sentence. */
  readonly reason?: string;
}

// Requests

/** The body of `POST /api/lanes/:lane`: the changes. */
export interface LaneRequest {
  readonly enabled?: boolean;
  /** A whole number from 1 to 1000. */
  readonly ratePerSecond?: number;
}

/** The body of an answer that reports an error. */
export interface ApiError {
  readonly statusCode: number;
  /** One sentence, for people. */
  readonly message: string;
  readonly error: string;
}
