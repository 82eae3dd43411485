/*
 * If the process stalls during a promotion, a client may reject the writes in flight, but it must never lose one. On a busy
 * machine, a test that expects no rejection is therefore retried after one. It is never retried after a loss.
 */
import { retryOnStall } from '@switchmaster/testing';
import { expect } from 'vitest';

class RejectedWrites extends Error {}

interface WriteCounts {
  readonly lost: number;
  readonly failed: number;
  readonly hung?: number;
  readonly errors?: readonly string[];
}

/** Asserts that no write was lost, hung or rejected. */
export function expectLossless(
  { lost, hung = 0, failed, errors = [] }: WriteCounts,
  label: string = 'writes',
): void {
  expect({ label, lost, hung }).toEqual({ label, lost: 0, hung: 0 });
  if (failed > 0) throw new RejectedWrites([`${label}: ${failed} rejected`, ...errors].join('\n'));
}

/** Runs a test, and retries it if the event loop stalled during a failover and `expectLossless()` found rejected writes. */
export function retryIfRejected(run: () => Promise<void>, tries?: number): Promise<void> {
  // The hold begins `hold.leadMs` before the promotion, so a stall of 10 ms can delay a reply past it. It may
  // be measured as 8.
  return retryOnStall(run, {
    stallMs: 8,
    tries,
    during: 'failover',
    shouldRetry: (error) => error instanceof RejectedWrites,
  });
}
