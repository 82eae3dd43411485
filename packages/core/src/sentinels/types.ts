import type { ConnectionOptions } from 'node:tls';
import type { NodeAddress } from '../address.ts';
import { sentinelSetBrand } from '../cross-copy.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { SentinelEvent } from '../topology/reporting/events.ts';
import type { SentinelStatus } from '../topology/reporting/snapshot.ts';
import type { Observation } from '../topology/state/topology.ts';
import { internalsUnder, type Versioned } from '../version.ts';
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

/** What a Sentinel URL implies for connections to nodes. */
export interface NodeDefaults {
  /** The sentinels' TLS options, if the scheme asks for TLS. */
  readonly tls?: ConnectionOptions | undefined;
  readonly family?: 4 | 6 | undefined;
}

export interface SentinelSetInternals extends Versioned {
  nodeDefaults(): NodeDefaults;
}

/** @throws SwitchmasterError `INVALID_OPTION` for a set from another version of this package. */
export function isSentinelSet(value: unknown): value is SentinelSet {
  return internalsUnder(sentinelSetBrand, value, 'sentinel set') !== undefined;
}

export function nodeDefaultsOf(set: SentinelSet): NodeDefaults {
  return (Reflect.get(set, sentinelSetBrand) as SentinelSetInternals).nodeDefaults();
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
