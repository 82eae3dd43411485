import type { TopologySnapshot } from '@switchmaster/core';
import { type Failover, followFailover } from './failover.ts';
import type { WatchEvent } from '../../terminal/event.ts';

export type HeadlineEvent = Extract<WatchEvent, { type: 'headline' }>;

/** Everything that is displayed for one master. */
export interface WatchState {
  readonly topology: TopologySnapshot;
  /** `undefined` until the first health check completes. */
  readonly headline?: HeadlineEvent | undefined;
  /** The last failover, finished or not. */
  readonly failover: Failover | undefined;
  /** Recent events, oldest first. */
  readonly recent: readonly WatchEvent[];
}

const recentLength = 50;

export function observe(state: WatchState, event: WatchEvent): WatchState {
  const topology = event.type === 'topology' ? event.topology : state.topology;
  const headline = event.type === 'headline' ? event : state.headline;
  const failover = followFailover(state.failover, event, topology.name);
  const isListed = event.type !== 'topology' && event.type !== 'headline';
  const recent = isListed ? [...state.recent, event].slice(-recentLength) : state.recent;
  return { topology, headline, failover, recent };
}
