import type { FailoverStreamOptions } from '@switchmaster/core';
import type { Options } from '../programs/scenario.ts';
import type { Call, Transcript } from '../transcript.ts';
import { replicaLagMs, type World } from '../world/world.ts';

export interface Client {
  /** Whether the application may send commands. */
  readonly isReady: boolean;
  /** Returns the writes that send a group of commands. Each is one step. */
  writesFor(calls: readonly Call[]): (() => void)[];
  /** Ends the client after the replies to its commands. */
  close(): void;
  destroy(): void;
}

/** Creates a client, which reports all that it does to `transcript`. */
export type ClientFactory = (world: World, transcript: Transcript) => Client;

/** The options that all clients have. */
export function commonOptions({ durable, readReplicas, slowReplica }: Options): {
  [Name in 'durable' | 'readReplicas']?: NonNullable<FailoverStreamOptions[Name]>;
} {
  return {
    ...(durable && { durable: { replicas: 1, timeoutMs: 500 } }),
    ...(readReplicas && { readReplicas: { afterWriteMs: slowReplica ? 2 * replicaLagMs : 0.001 } }),
  };
}
