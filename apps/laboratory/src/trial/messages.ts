import type { Address, WriterStats } from '@switchmaster/testing';
import type { Deployment, Move } from '../contestants/contestant.ts';

/** The work of a client. `reads` reads from replicas, the others write. */
export const paces = {
  /** One after the other, a hundred a second. */
  serial: { perSecond: 100, maxPending: 1 },
  pipelined: { perSecond: 200, maxPending: 50 },
  /** One each millisecond, whether earlier ones are answered or not. */
  steady: { perSecond: 1000, maxPending: 100_000 },
  brisk: { perSecond: 500, maxPending: 50 },
  /** As many as it can. */
  bulk: { perSecond: 1_000_000, maxPending: 5000 },
  reads: { perSecond: 100, maxPending: 1 },
} as const;

export type Mode = keyof typeof paces;

/** The argument of a writer's process, as JSON. */
export interface Task {
  readonly contestant: string;
  readonly deployment: Deployment;
  readonly mode: Mode;
}

/** An order to a writer: write now, or stop, look up all writes on the final master, and report their fate. */
export type Order = { readonly type: 'write' } | { readonly type: 'stop'; readonly master: Address };

/** The progress of a writer. Moments are in milliseconds since 1970, as in all these messages. */
export interface Progress {
  readonly at: number;
  readonly acked: number;
  readonly pending: number;
}

/** A client's move, or its first acknowledged write after a move. */
export type TimedMove = (Move | { readonly kind: 'first-ack' }) & { readonly at: number };

/** The fate of a client's writes. */
export interface Account extends Omit<WriterStats, 'acks' | 'errors'> {
  readonly acks: readonly { readonly at: number; readonly lost: boolean }[];
  /** Messages of the failed writes, and how often each came. */
  readonly errors: Readonly<Record<string, number>>;
  /** The longest time for which its process stood still. */
  readonly stoodStillMs: number;
}

/** A message of a writer. */
export type Report =
  | { readonly type: 'ready' }
  | { readonly type: 'move'; readonly move: TimedMove }
  | { readonly type: 'progress'; readonly progress: Progress }
  | { readonly type: 'account'; readonly account: Account };
