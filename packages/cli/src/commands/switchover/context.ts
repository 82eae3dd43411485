import type { NodeAddress } from '@switchmaster/core';
import type { Servers } from '@switchmaster/core/internal/cli';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { DownAfterOverride, Plan, PriorityOverride } from './plan.ts';

/** The timeouts of the steps, in milliseconds. */
export interface Limits {
  /** From pausing writes to the promotion. */
  readonly maxPauseMs: number;
  /** How long to wait until every sentinel has seen the new priorities. Sentinels poll `INFO` every ten seconds. */
  readonly prioritiesMs: number;
  /** How long to wait for the point in the leader's polling cycle that keeps the write pause shortest. */
  readonly timingMs: number;
  readonly announcementMs: number;
  /** How long a rollback waits for the other sentinels once the first has answered. Writes stay paused meanwhile. */
  readonly promotionCheckMs: number;
  readonly verifyMs: number;
}

export const defaultLimits: Omit<Limits, 'maxPauseMs'> = {
  prioritiesMs: 15_000,
  timingMs: 12_000,
  announcementMs: 6000,
  promotionCheckMs: 300,
  verifyMs: 10_000,
};

/** What the steps record for later steps and the report. Times are from `performance.now()`. */
export interface Progress {
  pausedAt?: number;
  /** When `CLIENT PAUSE` was last sent. */
  renewedAt?: number;
  /** The earliest time at which the write pause that the master has confirmed can expire. */
  pausedUntil?: number;
  /** The master's final replication offset, which the candidate must reach. Deleted if the pause may have been interrupted. */
  offset?: bigint;
  /** The candidate's run ID when it reached that offset. */
  runId?: string | undefined;
  /** The old master's run ID before its write pause. */
  masterRunId?: string | undefined;
  /** Set if the old master was not demoted, because only it may have the data. */
  isDemotionSkipped?: boolean;
  /** Set if neither a sentinel nor the candidate replied before the write pause expired. */
  isCutOff?: boolean;
  /** The sentinels that were sent `SENTINEL FAILOVER`. */
  readonly leaders: ReconnectingConnection[];
  /** A node that Sentinel has promoted instead of the candidate, or in a failover that someone else started. */
  unplannedMaster?: NodeAddress;
  promotedAt?: number;
  /** When the old master confirmed that it is a replica. */
  demotedAt?: number;
  /** The old master's offset at its demotion. Unknown if it was already a replica, or the reply was lost. */
  offsetAtDemotion?: bigint;
  /** The old master's run ID after its demotion. */
  demotedRunId?: string | undefined;
  /** Why acknowledged writes may be lost. */
  possibleLoss?: string;
  resumedAt?: number;
  /**
   * The `down-after-milliseconds` that was overridden. `switchmaster pause` may have changed it since the plan was
   * made.
   */
  replacedDownAfterMs?: number;
  /** The master's `repl-ping-replica-period`, once it has been raised. */
  replacedPingPeriod?: number;
}

interface Connected {
  readonly connection: ReconnectingConnection;
}

/** The connections and state that all steps of one switchover share. */
export class SwitchoverContext implements Disposable {
  readonly servers: Servers;
  readonly plan: Plan;
  readonly limits: Limits;
  readonly master: ReconnectingConnection;
  readonly sentinels: readonly ReconnectingConnection[];
  readonly priorityOverrides: readonly (PriorityOverride & Connected)[];
  readonly downAfterOverride: (DownAfterOverride & Connected) | undefined;
  readonly progress: Progress = { leaders: [] };
  #candidate: ReconnectingConnection;

  constructor(servers: Servers, plan: Plan, limits: Limits) {
    this.servers = servers;
    this.plan = plan;
    this.limits = limits;
    this.master = new ReconnectingConnection(servers, 'node', plan.master);
    this.#candidate = new ReconnectingConnection(servers, 'node', plan.candidate);
    this.sentinels = plan.sentinels.map(
      (address) => new ReconnectingConnection(servers, 'sentinel', address),
    );
    this.priorityOverrides = plan.preferences.map((override) => ({
      ...override,
      connection: new ReconnectingConnection(servers, 'node', override.address),
    }));
    const override = plan.downAfterOverride;
    this.downAfterOverride = override && {
      ...override,
      connection: new ReconnectingConnection(servers, 'sentinel', override.sentinel),
    };
  }

  get candidate(): ReconnectingConnection {
    return this.#candidate;
  }

  get leader(): ReconnectingConnection {
    const [leader] = this.sentinels;
    if (!leader) throw new Error('no sentinel is reachable');
    return leader;
  }

  /** If there is no promotion by this time, writes resume on the old master. */
  get pauseDeadline(): number {
    return (this.progress.pausedAt ?? performance.now()) + this.limits.maxPauseMs;
  }

  /** Makes the remaining steps use the node that Sentinel has promoted. */
  replaceCandidate(address: NodeAddress): void {
    this.#candidate.close();
    this.#candidate = new ReconnectingConnection(this.servers, 'node', address);
    this.progress.unplannedMaster = address;
    this.progress.runId = undefined;
    delete this.progress.offset;
  }

  [Symbol.dispose](): void {
    const priorityOverrides = this.priorityOverrides.map(({ connection }) => connection);
    for (const connection of [this.master, this.candidate, ...this.sentinels, ...priorityOverrides])
      connection.close();
    this.downAfterOverride?.connection.close();
  }
}
