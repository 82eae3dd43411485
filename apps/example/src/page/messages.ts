/**
 * The messages between the application and its page. Every `at` is a Unix time in milliseconds on the
 * server's clock. Addresses are `host:port`.
 */

/**
 * An event of `GET /api/events`. Every connection starts with a snapshot, which replaces all earlier state.
 */
export type PageMessage =
  | Snapshot
  | TopologyMessage
  | SamplesMessage
  | LaneMessage
  | PhaseMessage
  | SentinelEventMessage
  | FaultReport
  | VerdictMessage;

/** The first message: the whole state. */
export interface Snapshot {
  readonly type: 'snapshot';
  readonly at: number;
  /** In display order: the switchmaster lanes, then the baselines. */
  readonly lanes: readonly LaneState[];
  /** The faults and repairs, in the order of the buttons. */
  readonly faults: readonly FaultInfo[];
  readonly topology: Topology;
  readonly verdict: Verdict;
  /** The samples of the last minute, oldest first. */
  readonly samples: readonly SamplesMessage[];
  /** The last 100 phases, sentinel events and fault reports, oldest first. */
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
  | 'bullmq'
  | 'custom-client'
  | 'ioredis-sentinel'
  | 'node-redis-sentinel';

/** A lane is one client under constant load. */
export interface LaneState {
  readonly name: LaneName;
  /** For example `@switchmaster/ioredis`. */
  readonly title: string;
  /** One sentence that describes the client. */
  readonly description: string;
  /** `false` for a baseline, which uses a library's built-in Sentinel support. */
  readonly ours: boolean;
  /** For a baseline: the switchmaster lane that uses the same library. */
  readonly baselineFor?: LaneName;
  /** `writes`: each operation stores something new. `cache`: each reads or updates a cached endpoint. */
  readonly kind: 'writes' | 'cache';
  readonly enabled: boolean;
  /** Operations started per second. */
  readonly ratePerSecond: number;
  /** The lane pauses while this many operations are pending. */
  readonly maxPending: number;
  /** Since the application started. */
  readonly totals: Totals;
  /** Since the last fault (not repair) began, or since startup if there was none. Then there is no downtime. */
  readonly sinceFault: Totals;
}

/** The outcomes of a lane's operations. */
export interface Totals {
  /** Writes that Redis acknowledged. For the cache lane: successful HTTP requests. */
  readonly acknowledged: number;
  /** Rejected with an error. They may or may not have been executed. */
  readonly failed: number;
  /** Currently pending for more than five seconds. */
  readonly hung: number;
  /**
   * Acknowledged writes that were missing on the master after the cluster had settled. For the cache lane:
   * reads that returned an outdated version after an acknowledged update.
   */
  readonly lost: number;
  /** Acknowledged but not yet verified. Always 0 for the cache lane, where each read is its own check. */
  readonly unverified: number;
  /**
   * Write downtime: the longest time without an acknowledged write, including the current gap. Writes that
   * verification finds to be lost do not end a gap.
   */
  readonly longestGapMs: number;
  /** The error of the latest failure, if there was one. */
  readonly lastFailure?: string;
  /** Cache lane only. */
  readonly cache?: CacheTotals;
}

export interface CacheTotals {
  readonly hits: number;
  readonly misses: number;
}

/** The statistics of all enabled lanes for one interval of about 250 ms. */
export interface SamplesMessage {
  readonly type: 'samples';
  /** The end of the interval. */
  readonly at: number;
  readonly intervalMs: number;
  /** The interval was far too long, because the application's event loop was blocked or had no CPU time. */
  readonly stalled: boolean;
  /** Lanes that are not enabled have no sample. */
  readonly lanes: readonly LaneSample[];
}

/** The statistics of one lane for one interval. */
export interface LaneSample {
  readonly lane: LaneName;
  /** In this interval. */
  readonly acknowledged: number;
  readonly failed: number;
  /** For each write that was found to be lost in this interval, the time at which it had been acknowledged. */
  readonly lostAt: readonly number[];
  /** Pending at the end of the interval. */
  readonly pending: number;
  /** Latency of the operations acknowledged in the interval, or `null` if there were none. */
  readonly latency: Latency | null;
  /** Whether the resolver is holding commands. Always `false` for a baseline. */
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

/** A lane was enabled or disabled, or its rate changed. */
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
  /** The master name in the Sentinel configuration. */
  readonly name: string;
  /**
   * The resolver's phase. `provisional` means that clients have moved, but the sentinels have not announced
   * it yet.
   */
  readonly phase: 'discovering' | 'following' | 'holding' | 'provisional' | 'closed';
  /** The node that the resolver's clients are connected to. */
  readonly master: string | null;
  /** The replica that the current failover is about to promote. */
  readonly candidate: string | null;
  readonly configEpoch: number;
  /** The resolver cannot reach a majority of the sentinels. */
  readonly minority: boolean;
  /** No failover is in progress, the sentinels agree, and all reachable nodes replicate from the master. */
  readonly settled: boolean;
  /** For each fault that is not possible right now, the reason. */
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
  /** Partitioned from all other servers and from the clients. */
  readonly isolated: boolean;
  /**
   * The node's `ROLE` reply, or `null` if it does not reply. The query bypasses any simulated partition. For
   * a few seconds two nodes can report `master`; writes to the node that is not `topology.master` will be
   * lost.
   */
  readonly role: 'master' | 'replica' | null;
  /** For a replica: its master, and whether the replication link is up. */
  readonly replicates: string | null;
  readonly linkUp: boolean;
}

export interface SentinelView {
  readonly address: string;
  readonly state: ProcessState;
  readonly isolated: boolean;
  /** The state of the resolver's connection to this sentinel. */
  readonly link: 'connecting' | 'connected' | 'lost';
  /** The master and config epoch that this sentinel reports, or `null` if it has not replied. */
  readonly master: string | null;
  readonly configEpoch: number | null;
}

// Failovers

/**
 * The phases of a failover, in their usual order:
 *
 * - `down`: a sentinel marked the master as down. Skipped in a planned failover.
 * - `elected`: the leader selected the replica to promote.
 * - `hold`: the resolver started to hold commands.
 * - `promoted`: the selected replica reported the master role.
 * - `announced`: a sentinel published `+switch-master`.
 * - `moved`: the resolver moved the clients to the new master.
 * - `demoted`: the old master became a replica.
 * - `released`: the failover was aborted, and commands resumed on the old master.
 */
export type Phase = 'down' | 'elected' | 'hold' | 'promoted' | 'announced' | 'moved' | 'demoted' | 'released';

/** Some phases are known only after later ones, so `at` gives their order. */
export interface PhaseMessage {
  readonly type: 'phase';
  readonly at: number;
  /** The number of the failover that the phase belongs to. */
  readonly failover: number;
  readonly phase: Phase;
  /** The candidate or new master; for `down`, `demoted` and `released` the old one. */
  readonly node: string;
}

/** A raw sentinel event. The subscription bypasses any simulated partition. */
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

export interface FaultInfo {
  readonly name: FaultName;
  /** The button label, for example `Planned failover`. */
  readonly title: string;
  /** What the button does, shown below its label. */
  readonly description: string;
  /** `true` if it undoes a fault. */
  readonly repair: boolean;
}

/** The progress of a fault or repair. `begun` is followed by `done` or `failed` with the same `id`. */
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

// Verdicts

/** Sent at each change. */
export interface VerdictMessage {
  readonly type: 'verdict';
  readonly verdict: Verdict;
}

/**
 * The result of the last fault.
 *
 * - `idle`: no fault has been injected yet.
 * - `failing-over`: the cluster has not settled yet. The clients may already have moved.
 * - `checking`: the cluster has settled, and the acknowledged writes are being verified.
 * - `final`: those writes are verified. Only a later loss changes the result.
 * - `refused`: the fault could not be injected.
 */
export type Verdict =
  | { state: 'idle' }
  | { state: 'failing-over'; fault: Fault }
  | { state: 'checking'; fault: Fault; ackedWhenSettled: Partial<Record<LaneName, number>> }
  | { state: 'final'; fault: Fault; master: string; lanes: readonly LaneState[] }
  | { state: 'refused'; fault: Fault };

/** What has happened from the start of a fault until its result. */
export interface Fault {
  /** The latest report. */
  readonly report: FaultReport;
  readonly begunAt: number;
  readonly title: string;
  /** The master when the fault began. */
  readonly oldMaster: string | null;
  readonly targetsMaster: boolean;
  /** The number of the latest failover before the result. A later one was not caused by this fault. */
  readonly failover?: number;
  /** Time from the fault until the resolver moved the clients. */
  readonly movedMs?: number;
  /** Whether the target was repaired, in which case there may be no failover. */
  readonly repaired: boolean;
  /** Whether the application has stalled, which distorts the result. */
  readonly stalled: boolean;
}

// Requests

/** The body of `POST /api/lanes/:lane`: the changes. */
export interface LaneRequest {
  readonly enabled?: boolean;
  /** An integer from 1 to 1000. */
  readonly ratePerSecond?: number;
}

/** The body of an error response. */
export interface ApiError {
  readonly statusCode: number;
  readonly message: string;
  readonly error: string;
}
