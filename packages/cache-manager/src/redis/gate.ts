/**
 * The requests that wait while others are sent:
 *
 * - `writes`: the master serves only reads. A write that was sent would block every read behind it on the connection.
 * - `invalidations`: a hold has just ended. They follow the `SET`s that other processes have queued, which would
 *   otherwise undo them.
 */
export type Deferral = 'writes' | 'invalidations';

/** What the request queue may send, and whose timeout runs. The times are those of `clock.now()`. */
export interface Gate {
  /** `urgent`: only the commands of a recovery. */
  readonly sends: 'all' | 'urgent';
  readonly defers: Deferral | undefined;
  /** No timeout runs before this time. */
  readonly timeoutsFrom: number;
  /** The timeout of a deferred request does not run before this time. */
  readonly deferredTimeoutsFrom: number;
}

export const openGate: Gate = { sends: 'all', defers: undefined, timeoutsFrom: 0, deferredTimeoutsFrom: 0 };
