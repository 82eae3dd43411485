import type { NodeAddress } from '../address.ts';

/** Why the guard does not act. Most reasons pass by themselves. */
export type GuardReason =
  /** The master's process is gone, and its supervisor may restart it. */
  | 'grace'
  /** The master neither answers nor refuses connections: it is busy or hangs, or its host is gone. */
  | 'silent'
  /** Fewer sentinels have lost the master than an election needs. */
  | 'few-sentinels'
  /** A replica still hears from the master. */
  | 'replica-linked'
  /** A sentinel reports a failover. */
  | 'failover'
  /** A replica says that it is a master, or a sentinel names another one. */
  | 'promoted'
  /** Another sentinel has its turn, or may have begun a failover. */
  | 'turn'
  /** The sentinels are voting. */
  | 'election'
  /** No sentinel is left that could be told to fail over. */
  | 'no-sentinel'
  /** No replica may be promoted. */
  | 'no-replica'
  /** The sentinel would choose a replica that has less data than another. */
  | 'replica-behind'
  /** A replica that could be promoted does not tell how much data it has. */
  | 'replica-unseen'
  /**
   * `down-after-milliseconds` is below 1000, so the sentinels would soon take the new master for dead, too. The guard raises it
   * for the time being if it may.
   */
  | 'down-after'
  /** `switchmaster pause` has the sentinels wait. */
  | 'paused'
  /** The sentinels watch the same nodes under another name, and would fail over there as well. */
  | 'other-name'
  /** The epoch of the sentinels is so high that they can hold no election. */
  | 'epoch'
  /** Only `guard.dryRun` is in the way. */
  | 'dry-run'
  /** The master came back without its data, and its replicas will delete theirs. */
  | 'empty';

/** What the guard does about a master that was lost. */
export interface GuardEvent {
  readonly name: string;
  readonly master: NodeAddress;
  /**
   * - `wait`: something has to pass first.
   * - `leave`: the sentinels decide by themselves, as long as the reason stands.
   * - `elect`: the sentinels are asked to vote for `sentinel`.
   * - `order`: it was elected, and is told to fail over.
   * - `end`: the master answers again, or there is another one.
   */
  readonly action: 'wait' | 'leave' | 'elect' | 'order' | 'end';
  /** Set for `wait` and `leave`. For `end`, it may be `empty`. */
  readonly reason: GuardReason | undefined;
  /** Set for `elect` and `order`. */
  readonly sentinel: NodeAddress | undefined;
  /** How long ago the master was lost, in milliseconds. */
  readonly lostForMs: number;
  readonly at: number;
}
