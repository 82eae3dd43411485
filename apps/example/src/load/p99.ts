/** The 99th percentile of an interval's latencies, rounded to keep the messages short. `null` if there are none. */
export function p99(latenciesMs: readonly number[]): number | null {
  const ms = latenciesMs.toSorted((a, b) => a - b)[Math.ceil(0.99 * latenciesMs.length) - 1];
  return ms === undefined ? null : Number(ms.toPrecision(3));
}
