import type { TopologySnapshot } from '@switchmaster/core';
import { type Failover, followFailover } from './failover.ts';
import type { Happening } from './happening.ts';

export type HeadlineNews = Extract<Happening, { type: 'headline' }>;

/** What is shown of one master. */
export interface WatchState {
  readonly topology: TopologySnapshot;
  /** `undefined` before the first answer. */
  readonly headline?: HeadlineNews | undefined;
  /** The last failover, finished or not. */
  readonly failover: Failover | undefined;
  /** The recent happenings, the latest last. */
  readonly recent: readonly Happening[];
}

const recentLength = 50;

export function observe(state: WatchState, happening: Happening): WatchState {
  const topology = happening.type === 'topology' ? happening.topology : state.topology;
  const headline = happening.type === 'headline' ? happening : state.headline;
  const failover = followFailover(state.failover, happening, topology.name);
  const isNews = happening.type !== 'topology' && happening.type !== 'headline';
  const recent = isNews ? [...state.recent, happening].slice(-recentLength) : state.recent;
  return { topology, headline, failover, recent };
}
