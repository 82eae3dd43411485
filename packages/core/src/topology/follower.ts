import type { NodeAddress } from '../address.ts';

/**
 * Why traffic is held.
 *
 * - `failover`: the failover's leader has chosen the replica that it is about to promote.
 * - `announced`: sentinels name another master, which has yet to confirm it by `ROLE`.
 * - `leader-lost`: the leader was lost after the promotion and before the others agreed to it.
 * - `demoted`: the master itself says that it is a replica now.
 * - `few-replicas`: a new master refuses writes until it has as many replicas as `min-replicas-to-write` says.
 * - `minority`: a majority of the sentinels is out of sight (`onMinority: 'hold'`).
 */
export type HoldReason = 'failover' | 'announced' | 'leader-lost' | 'demoted' | 'few-replicas' | 'minority';

/**
 * Why traffic moves. The new master has said `master` to `ROLE` in every case.
 *
 * - `promotion`: it was promoted, and no sentinel has announced it yet.
 * - `announcement`: the sentinels announce it.
 * - `undone`: a promotion that had been followed was given up; this is what the majority says.
 * - `demotion`: the old master said that it is a replica of this one.
 */
export type MoveReason = 'promotion' | 'announcement' | 'undone' | 'demotion';

/**
 * Why held traffic goes on where it was.
 *
 * - `aborted`: the failover was called off, and the old master is still the master.
 * - `confirmed`: the master in use is confirmed (by the majority of the sentinels, or by itself), or has enough replicas.
 * - `deadline`: the hold lasted for `hold.timeoutMs`; going on is the lesser evil.
 * - `majority`: a majority of the sentinels is back in sight.
 */
export type ReleaseReason = 'aborted' | 'confirmed' | 'deadline' | 'majority';

/** The commands that a client keeps during a hold. */
export interface HeldCommands {
  readonly commands: number;
  /** The size of the commands on the wire. */
  readonly bytes: number;
}

/**
 * What an adapter implements: a failover, seen from a client, is hold, then move or release. Core calls
 * these in order, never concurrently, never synchronously from {@link Resolver.follow}, and never after
 * `unfollow()`. A second `hold` does not come before a `move` or `release`; a `move` may come without a
 * `hold`. A call that throws is reported as `error` and disturbs no other follower.
 */
export interface Follower {
  /** Read just before a hold ends. `undefined` if the client cannot say. */
  readonly waiting?: HeldCommands | undefined;
  /**
   * A replica will be promoted within half a second, and commands that are under way then are lost or fail. If your
   * commands take longer than `finishWithinMs`, stop sending now. A hold may follow.
   */
  prepare?(finishWithinMs: number): void;
  /** Keep accepting commands, put no new ones on the wire, let replies in flight arrive. */
  hold(reason: HoldReason): void;
  /** Leave the current connection now (destroy, no FIN wait), reconnect to `to`, then send what was held. */
  move(to: NodeAddress, reason: MoveReason): void;
  /** The failover was called off: go on, on the same connection. */
  release(reason: ReleaseReason): void;
}

/** A call of `hold`, `move` or `release`. */
export type FollowerCall =
  | { readonly type: 'hold'; readonly reason: HoldReason }
  | { readonly type: 'move'; readonly to: NodeAddress; readonly reason: MoveReason }
  | { readonly type: 'release'; readonly reason: ReleaseReason };
