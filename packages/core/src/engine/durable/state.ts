import type { Request } from '../protocol/request.ts';

/**
 * What the connection of a durable client knows about its master's replicas.
 *
 * - `unknown`: the connection is new, or the master has not let the check decide.
 * - `checking`: writes stay queued until the replicas have confirmed a no-op.
 * - `confirmed`: the last `WAIT` has succeeded, so writes are sent at once.
 * - `lacking`: the last `WAIT` has timed out.
 *
 * In `unknown` and `lacking`, a write starts a check, unless it was queued during the last one or is inside a transaction.
 * Such a write is sent in `unknown`, and refused in `lacking`.
 */
export type Durability =
  | { readonly kind: 'unknown' | 'lacking'; readonly checked?: WeakSet<Request> }
  | { readonly kind: 'checking'; readonly since: number }
  | { readonly kind: 'confirmed' };

/**
 * A time in which no `WAIT` on a master has succeeded. It outlasts a connection, or a library's socket timeout would
 * restart it again and again.
 */
export interface Shortage {
  readonly server: string | undefined;
  readonly since: number;
  /** When the last `WAIT` timed out. */
  lastAt: number;
  /** Such as "0 of 1 replicas confirm writes". */
  reason: string;
  /** When a write last got an error because of it. */
  rejectedAt: number;
  hasWarned: boolean;
}
