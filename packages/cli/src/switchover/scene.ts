import type { Servers } from '@switchmaster/core';
import { Line } from '../line.ts';
import type { Patience, Plan, Preference } from './plan.ts';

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
export interface Facts {
  pausedAt?: number;
  /** When the present pause was requested. */
  renewedAt?: number;
  /** The end of the replication stream while writes wait. */
  offset?: bigint;
  /** Sentinels that were asked for the failover. */
  readonly leaders: Line[];
  promotedAt?: number;
  demotedAt?: number;
  resumedAt?: number;
}

/** The servers that the actions work on. */
export class Scene implements Disposable {
  readonly plan: Plan;
  readonly limits: Limits;
  readonly master: Line;
  readonly candidate: Line;
  readonly sentinels: readonly Line[];
  readonly preferred: readonly { readonly preference: Preference; readonly line: Line }[];
  readonly patient: { readonly patience: Patience; readonly line: Line } | undefined;
  readonly facts: Facts = { leaders: [] };

  constructor(servers: Servers, plan: Plan, limits: Limits) {
    this.plan = plan;
    this.limits = limits;
    this.master = new Line(servers, 'node', plan.master);
    this.candidate = new Line(servers, 'node', plan.candidate);
    this.sentinels = plan.sentinels.map((address) => new Line(servers, 'sentinel', address));
    this.preferred = plan.preferences.map((preference) => ({
      preference,
      line: new Line(servers, 'node', preference.address),
    }));
    const { patience } = plan;
    this.patient = patience && { patience, line: new Line(servers, 'sentinel', patience.sentinel) };
  }

  get leader(): Line {
    const [leader] = this.sentinels;
    if (!leader) throw new Error('no sentinel answers');
    return leader;
  }

  /** The deadline of the promotion. After it, writes go on at the old master. */
  get pauseDeadline(): number {
    return (this.facts.pausedAt ?? performance.now()) + this.limits.maxPauseMs;
  }

  [Symbol.dispose](): void {
    const preferred = this.preferred.map(({ line }) => line);
    for (const line of [this.master, this.candidate, ...this.sentinels, ...preferred]) line.close();
    this.patient?.line.close();
  }
}
