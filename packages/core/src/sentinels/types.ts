import type { NodeAddress } from '../address.ts';
import { hasBrand, sentinelSetBrand, type NodeDefaults } from '../cross-copy.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { SentinelEvent } from '../topology/reporting/events.ts';
import type { SentinelStatus } from '../topology/reporting/snapshot.ts';
import type { Observation } from '../topology/state/topology.ts';
import type { ParsedServerOptions, DialOptions } from '../wire/dial.ts';
import type { LinkOptions } from './link.ts';

/** Connections to a group of sentinels that several resolvers can share. Create one with `createSentinelSet()`. */
export interface SentinelSet extends AsyncDisposable {
  /** All known sentinels: the configured ones first, then the discovered ones. */
  readonly sentinels: readonly Omit<SentinelStatus, 'master' | 'configEpoch'>[];
  /**
   * Calls `listener` when a sentinel connects, disconnects, is discovered or is removed. Returns a function that
   * removes the listener.
   */
  on(event: 'sentinel', listener: (event: SentinelEvent) => void): () => void;
  /** Closes all connections. Resolvers that use the set keep their last topology, but get no more updates. */
  close(): Promise<void>;
}

/** Whether `value` is a {@link SentinelSet}, including one created by another copy of this package. */
export function isSentinelSet(value: unknown): value is SentinelSet {
  return hasBrand(value, sentinelSetBrand);
}

/** Receives the observations about one master name. */
export interface SourceListener {
  readonly name: string;
  observe(observation: Observation): void;
  /** Whether the master in use still reports the role `master`. */
  isMasterUp?(): boolean;
  /** A connected sentinel sent an invalid reply, or belongs to another deployment. */
  fail(error: SwitchmasterError): void;
}

/** The validated options of a sentinel set. */
export interface ParsedSetOptions extends DialOptions, LinkOptions {
  readonly kind: 'sentinel';
  readonly addresses: readonly NodeAddress[];
  readonly server: ParsedServerOptions;
  readonly refreshIntervalMs: number;
  /** For the resolvers that share the set, which do not see its URL. */
  readonly nodeDefaults?: NodeDefaults;
}
