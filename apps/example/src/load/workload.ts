import type { RedisClient } from '@switchmaster/testing';
import type { LoggedWrite, WriteLog } from './write-log.ts';

/** A workload whose client is connected. */
export interface RunningWorkload {
  /** Runs one operation. Resolves when it is acknowledged. */
  operate(): Promise<void>;
  close(): void;
}

/** The operation that a lane (a client under constant load) repeats. */
export interface Workload {
  readonly kind: 'writes' | 'cache';
  readonly ratePerSecond: number;
  readonly maxPending: number;
  readonly start: (context: WorkloadContext) => Promise<RunningWorkload>;
  /** Checks which of the logged writes survived. Not needed if the workload logs none. */
  readonly verify?: (writes: readonly LoggedWrite[], master: MasterConnection) => Promise<boolean[]>;
}

/** A direct connection to the current master. */
export type MasterConnection = Pick<RedisClient, 'command'>;

/** Lets a workload record results other than acknowledgements. */
export interface WorkloadContext {
  /** Writes to verify later. */
  readonly writeLog: WriteLog;
  readonly count: (counter: 'lost' | 'hits' | 'misses') => void;
}
