import type { NodeAddress } from '../address.ts';
import type { Query } from '../auth/permissions.ts';
import { resolverBrand } from '../cross-copy.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { ClientRoute } from '../standalone/types.ts';
import { internalsUnder, version, type Versioned } from '../version.ts';
import type { Resolver } from './types.ts';

/** What streams, factories and adapters need of a resolver, beyond its public interface. */
export interface ResolverInternals extends Versioned {
  /** The option `singleNode`, with which `durable` has no effect. */
  readonly isSingleNode: boolean;
  /** The current credentials and TLS options for a node. Default: the master. */
  nodeOptions(node?: NodeAddress): Promise<NodeConnectionOptions>;
  /** Chooses the server for a factory's new client, without Sentinel. */
  routeClient(master: NodeAddress): ClientRoute | undefined;
  /**
   * The earliest time at which a failover in progress can promote a replica. Also records an acknowledgement at `readAt`,
   * unless that is `-Infinity`. Default: now.
   */
  safeUntil(readAt?: number): number;
  /** Until when replicas must confirm each write. */
  confirmUntil(): number;
  /** Until when the writes of this master are known to be replicated. */
  confirmedThrough(node: NodeAddress): number;
  /** Whether the sentinels still name the demoted master. */
  isHandoverPending(): boolean;
  /** Whether reads may be sent in spite of a hold. */
  allowsReads(): boolean;
  /** Whether the master is known to reject writes with `NOREPLICAS`. */
  rejectsWrites(): boolean;
  /** When the next check of the master's role is due. It stays in the past until the master has replied. */
  roleCheckDueAt(): number;
  /** Emits `restricted` once for a command that a node has answered with `error`. Default: the master. */
  reportDenied(query: Query, error: string, node?: NodeAddress): void;
  /** Only for tests: the size of the parts in which the streams of this resolver pass held replies on. */
  readonly partBytes?: number | undefined;
}

/** For a fake or custom resolver, which predicts no failover. */
export const defaultInternals: ResolverInternals = {
  version,
  isSingleNode: false,
  nodeOptions: () => Promise.resolve({}),
  routeClient: () => undefined,
  safeUntil: () => Infinity,
  confirmUntil: () => -Infinity,
  confirmedThrough: () => Infinity,
  isHandoverPending: () => false,
  allowsReads: () => false,
  rejectsWrites: () => false,
  roleCheckDueAt: () => Infinity,
  reportDenied: () => {},
};

/** @throws SwitchmasterError `INVALID_OPTION` for a resolver from another version of this package. */
export function internalsOf(resolver: Resolver): ResolverInternals {
  return (
    (internalsUnder(resolverBrand, resolver, 'resolver') as ResolverInternals | undefined) ?? defaultInternals
  );
}

/** @throws SwitchmasterError `INVALID_OPTION` for a resolver from another version of this package. */
export function isResolver(value: unknown): value is Resolver {
  return internalsUnder(resolverBrand, value, 'resolver') !== undefined;
}
