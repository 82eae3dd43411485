import type { Address } from '../wire/address.ts';
import type { ClusterOptions } from '../cluster/cluster-options.ts';
import type { WriterStats } from '../writer.ts';

/** The functions of a test runner that the suites use. Vitest and Jest have them. */
export interface ConformanceRunner {
  describe(name: string, body: () => void): void;
  it(name: string, body: () => Promise<void>, timeoutMs: number): void;
}

/** The members of a resolver that the suite uses. */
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

/** The options that the suite passes to `createResolver()`. */
export interface ConformanceResolverOptions<SentinelSet> {
  readonly name: string;
  readonly sentinels: readonly Address[] | SentinelSet;
}

/** A uniform wrapper around the client under test. A failed command rejects. */
export interface ConformanceClient {
  command(...args: readonly string[]): Promise<unknown>;
  /** Sends commands as a pipeline. Rejects if one of them fails. */
  pipeline(commands: readonly (readonly string[])[]): Promise<readonly unknown[]>;
  /** Sends commands as a transaction. */
  multi(commands: readonly (readonly string[])[]): Promise<readonly unknown[]>;
  /** Resolves once subscribed. Omit it if the adapter has no Pub/Sub. */
  readonly subscribe?: ((channel: string, onMessage: (message: string) => void) => Promise<void>) | undefined;
  /** Omit it if the client cannot be duplicated. */
  readonly duplicate?: (() => Promise<ConformanceClient>) | undefined;
  /** Whether the client is closed and will not reconnect. */
  isEnded(): boolean;
  /** Closes the client after its pending replies have arrived. */
  close(): Promise<void>;
  /** Closes the client immediately. */
  destroy(): void;
}

/** A client whose password can be changed while it runs. */
export interface RotatingClient extends ConformanceClient {
  /** Switches to a new password. The servers accept both passwords until this has resolved. */
  setPassword(password: string): Promise<void> | void;
}

/** Creates a client that has its own resolver. Pass the credentials only to the client, as an application would. */
export type ConnectWithCredentials = (
  deployment: { readonly name: string; readonly sentinels: readonly Address[] },
  credentials: { readonly username: string; readonly password: string },
) => Promise<RotatingClient>;

/** Connects the suite to an adapter. The suite itself imports neither the adapter nor the resolver. */
export interface ConformanceHarness<
  Resolver extends ConformanceResolver = ConformanceResolver,
  SentinelSet extends ConformanceSentinelSet = ConformanceSentinelSet,
> {
  /** The client's name, used in test titles. */
  readonly name: string;
  createResolver(options: ConformanceResolverOptions<SentinelSet>): Resolver;
  createSentinelSet(options: { readonly sentinels: readonly Address[] }): SentinelSet;
  /** Creates a client without waiting for it to connect. */
  connect(resolver: Resolver, options: { readonly role: 'master' | 'replica' }): Promise<ConformanceClient>;
  /**
   * The library's methods of changing the password of a running client, each under a name for the test titles. Each is
   * tested before, during and after a failover. Default: none.
   */
  readonly rotations?: Readonly<Record<string, ConnectWithCredentials>> | undefined;
  /**
   * Creates a client on which a single command can have a timeout. Other commands must wait for a failover. Default: none,
   * which skips the scenario for timeouts.
   */
  connectWithTimeouts?(resolver: Resolver): Promise<
    ConformanceClient & {
      commandWithTimeout(timeoutMs: number, ...args: readonly string[]): Promise<unknown>;
    }
  >;
}

/** The client library's fixed behaviour, and the features that the adapter lacks. */
export interface ConformanceCapabilities {
  /** What happens to in-flight commands when the connection closes. Default: `resent`. */
  readonly inFlight?: 'resent' | 'rejected' | undefined;
  /** What happens to a command that fails with `READONLY`. Default: `resent`. */
  readonly refused?: 'resent' | 'rejected' | undefined;
  /** Default: true. */
  readonly pubSub?: boolean | undefined;
  /** Blocking commands, such as `BLPOP`. Default: true. */
  readonly blocking?: boolean | undefined;
  /** Default: true. */
  readonly duplicate?: boolean | undefined;
  /** `role: 'replica'`. Default: true. */
  readonly replicas?: boolean | undefined;
  /** No acknowledged write is lost when the process stalls. These scenarios stop the test process. Default: true. */
  readonly stalls?: boolean | undefined;
}

/** The measurements of a scenario. They are informational: no test asserts a duration. */
export interface ConformanceStats extends Partial<WriterStats> {
  readonly harness: string;
  readonly scenario: string;
  /** From sending the first command to its reply, in milliseconds. */
  readonly firstCommandMs?: number;
  /** The longest event-loop stall in milliseconds, if the scenario is retried because the stall made writes fail. */
  readonly stalledMs?: number;
  /** From the promotion of the new master to the first acknowledged write, in milliseconds. */
  readonly resumedAfterMs?: number | undefined;
}

/** Options of {@link adapterConformance}. */
export interface ConformanceOptions {
  /** Options for every cluster, such as `{ addressing: 'hosts' }`. */
  readonly cluster?: ClusterOptions | undefined;
  readonly capabilities?: ConformanceCapabilities | undefined;
  /**
   * `brief`: only the scenarios that depend most on the client library. Use it for another version of a library whose
   * adapter has passed the whole suite.
   *
   * `client`: all except those that test only the resolver. Use it for another adapter on the same resolver.
   *
   * Default: `all`.
   */
  readonly scenarios?: 'all' | 'client' | 'brief' | undefined;
  /** The seed of the random stalls. The default is fixed. */
  readonly seed?: number | undefined;
  /** Called with the measurements of each scenario that has any. */
  readonly report?: ((stats: ConformanceStats) => void) | undefined;
}
