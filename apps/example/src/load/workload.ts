import type { WriteLog } from './write-log.ts';

/** A workload whose client is connected. */
export interface RunningWorkload {
  /** Runs one operation. Resolves when it is acknowledged. */
  operate(): Promise<void>;
  close(): void;
}

/** What a lane does repeatedly. */
export interface Workload {
  readonly kind: 'writes' | 'cache';
  readonly ratePerSecond: number;
  readonly maxPending: number;
  readonly start: (context: WorkloadContext) => Promise<RunningWorkload>;
}

/** Lets a workload record results other than acknowledgements. */
export interface WorkloadContext {
  /** Writes to verify later. */
  readonly writeLog: WriteLog;
  readonly count: (counter: 'lost' | 'hits' | 'misses') => void;
}
