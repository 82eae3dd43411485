import type {
  HoldEvent,
  LossEvent,
  NodeAddress,
  ReleaseEvent,
  SwitchEvent,
  TopologySnapshot,
} from '@switchmaster/core';

/** Something that was seen. `at` is in milliseconds since the epoch. */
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
  /** The old master has become a replica, or is gone. */
  | { readonly type: 'demoted'; readonly at: number; readonly address: NodeAddress }
  /** Whether writes go on, why not, and what to do: the first line of the doctor's report. */
  | {
      readonly type: 'headline';
      readonly at: number;
      readonly name: string;
      readonly text: string;
      readonly outage: boolean;
    }
  | { readonly type: 'trouble'; readonly at: number; readonly code: string; readonly message: string };

/** The sentinels' channels that are shown. */
export const channels: readonly string[] = [
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+try-failover',
  '+elected-leader',
  '+selected-slave',
  '+failover-state-send-slaveof-noone',
  '+failover-state-wait-promotion',
  '+promoted-slave',
  '+switch-master',
  '+failover-end',
  '+failover-end-for-timeout',
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  '-failover-abort-master-timeout',
  '+slave',
  '+slave-reconf-done',
  '+convert-to-slave',
  '+fix-slave-config',
  '+sentinel',
  '+sentinel-address-switch',
  '+reset-master',
  '+monitor',
  '-monitor',
  '+set',
  '+reboot',
  '+tilt',
  '-tilt',
];

/** Milliseconds since the epoch with a fraction, as core has them. */
export function clockMs(): number {
  return performance.timeOrigin + performance.now();
}
