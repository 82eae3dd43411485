import type { NodeAddress } from '../../address.ts';

/** Why the guard does not start a failover. Most reasons are temporary. */
export type GuardReason =
  /** The master refuses connections, and `graceMs` has not passed, so its supervisor may still restart it. */
  | 'grace'
  /** The master is busy or frozen, or its host is down, and `silentMs` has not passed or is `false`. */
  | 'silent'
  /** Too few sentinels have lost their connection to the master to win an election. */
  | 'few-sentinels'
  /** A replica is still connected to the master. */
  | 'replica-linked'
  /** A sentinel reports a failover. */
  | 'failover'
  /** A replica reports the role `master`, or a sentinel reports another master. */
  | 'promoted'
  /** The guard is waiting for a sentinel that is next in line to lead, or that may already have started a failover. */
  | 'turn'
  /** The sentinels are voting. */
  | 'election'
  /** No sentinel is available to lead the failover. */
  | 'no-sentinel'
  /** No replica is eligible for promotion. */
  | 'no-replica'
  /** The sentinel would choose a replica that has less data than another. The guard waits up to 10 s for its next `INFO`. */
  | 'replica-behind'
  /** A replica that may have the most data is unreachable, or hidden by `replica-announced no`. */
  | 'replica-unseen'
  /**
   * `down-after-milliseconds` is below 1000, so the sentinels would soon mark the new master as down too. The guard
   * raises it temporarily if it has the permission.
   */
  | 'down-after'
  /** Failovers are paused by `switchmaster pause`. */
  | 'paused'
  /** The sentinels monitor the same nodes under another name, and failing over both would leave two masters. */
  | 'other-name'
  /** The sentinels' epoch has reached its maximum, so no election is possible. */
  | 'epoch'
  /** The guard would act, but `guard.dryRun` is set. */
  | 'dry-run'
  /** The master restarted without its data, and its replicas will delete theirs when they resync. */
  | 'empty';

/** Reports what the guard does while the master is down. */
export interface GuardEvent {
  readonly name: string;
  readonly master: NodeAddress;
  /**
   * - `wait`: the guard waits for a temporary condition to end.
   * - `leave`: the guard leaves the decision to the sentinels while the reason applies.
   * - `elect`: the guard asks the sentinels to vote for `sentinel`.
   * - `order`: `sentinel` was elected, and the guard sends it `SENTINEL FAILOVER`.
   * - `end`: the master is reachable again, or was replaced.
   */
  readonly action: 'wait' | 'leave' | 'elect' | 'order' | 'end';
  /** Set for `wait` and `leave`. For `end`, it may be `empty`. */
  readonly reason: GuardReason | undefined;
  /** Set for `elect` and `order`. */
  readonly sentinel: NodeAddress | undefined;
  /** How long the master has been down, in milliseconds. */
  readonly lostForMs: number;
  readonly at: number;
}
