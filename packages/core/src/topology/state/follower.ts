import type { NodeAddress } from '../../address.ts';

/**
 * Why traffic is held.
 *
 * - `failover`: the sentinels are replacing the master, or may still do so after its outage.
 * - `announced`: sentinels report a new master that has not confirmed its role yet.
 * - `leader-lost`: the leading sentinel has disconnected after the promotion, or has not announced it in time.
 * - `demoted`: the master reports that it is a replica now.
 * - `few-replicas`: the master has fewer replicas than `min-replicas-to-write` requires, and is about to get one.
 * - `minority`: half or more of the sentinels are unreachable (`onMinority: 'hold'`).
 */
export type HoldReason = 'failover' | 'announced' | 'leader-lost' | 'demoted' | 'few-replicas' | 'minority';

/**
 * Why traffic moves. In every case, the new master has confirmed its role.
 *
 * - `promotion`: the node was promoted, and no sentinel has announced it yet.
 * - `announcement`: the sentinels report it as the master.
 * - `undone`: a promotion was abandoned, so traffic returns to the master that the majority reports.
 * - `demotion`: the old master became a replica of this node.
 */
export type MoveReason = 'promotion' | 'announcement' | 'undone' | 'demotion';

/**
 * Why held traffic resumes on the same master.
 *
 * - `aborted`: the failover was aborted.
 * - `confirmed`: the sentinels or the master itself confirmed it, or it has enough replicas now.
 * - `deadline`: `hold.timeoutMs` expired.
 * - `majority`: a majority of the sentinels is reachable again.
 */
export type ReleaseReason = 'aborted' | 'confirmed' | 'deadline' | 'majority';

/** The commands that a client has queued during a hold. */
export interface HeldCommands {
  readonly commands: number;
  /** Their encoded size. */
  readonly bytes: number;
}

/**
 * The interface that a client adapter implements. A failover is a `hold` followed by a `move` or a `release`; a
 * `move` can also come without a `hold`. The methods are called in order, never concurrently, never synchronously
 * from {@link Resolver.follow}, and never after `unfollow()`. If one throws, the resolver emits `error`, and other
 * followers are not affected.
 */
export interface Follower {
  /** The queued commands, read just before a hold ends. `undefined` if unknown. */
  readonly waiting?: HeldCommands | undefined;
  /**
   * A replica will be promoted within half a second, and commands in flight at that moment are lost or fail. If your
   * commands take longer than `finishWithinMs`, stop sending now. A hold may follow.
   */
  prepare?(finishWithinMs: number): void;
  /** Queue new commands instead of sending them. Keep reading the replies to in-flight commands. */
  hold(reason: HoldReason): void;
  /**
   * Destroy the current connection, connect to `to`, and send the queued commands. `to` can be the current address if
   * its host name now resolves to a different server.
   */
  move(to: NodeAddress, reason: MoveReason): void;
  /** Resume sending on the same connection. */
  release(reason: ReleaseReason): void;
}

/** A call of `hold`, `move` or `release`. */
export type FollowerCall =
  | { readonly type: 'hold'; readonly reason: HoldReason }
  | { readonly type: 'move'; readonly to: NodeAddress; readonly reason: MoveReason }
  | { readonly type: 'release'; readonly reason: ReleaseReason };
