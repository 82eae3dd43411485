import type { SentinelConnection } from '@switchmaster/ioredis';
import type { Redis } from 'ioredis';

export interface Deployment {
  readonly name: string;
  readonly sentinels: { host: string; port: number }[];
}

/** What a workload is given. */
export interface Setup {
  /** Whether it runs on the plain client. */
  readonly isPlain: boolean;
  /** A name for its keys, queues and channels that no other workload uses. */
  readonly name: string;
  readonly deployment: Deployment;
  /** The options for a library that creates its own ioredis clients. */
  readonly options: () => Deployment | SentinelConnection;
  /** An ioredis client with those options. */
  readonly client: () => Redis;
  /** The application's part of an item, such as a job's processor. For some items it lasts until the fault. */
  readonly work: (item: string) => Promise<void>;
  /** Records a wrong result, such as a finished job that counts as failed. */
  readonly wrong: (what: string) => void;
}

/** An ordinary use of one library. It handles items, such as jobs or broadcasts, and calls `work()` for each. */
export interface Workload {
  /** Resolves when the library has accepted the item. */
  run(item: string): Promise<unknown>;
  /** How often the library's user sees the item's result. It should become 1. */
  count(item: string): number | Promise<number>;
}

export type Start = (setup: Setup) => Workload | Promise<Workload>;

/** A library's workers run this many items at once. */
export const batchSize = 5;

/** Libraries emit `error` for a lost connection, which is expected. */
export const ignore = (): void => {};

/** Counts how often each item has occurred. */
export class Tally {
  readonly #counts = new Map<string, number>();

  add(item: string): void {
    this.#counts.set(item, this.count(item) + 1);
  }

  count(item: string): number {
    return this.#counts.get(item) ?? 0;
  }
}
