/**
 * The messages between the application and its page. Every `at` is a Unix time in milliseconds on the
 * server's clock. Addresses are `host:port`.
 */

/**
 * An event of `GET /api/events`. Every connection starts with a snapshot, which replaces all earlier state.
 */
export type PageMessage =
  | Snapshot
  | AccountMessage
  | TopologyMessage
  | PhaseMessage
  | SentinelEventMessage
  | FaultReport;

/** The first message: the whole state. */
export interface Snapshot extends Account {
  readonly type: 'snapshot';
  /** The faults and repairs, in the order of the buttons. */
  readonly faults: readonly FaultInfo[];
  readonly topology: Topology;
  /** The last 100 phases, sentinel events and fault reports, oldest first. */
  readonly phases: readonly PhaseMessage[];
  readonly sentinelEvents: readonly SentinelEventMessage[];
  readonly faultReports: readonly FaultReport[];
}

// The account

/** All numbers of the result card, the table and the chart. */
export interface Account {
  readonly at: number;
  /** In display order: the switchmaster lanes, then the baselines. */
  readonly lanes: readonly LaneState[];
  readonly verdict: Verdict;
  /** Oldest first. */
  readonly samples: readonly Sample[];
}

/** Sent after each interval, and at each change of the verdict or of a lane's settings. */
export interface AccountMessage extends Account {
  readonly type: 'account';
  /** Only the samples that are new, or that replace one with the same `at`. */
  readonly samples: readonly Sample[];
}

/** The account keeps this many samples, which cover five minutes. */
export const maxSamples = 1200;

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
  /** When the lane began to start operations, or `null` while it is off or connecting. */
  readonly runningSince: number | null;
  /** Why the lane has switched itself off instead of connecting, or `null` if it has not. */
  readonly startFailure: string | null;
  /** Operations started per second. */
  readonly ratePerSecond: number;
  /** The lane pauses while this many operations are pending. */
  readonly maxPending: number;
  /** Since the application started. */
  readonly totals: Totals;
  /** Since the last incident began, or since startup if there was none. Then there is no downtime. */
  readonly sinceFault: Totals;
  /** When the oldest write that is not verified yet was completed, or `null` if there is none. */
  readonly unverifiedSince: number | null;
  /** When the newest write that has passed verification was acknowledged, or `null` if there is none. */
  readonly lastVerifiedAt: number | null;
}

/** The outcomes of a lane's operations. */
export interface Totals {
  /** Writes that Redis acknowledged. For the cache lane: successful operations. */
  readonly acknowledged: number;
  /** Rejected with an error. They may or may not have been executed. */
  readonly failed: number;
  /** Currently pending for more than five seconds. The total includes those that were when the lane stopped. */
  readonly hung: number;
  /**
   * Acknowledged writes that were missing on the master after the cluster had settled. For the cache lane:
   * outdated reads, and `set()`s that were missing after a planned failover.
   */
  readonly lost: number;
  /** When the first and the last of the lost writes were acknowledged. */
  readonly lostAt?: { readonly first: number; readonly last: number };
  /** Acknowledged but not yet verified. */
  readonly unverified: number;
  /**
   * Write downtime: the longest time from the start of a write until any write was acknowledged, including the
   * current gap. Writes that verification finds to be lost do not end a gap.
   */
  readonly longestGapMs: number;
  /** The error of the latest failure, if there was one. */
  readonly lastFailure?: string;
  /** Cache lane only. */
  readonly cache?: CacheTotals;
}

/** A fault can still lose a write that was acknowledged up to this long before the fault. */
export const replicationMs = 1000;

export interface CacheTotals {
  readonly hits: number;
  readonly misses: number;
}

/** The statistics of all lanes for one interval of about 250 ms. */
export interface Sample {
  /** The end of the interval. */
  readonly at: number;
  readonly intervalMs: number;
  /** The interval was far too long, because the application's event loop was blocked or had no CPU time. */
  readonly stalled: boolean;
  readonly lanes: readonly LaneSample[];
}

/** The statistics of one lane for one interval. */
export interface LaneSample {
  readonly lane: LaneName;
  /** At the end of the interval. */
  readonly enabled: boolean;
  /** The configured rate at the end of the interval. */
  readonly ratePerSecond: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** How many of the acknowledged writes were later found to be lost. */
  readonly lost: number;
  /** The 99th percentile of the latencies of the acknowledged operations, or `null` if there were none. */
  readonly p99Ms: number | null;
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

/**
 * The state of the last incident.
 *
 * - `idle`: there has been no fault and no failover yet.
 * - `failing-over`: the cluster has not settled yet. The clients may already have moved.
 * - `checking`: the cluster has settled, and the writes up to then are being verified.
 * - `final`: those writes are verified. A lane that is still down keeps counting.
 * - `refused`: the only fault could not be injected.
 */
export type Verdict =
  | { state: 'idle' }
  | { state: 'failing-over'; incident: Incident; clients: ClientsState }
  | { state: 'checking'; incident: Incident; clients: ClientsState; settledAt: number }
  | { state: 'final'; incident: Incident; master: string; settledAt: number }
  | { state: 'refused'; incident: Incident };

/**
 * What the switchmaster lanes are doing before the result.
 *
 * - `waiting`: they wait for a new master.
 * - `no-majority`: the master is down, and too few sentinels are running to replace it.
 * - `moved`: they write to a new master.
 * - `resumed`: the master was repaired before a failover.
 * - `returned`: a repair has brought back a former master.
 * - `writing`: no fault has affected the current master.
 */
export type ClientsState = 'waiting' | 'no-majority' | 'moved' | 'resumed' | 'returned' | 'writing';

/** A fault, and everything that has happened until its result, including further faults. */
export interface Incident {
  /** The faults and repairs, in the order of their first use. */
  readonly faults: readonly Cause[];
  /** The faults of earlier incidents that had not been repaired when this one began. */
  readonly earlierFaults: readonly Cause[];
  /** The one that has begun, and not yet taken effect. */
  readonly running?: FaultName | undefined;
  /** The latest one that could not be injected. */
  readonly refusal?: { readonly title: string; readonly reason: string };
  readonly begunAt: number;
  /** The master when the incident began. */
  readonly oldMaster: string | null;
  /** When the latest fault of a master began. */
  readonly masterFaultAt?: number;
  /** Time from that fault until the resolver first moved the clients. */
  readonly movedMs?: number | undefined;
  /** Each time at which a master was killed, frozen or isolated. */
  readonly crashTimes?: readonly number[];
  /** The repairs of nodes since the latest fault of a master, oldest first. */
  readonly revivals?: readonly Pick<FaultReport, 'at' | 'targets'>[];
  /** How often the resolver has moved the clients. */
  readonly moves: number;
  /** The number of the latest failover before the result. A later one is not part of the incident. */
  readonly failover?: number;
  /** Whether the application has stalled, which distorts the result. */
  readonly stalled: boolean;
  /** The lanes that have run throughout, or at least until a result. */
  readonly lanes: readonly Participant[];
}

/** A fault or repair, or a failover that the sentinels started although no fault was injected. */
export interface Cause {
  readonly name: FaultName | 'unexpected-failover';
  readonly title: string;
  readonly count: number;
}

/** A lane in an incident. */
export interface Participant {
  readonly name: LaneName;
  /** Each `ratePerSecond` that it has had. */
  readonly rates: readonly number[];
  /**
   * - `counting`: its numbers can still change.
   * - `recovered`: there is a result, and the lane writes to the master.
   * - `stopped`: it was switched off after a result, and has missed the rest of the incident.
   */
  readonly state: 'counting' | 'recovered' | 'stopped';
  /** Its numbers in the result. Without a result, they are its `sinceFault`. */
  readonly totals?: Totals;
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
