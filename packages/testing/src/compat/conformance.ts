/* The deprecated names of `/conformance`. */
import type { ConformanceStats } from '../conformance/types.ts';

/** @deprecated Use `ConformanceStats`. */
export type ConformanceFigures = ConformanceStats;
