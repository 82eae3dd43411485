import type { Address } from '../wire/address.ts';
import type { ClusterOptions } from '../cluster/cluster-options.ts';
import type { WriterStats } from '../writer.ts';

/** The part of a test runner that is used. vitest and Jest have it. */
export interface ConformanceRunner {
  describe(name: string, body: () => void): void;
  it(name: string, body: () => Promise<void>, timeoutMs: number): void;
}

/** The part of a resolver that is used. */
export interface ConformanceResolver {
  readonly topology: {
    readonly phase: string;
    readonly verified: boolean;
    readonly master: Address | undefined;
    /** The replica that a failover is about to promote. */
    readonly candidate: Address | undefined;
    readonly sentinels: readonly (Address & { readonly state: string })[];
  };
  replicas(): readonly Address[];
  on(event: 'hold' | 'switch' | 'release' | 'topology', listener: () => void): () => void;
  close(): Promise<void>;
}

/** The members of a shared sentinel set that the suite uses. */
export interface ConformanceSentinelSet {
  close(): Promise<void>;
}

/** Options of a resolver. */
export interface ConformanceResolverOptions<SentinelSet> {
  readonly name: string;
  readonly sentinels: readonly Address[] | SentinelSet;
}

/** The commands that every kind of client can send. A command that fails rejects. */
export interface ConformanceClient {
  command(...args: readonly string[]): Promise<unknown>;
  /** Sends commands together. Rejects if one of them fails. */
  pipeline(commands: readonly (readonly string[])[]): Promise<readonly unknown[]>;
  /** Sends commands as a transaction. */
  multi(commands: readonly (readonly string[])[]): Promise<readonly unknown[]>;
  /** Resolves when the subscription is up. Left out by an adapter without Pub/Sub. */
  readonly subscribe?: ((channel: string, onMessage: (message: string) => void) => Promise<void>) | undefined;
  /** Left out by an adapter whose clients cannot be duplicated. */
  readonly duplicate?: (() => Promise<ConformanceClient>) | undefined;
  /** Whether it has ended for good. */
  isEnded(): boolean;
  /** Ends it as soon as the replies that it waits for have come. */
  close(): Promise<void>;
  /** Ends it now. */
  destroy(): void;
}

/** How the suite uses an adapter. It imports neither the adapter nor the resolver. */
export interface ConformanceHarness<
  Resolver extends ConformanceResolver = ConformanceResolver,
  SentinelSet extends ConformanceSentinelSet = ConformanceSentinelSet,
> {
  /** The client's name, for the title. */
  readonly name: string;
  createResolver(options: ConformanceResolverOptions<SentinelSet>): Resolver;
  createSentinelSet(options: { readonly sentinels: readonly Address[] }): SentinelSet;
  /** Makes a client without waiting for its connection. */
  connect(resolver: Resolver, options: { readonly role: 'master' | 'replica' }): Promise<ConformanceClient>;
}

/** The rules of a client that no adapter can change, and the features that an adapter lacks. */
export interface ConformanceCapabilities {
  /** What a client does with unanswered commands when the connection ends. Default: `resent`. */
  readonly inFlight?: 'resent' | 'rejected' | undefined;
  /** What a client does with a command that was refused with `READONLY`. Default: `resent`. */
  readonly refused?: 'resent' | 'rejected' | undefined;
  /** Default: true. */
  readonly pubSub?: boolean | undefined;
  /** Blocking commands, such as `BLPOP`. Default: true. */
  readonly blocking?: boolean | undefined;
  /** Default: true. */
  readonly duplicate?: boolean | undefined;
  /** `role: 'replica'`. Default: true. */
  readonly replicas?: boolean | undefined;
}

/** The figures of a scenario. No test depends on a duration. */
export interface ConformanceStats extends Partial<WriterStats> {
  readonly harness: string;
  readonly scenario: string;
  /** From the first command to its answer, in milliseconds. */
  readonly firstCommandMs?: number;
  /** How long this process stood still, if writes were lost and the trial is repeated. */
  readonly stoodStillMs?: number;
  /** From the new master's first `master` to its first acknowledgement, in milliseconds. */
  readonly resumedAfterMs?: number | undefined;
}

/** Options of {@link adapterConformance}. */
export interface ConformanceOptions {
  /** What every cluster is started with, such as `{ addressing: 'hosts' }`. */
  readonly cluster?: ClusterOptions | undefined;
  readonly capabilities?: ConformanceCapabilities | undefined;
  /**
   * `brief`: only those that the client's own code decides most, by what it makes of commands and subscriptions that
   * meet a failover. For another version of a client, once the adapter has passed them all.
   *
   * `client`: all but those in which the resolver alone decides. For a further client on the same resolver.
   *
   * Default: `all`.
   */
  readonly scenarios?: 'all' | 'client' | 'brief' | undefined;
  /** Called with the figures of each scenario that has some. */
  readonly report?: ((stats: ConformanceStats) => void) | undefined;
}
