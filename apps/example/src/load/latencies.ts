import type { Latency } from '../page/messages.ts';

/** The median, 99th percentile and maximum of an interval. `null` if nothing was measured. */
export function summarizeLatencies(latenciesMs: readonly number[]): Latency | null {
  const sorted = latenciesMs.toSorted((a, b) => a - b);
  const quantile = (q: number): number => sorted[Math.ceil(q * sorted.length) - 1] ?? 0;
  return sorted.length === 0 ? null : { p50Ms: quantile(0.5), p99Ms: quantile(0.99), maxMs: quantile(1) };
}
