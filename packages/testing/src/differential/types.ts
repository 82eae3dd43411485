import type { Address } from '../wire/address.ts';

/** A command and its arguments. */
export type Args = readonly string[];

/** The abilities of a client. A command that fails rejects. Leave out what a client does not have. */
export interface DifferentialClient {
  /** Any command, `WATCH`, `UNWATCH` and `SELECT` included. */
  command(...args: Args): Promise<unknown>;
  /** Sends commands together. Rejects if one of them fails. */
  pipeline(commands: readonly Args[]): Promise<readonly unknown[]>;
  /** Sends commands as a transaction. Resolves with `null` if a watched key has changed. */
  multi(commands: readonly Args[]): Promise<readonly unknown[] | null>;
  /**
   * A transaction that is sent command by command, with a pause after each. `end` is its last command; a client that has no
   * `RESET` discards it. Resolves as `multi` does.
   */
  readonly inline?:
    | ((commands: readonly Args[], end: InlineEnd, pause: () => Promise<void>) => Promise<unknown>)
    | undefined;
  /** Gives the elements that a command finds, by the client's own iterator. The key of `SCAN` is a pattern. */
  readonly scan?: ((command: ScanCommand, key: string, count: number) => AsyncIterable<unknown>) | undefined;
  /** Runs a script as the client's users do: by its hash, and whole where the server does not know it. */
  readonly script?: ((lua: string, keys: Args, args: Args) => Promise<unknown>) | undefined;
  /** Resolves when the subscription is up. */
  readonly subscribe?: ((channel: string, onMessage: (message: string) => void) => Promise<void>) | undefined;
  readonly duplicate?: (() => Promise<DifferentialClient>) | undefined;
  /** Ends the client when all its commands are answered. */
  close(): Promise<void>;
  /** Ends the client now. */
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

/** Makes the clients of one side. */
export interface DifferentialSide {
  connect(): Promise<DifferentialClient>;
  /** Ends what its clients share, such as a proxy. */
  close?(): Promise<void>;
}

/** How the twins make their clients: the plain one, and yours. */
export interface DifferentialHarness {
  readonly name: string;
  /** For one server that never fails. */
  plain(deployment: DifferentialDeployment): DifferentialSide | Promise<DifferentialSide>;
  /** For a deployment that fails. */
  subject(deployment: DifferentialDeployment): DifferentialSide | Promise<DifferentialSide>;
}

/** `planned`: `SENTINEL FAILOVER`. `crash`: the master is killed. `hang`: it stops answering. */
export type DifferentialFault = 'planned' | 'crash' | 'hang';
