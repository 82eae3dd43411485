import { seededRandom } from '../random.ts';

/** A period in which a client process does not run its event loop. */
export interface Stall {
  /** `stop`: `SIGSTOP`, as under a CPU limit or in a frozen container. `busy`: a synchronous loop. */
  readonly kind: 'stop' | 'busy';
  /** When it starts, in milliseconds after the fault that it accompanies. Negative if it starts first. */
  readonly startMs: number;
  readonly durationMs: number;
}

const minDurationMs = 20;
const maxDurationMs = 5000;

/**
 * Generates a stall of 20 ms to 5 s from a seed. It starts between 100 ms before a failover and 300 ms after its start,
 * which covers the promotion. Durations are log-uniform, so short stalls are as likely as long ones.
 */
export function randomStall(seed: number): Stall {
  const random = seededRandom(seed);
  const kind = random.pick<Stall['kind']>(['stop', 'busy']);
  const startMs = random.below(401) - 100;
  const durationMs = minDurationMs * (maxDurationMs / minDurationMs) ** (random.below(1001) / 1000);
  return { kind, startMs, durationMs: Math.round(durationMs) };
}

/** Blocks the event loop with a synchronous loop, as a long computation or garbage collection does. */
export function blockEventLoop(ms: number): void {
  const end = performance.now() + ms;
  while (performance.now() < end);
}
