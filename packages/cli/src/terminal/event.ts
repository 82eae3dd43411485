import type {
  HoldEvent,
  LossEvent,
  NodeAddress,
  ReleaseEvent,
  SwitchEvent,
  TopologySnapshot,
} from '@switchmaster/core';

/** An event that `watch` displays. `at` is in milliseconds since the epoch. */
export type WatchEvent =
  | { readonly type: 'topology'; readonly at: number; readonly topology: TopologySnapshot }
  | {
      readonly type: 'event';
      readonly at: number;
      /** The sentinel that published it. */
      readonly sentinel: NodeAddress;
      readonly channel: string;
      readonly payload: string;
    }
  | ({ readonly type: 'hold' } & HoldEvent)
  | ({ readonly type: 'release' } & ReleaseEvent)
  | ({ readonly type: 'switch' } & SwitchEvent)
  | ({ readonly type: 'loss' } & LossEvent)
  /** The old master has become a replica. */
  | { readonly type: 'demoted'; readonly at: number; readonly address: NodeAddress }
  /** The first line of the doctor's report: whether the master accepts writes, and if not, why. */
  | {
      readonly type: 'headline';
      readonly at: number;
      readonly name: string;
      readonly text: string;
      readonly outage: boolean;
      /** `null` if it is unknown whether the master accepts writes. */
      readonly writable: boolean | null;
    }
  | { readonly type: 'trouble'; readonly at: number; readonly code: string; readonly message: string };

/** Fractional milliseconds since the epoch, on the same clock as the resolver's events. */
export function clockMs(): number {
  return performance.timeOrigin + performance.now();
}
