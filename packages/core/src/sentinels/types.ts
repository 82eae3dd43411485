import type { NodeAddress } from '../address.ts';
import { hasBrand, sentinelSetBrand } from '../cross-copy.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { SentinelEvent } from '../topology/events.ts';
import type { SentinelStatus } from '../topology/snapshot.ts';
import type { Observation } from '../topology/topology.ts';
import type { ParsedServerOptions, DialOptions } from '../wire/dial.ts';
import type { LinkOptions } from './link.ts';

/** The connections to a group of sentinels, one each, for all resolvers that share it. */
export interface SentinelSet extends AsyncDisposable {
  /** Every sentinel that is known: configured ones first, then those learnt from others. */
  readonly sentinels: readonly Omit<SentinelStatus, 'master' | 'configEpoch'>[];
  /** Calls `listener` when a sentinel connects, is lost, learnt or forgotten; returns its undo. */
  on(event: 'sentinel', listener: (event: SentinelEvent) => void): () => void;
  /** Closes all connections. Resolvers that share the set keep what they know, and learn nothing more. */
  close(): Promise<void>;
}

/** Whether `value` is a {@link SentinelSet}, also one made by another copy of this package. */
export function isSentinelSet(value: unknown): value is SentinelSet {
  return hasBrand(value, sentinelSetBrand);
}

/** Receives the news of a set about one master. */
export interface SourceListener {
  readonly name: string;
  observe(observation: Observation): void;
  /** Whether the master in use still reports the role `master`. */
  isMasterUp?(): boolean;
  /** A connected sentinel has given a wrong answer. */
  fail(error: SwitchmasterError): void;
}

/** Where the sentinels of a set are, and how to ask them. */
export interface ParsedSetOptions extends DialOptions, LinkOptions {
  readonly kind: 'sentinel';
  readonly addresses: readonly NodeAddress[];
  readonly server: ParsedServerOptions;
  readonly refreshIntervalMs: number;
}
