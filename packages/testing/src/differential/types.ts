import type { Address } from '../wire/address.ts';
import type { ClientOptionName, ClientOptions } from './client-options.ts';

/** A command and its arguments. */
export type Args = readonly string[];

/** A uniform wrapper around a client. A failed command rejects. Omit the optional methods that a client lacks. */
export interface DifferentialClient {
  /** Any command, `WATCH`, `UNWATCH` and `SELECT` included. */
  command(...args: Args): Promise<unknown>;
  /** Sends commands as a pipeline. Rejects if one of them fails. */
  pipeline(commands: readonly Args[]): Promise<readonly unknown[]>;
  /** Sends commands as a transaction. Resolves with `null` if a watched key has changed. */
  multi(commands: readonly Args[]): Promise<readonly unknown[] | null>;
  /**
   * Sends a transaction one command at a time, with a pause after each. `end` is its last command; a client without
   * `RESET` sends `DISCARD` instead. Resolves as `multi` does.
   */
  readonly inline?:
    | ((commands: readonly Args[], end: InlineEnd, pause: () => Promise<void>) => Promise<unknown>)
    | undefined;
  /** Yields the elements of a scan, using the client's own iterator. For `SCAN`, `key` is a pattern. */
  readonly scan?: ((command: ScanCommand, key: string, count: number) => AsyncIterable<unknown>) | undefined;
  /** Runs a script as the client's users would: with `EVALSHA`, falling back to `EVAL`. */
  readonly script?: ((lua: string, keys: Args, args: Args) => Promise<unknown>) | undefined;
  /** Resolves once subscribed. */
  readonly subscribe?: ((channel: string, onMessage: (message: string) => void) => Promise<void>) | undefined;
  readonly duplicate?: (() => Promise<DifferentialClient>) | undefined;
  /** Closes the client after its pending replies have arrived. */
  close(): Promise<void>;
  /** Closes the client immediately. */
  destroy(): void;
}

export type InlineEnd = 'EXEC' | 'DISCARD' | 'RESET';
export type ScanCommand = 'SCAN' | 'SSCAN' | 'HSCAN' | 'ZSCAN';

/** The addresses that a side's clients connect to. */
export interface DifferentialDeployment {
  readonly name: string;
  readonly sentinels: readonly Address[];
  /** The master at the start. Plain clients connect to it. */
  readonly master: Address;
}

/** Creates the clients of one side. */
export interface DifferentialSide {
  /** Connects a client. `options` has only names that the harness declares. */
  connect(options: ClientOptions): Promise<DifferentialClient>;
  /** Closes what the clients share, such as a proxy. */
  close?(): Promise<void>;
}

/** Creates the clients of both sides: the plain library, and the client under test. */
export interface DifferentialHarness {
  readonly name: string;
  /** The options that `connect()` can apply. Each random program draws some of them. Default: none. */
  readonly options?: readonly ClientOptionName[] | undefined;
  /** Whether the plain client supports Pub/Sub with these options. Default: always, if it has `subscribe`. */
  readonly canSubscribe?: ((options: ClientOptions) => boolean) | undefined;
  /** The plain client, for a single server that never fails. */
  plain(deployment: DifferentialDeployment): DifferentialSide | Promise<DifferentialSide>;
  /** The client under test, for a Sentinel deployment that fails. */
  subject(deployment: DifferentialDeployment): DifferentialSide | Promise<DifferentialSide>;
}

/** `planned`: `SENTINEL FAILOVER`. `crash`: the master is killed. `hang`: it stops responding. */
export type DifferentialFault = 'planned' | 'crash' | 'hang';
