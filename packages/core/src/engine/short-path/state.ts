import { Queue } from '../../queue.ts';
import type { Batch, Exchange, Offsets } from '../exchange.ts';

/*
 * The short path of the state `ready`. Commands that leave the connection as it is are written as they are, and their
 * replies are only counted. That includes scripts that the server has, and complete transactions that do not begin with one. As soon as anything
 * else happens, they become exchanges like all others.
 */

/** Consecutive commands on the short path, or one query of the engine. */
export interface Run {
  readonly batch: Batch;
  readonly source: Buffer;
  readonly commands: number;
  readonly hasWrite: boolean;
  readonly offsets: Offsets | undefined;
  /** Set for a query of the engine. */
  readonly onReply: Exchange['onReply'];
  answered: number;
}

/** What is in flight on the short path of one connection. While there is any, its reader has nothing. */
export interface ShortPath {
  readonly runs: Queue<Run>;
  bytes: number;
  /** The beginning of the next reply, from the end of the last chunk. */
  partialReply: Buffer | undefined;
}

export function createShortPath(): ShortPath {
  return { runs: new Queue(), bytes: 0, partialReply: undefined };
}
