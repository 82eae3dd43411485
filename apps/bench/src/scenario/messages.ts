import type { WriterStats } from '@switchmaster/testing';
import type { Deployment, ClientEvent } from '../clients/types.ts';

/** Load profiles. `reads` reads from replicas; all others write. */
export const loadProfiles = {
  serial: { perSecond: 100, maxPending: 1 },
  pipelined: { perSecond: 200, maxPending: 50 },
  /** One write per millisecond, without waiting for replies. */
  steady: { perSecond: 1000, maxPending: 100_000 },
  moderate: { perSecond: 500, maxPending: 50 },
  /** As fast as possible. */
  bulk: { perSecond: 1_000_000, maxPending: 5000 },
  /** `INCR`, which cannot be resent harmlessly, without waiting for replies. */
  counters: { perSecond: 100, maxPending: 100_000 },
  reads: { perSecond: 100, maxPending: 1 },
} as const;

export type Mode = keyof typeof loadProfiles;

export interface WriterConfig {
  readonly clientName: string;
  readonly deployment: Deployment;
  readonly mode: Mode;
}

/** All timestamps in this file are Unix times in milliseconds. */
export interface Progress {
  readonly at: number;
  readonly acked: number;
  readonly pending: number;
}

/** A client event, or the first acknowledged write after a reconnect. */
export type TimedEvent = (ClientEvent | { readonly kind: 'first-ack' }) & { readonly at: number };

/** What happened to a client's writes. */
export interface WriterResult extends Omit<WriterStats, 'acks' | 'errors'> {
  readonly acks: readonly { readonly at: number; readonly lost: boolean }[];
  /** Number of failed writes by error message. */
  readonly errors: Readonly<Record<string, number>>;
  /** The longest event-loop stall of the writer process. */
  readonly maxStallMs: number;
}
