import type { Servers } from '@switchmaster/core';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import type { DownAfterOverride, Plan, PriorityOverride } from './plan.ts';

/** How long each part may take, in milliseconds. */
export interface Limits {
  /** From the pause of writes to the promotion. */
  readonly maxPauseMs: number;
  /** Until every sentinel has seen a new priority: each asks for `INFO` every ten seconds. */
  readonly preferMs: number;
  readonly momentMs: number;
  readonly announcementMs: number;
  readonly verifyMs: number;
}

export const defaultLimits: Omit<Limits, 'maxPauseMs'> = {
  preferMs: 15_000,
  momentMs: 12_000,
  announcementMs: 6000,
  verifyMs: 10_000,
};

/** Facts that the actions record. Times are from `performance.now()`. */
export interface Progress {
  pausedAt?: number;
  /** When the present pause was requested. */
  renewedAt?: number;
  /** The end of the replication stream while writes wait. */
  offset?: bigint;
  /** Sentinels that were asked for the failover. */
  readonly leaders: ReconnectingConnection[];
  promotedAt?: number;
  demotedAt?: number;
  resumedAt?: number;
}

/** The servers that the actions work on. */
export class SwitchoverContext implements Disposable {
  readonly plan: Plan;
  readonly limits: Limits;
  readonly master: ReconnectingConnection;
  readonly candidate: ReconnectingConnection;
  readonly sentinels: readonly ReconnectingConnection[];
  readonly priorityOverrides: readonly {
    readonly preference: PriorityOverride;
    readonly connection: ReconnectingConnection;
  }[];
  readonly downAfterOverride:
    | { readonly patience: DownAfterOverride; readonly connection: ReconnectingConnection }
    | undefined;
  readonly progress: Progress = { leaders: [] };

  constructor(servers: Servers, plan: Plan, limits: Limits) {
    this.plan = plan;
    this.limits = limits;
    this.master = new ReconnectingConnection(servers, 'node', plan.master);
    this.candidate = new ReconnectingConnection(servers, 'node', plan.candidate);
    this.sentinels = plan.sentinels.map(
      (address) => new ReconnectingConnection(servers, 'sentinel', address),
    );
    this.priorityOverrides = plan.preferences.map((preference) => ({
      preference,
      connection: new ReconnectingConnection(servers, 'node', preference.address),
    }));
    const { patience } = plan;
    this.downAfterOverride = patience && {
      patience,
      connection: new ReconnectingConnection(servers, 'sentinel', patience.sentinel),
    };
  }

  get leader(): ReconnectingConnection {
    const [leader] = this.sentinels;
    if (!leader) throw new Error('no sentinel answers');
    return leader;
  }

  /** The deadline of the promotion. After it, writes go on at the old master. */
  get pauseDeadline(): number {
    return (this.progress.pausedAt ?? performance.now()) + this.limits.maxPauseMs;
  }

  [Symbol.dispose](): void {
    const priorityOverrides = this.priorityOverrides.map(({ connection }) => connection);
    for (const connection of [this.master, this.candidate, ...this.sentinels, ...priorityOverrides])
      connection.close();
    this.downAfterOverride?.connection.close();
  }
}
