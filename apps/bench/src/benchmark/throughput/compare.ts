import { median, sumOf } from '../../util/numbers.ts';
import type { Quantity, Run } from '../results.ts';

/** A short time during which one process ran a load. */
export interface Slice {
  readonly operations: number;
  readonly elapsedMs: number;
  readonly cpuMs: number;
}

export const quantities: readonly Quantity[] = [
  { name: 'figure', title: 'per second', unit: 'per second' },
  { name: 'plain', title: 'plain client', unit: 'per second' },
  { name: 'ratio', title: 'ratio', unit: 'ratio' },
  { name: 'added', title: 'added µs each', unit: 'µs' },
  { name: 'cpu', title: 'CPU µs each', unit: 'µs' },
  { name: 'cpuRatio', title: 'CPU ratio', unit: 'ratio' },
];

/**
 * The result of one pair of processes. Each slice is compared with the plain client's slice of the same round, so
 * that a change in the machine's speed cancels out.
 */
export function compareSlices(own: readonly Slice[], plain: readonly Slice[]): Run['figures'] {
  const [ownUs, plainUs] = [own.map(usPerOperation), plain.map(usPerOperation)];
  return {
    figure: 1e6 / median(ownUs),
    plain: 1e6 / median(plainUs),
    ratio: median(ownUs.map((us, round) => (plainUs[round] ?? NaN) / us)),
    added: median(ownUs.map((us, round) => us - (plainUs[round] ?? NaN))),
    cpu: cpuUsPerOperation(own),
    cpuRatio: cpuUsPerOperation(own) / cpuUsPerOperation(plain),
  };
}

function usPerOperation({ elapsedMs, operations }: Slice): number {
  return (elapsedMs * 1000) / operations;
}

/** Uses totals, because a proxy's CPU time has a resolution of 10 ms. */
function cpuUsPerOperation(slices: readonly Slice[]): number {
  return (sumOf(slices, ({ cpuMs }) => cpuMs) * 1000) / sumOf(slices, ({ operations }) => operations);
}
