import type { NodeAddress } from '../address.ts';
import type { GuardOptions } from '../guard/types.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { SentinelSet } from '../sentinels/types.ts';
import type { ServerOptions } from './server.ts';

/** Options of the connections to sentinels and nodes. */
export interface ConnectionTimeouts {
  /** Deadline for a connection, TLS included, in milliseconds. Default 1000. */
  readonly connectTimeoutMs?: number | undefined;
  /** Deadline for the answer to each command that switchmaster sends, in milliseconds. Default 1000. */
  readonly commandTimeoutMs?: number | undefined;
  /** Deadline for an answer of `credentials()`, in milliseconds. Default 5000. */
  readonly credentialsTimeoutMs?: number | undefined;
}

/** An address whose port may be a text, as in the environment. */
export interface SentinelAddress {
  readonly host: string;
  readonly port: number | string;
}

/** Options of {@link createSentinelSet}. */
export interface SentinelSetOptions extends ConnectionTimeouts {
  /**
   * Where the sentinels are: addresses, `'host:port'` texts (26379 where no port is given), one text with commas
   * between them, or one URL, `'redis+sentinel://user:password@s1:26379,s2:26379/mymaster/2'` (`rediss+sentinel:` for
   * TLS to the sentinels; the number is that of the database). One sentinel that answers is enough: it names the
   * others. The URL's user and password are offered to nodes and sentinels.
   */
  readonly sentinels: readonly (SentinelAddress | string)[] | string;
  /** How to talk to sentinels. Default: no authentication, plain TCP. */
  readonly sentinel?: ServerOptions | undefined;
  /**
   * Turns an announced address into the address to dial, for NAT and containers, also for learnt sentinels. Default:
   * the same address.
   */
  readonly mapAddress?: ((address: NodeAddress) => NodeAddress) | undefined;
  /** After this silence, a sentinel gets a `PING`, in milliseconds. Default 500. */
  readonly pingIntervalMs?: number | undefined;
  /**
   * How often each sentinel is asked without an occasion, in milliseconds, ± 20 %. Events come at once, and this
   * finds a missed one. If a sentinel publishes no events, all are asked each second. Default 5000.
   */
  readonly refreshIntervalMs?: number | undefined;
  /**
   * The pause before a lost sentinel is dialled again. It doubles from `initialMs` to `maxMs`. Default 50 to 1000 ms.
   */
  readonly backoff?:
    | { readonly initialMs?: number | undefined; readonly maxMs?: number | undefined }
    | undefined;
}

/** Options of {@link createResolver}. */
export interface ResolverOptions extends Omit<SentinelSetOptions, 'sentinels'> {
  /** The master's name in the sentinels' configuration. May be left out where the URL has it. */
  readonly name?: string | undefined;
  /** Where the sentinels are (see {@link SentinelSetOptions.sentinels}), or a set that is shared. */
  readonly sentinels: readonly (SentinelAddress | string)[] | string | SentinelSet;
  /** How to talk to Redis nodes, to ask for their `ROLE` and in `connect()`. */
  readonly node?: ServerOptions | undefined;
  /**
   * When to move in a failover. `'promotion'`: as soon as the promoted replica says `master`, about a second
   * before any sentinel announces it. `'announcement'`: when a sentinel has published `+switch-master`, which is
   * later, but safe from a leader that fails in that second. Default `'promotion'`.
   */
  readonly switchOn?: 'promotion' | 'announcement' | undefined;
  /**
   * Hold traffic while a failover is about to promote a replica, so that nothing is written to the old master and lost.
   * `false`: never hold. Default: hold.
   */
  readonly hold?: false | HoldOptions | undefined;
  /**
   * What to do while a majority of the sentinels is out of sight, when the master may already be the wrong
   * one: go on, or hold traffic until they are back. Default `'continue'`.
   */
  readonly onMinority?: 'continue' | 'hold' | undefined;
  /** How often the master is asked for its role, in milliseconds, ± 20 %. Default 1000. */
  readonly roleIntervalMs?: number | undefined;
  /**
   * The longest wait of the first decision for a majority of the sentinels, in milliseconds. Once the first sentinel's
   * master has confirmed its role, the other sentinels get half of the time so far on top, and at least 10 ms. With
   * `onMinority: 'hold'` they get the whole timeout. Default 300.
   */
  readonly discoveryTimeoutMs?: number | undefined;
  /**
   * Have the sentinels replace a master whose process is gone at once, and not after `down-after-milliseconds`. Needs
   * the right to order a failover: see docs/guard.md. Default `false`.
   */
  readonly guard?: boolean | GuardOptions | undefined;
  /**
   * Sorts the replicas that answered. Readers take the first.
   * There are `sameZone()`, `leastLag` and `weighted()`. Default: a random one.
   */
  readonly prefer?: ReplicaSelector | undefined;
}

/** The alternatives to `sentinels`. */
export type NodesOrUrl =
  | {
      /**
       * Without Sentinel: the Redis nodes of which one is the master, or the address of a managed service. Addresses,
       * `'host:port'` texts (6379 where no port is given), or a URL.
       */
      readonly nodes: readonly (SentinelAddress | string)[] | string;
    }
  | {
      /** Everything in one text: `'redis+sentinel://s1:26379,s2:26379/mymaster'`, or `'redis://localhost:6379'`. */
      readonly url: string;
    };

/** Options with `nodes` or `url` in place of `sentinels`. */
export type WithNodesOrUrl<Options extends object = ResolverOptions> = Omit<Options, 'sentinels'> &
  NodesOrUrl;

/** A deployment, with Sentinel or without: options of a resolver, or one URL. */
export type Deployment = ResolverOptions | WithNodesOrUrl | string;

export interface HoldOptions {
  /**
   * How long a hold for a failover, or for a new master that lacks replicas, may last, in milliseconds. Default 2000.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How long before a planned promotion the hold begins, in milliseconds, so that the last writes reach the replica.
   * The replica's lag is added. With 100, the hold begins as soon as the replica is chosen. Default 10.
   */
  readonly leadMs?: number | undefined;
}
