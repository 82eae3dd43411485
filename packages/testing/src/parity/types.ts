import type { Address } from '../wire/address.ts';

/** A uniform wrapper around the plain client or yours. */
export interface ParityClient {
  /** Connects, and waits for the connection as an application does. */
  start(): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  /** Closes the client gracefully. */
  close(): Promise<unknown>;
  /** Closes the client immediately. */
  destroy(): void;
}

/** Creates the plain client and the client under test (`subject`) from the same options. */
export interface ParityHarness<Options> {
  readonly name: string;
  plain(deployment: SentinelDeployment, options: Options): ParityClient;
  subject(deployment: SentinelDeployment, options: Options): ParityClient;
}

/** The master name and sentinels that both clients connect to. */
export interface SentinelDeployment {
  readonly name: string;
  readonly sentinels: readonly Address[];
}

/** What happens to the deployment while the clients write. */
export type ParityScenario = 'late start' | 'planned failover' | 'crash' | 'hang' | 'no master';

/** A set of options that applications use. */
export interface OptionSet<Options> {
  readonly title: string;
  readonly options: Options;
  /** The scenarios in which your client differs on purpose, each with the reason. These are not compared. */
  readonly differs?: Readonly<Partial<Record<ParityScenario, string>>> | undefined;
}

/** How one client did in one scenario. Durations are in milliseconds; `undefined` means never. */
export interface RunResult {
  /** The time until `start()` resolved or rejected, and its error. */
  readonly startMs: number | undefined;
  readonly startError: string | undefined;
  readonly acknowledged: number;
  /** Acknowledged writes that the final master does not have. */
  readonly lost: number;
  readonly failed: number;
  /** The time from the fault to the first failed write. */
  readonly failsAfterMs: number | undefined;
  readonly firstError: string | undefined;
  /** The longest time in which no write was acknowledged. */
  readonly gapMs: number;
  /** Whether a write succeeded at the end of the scenario. */
  readonly works: boolean;
  /** How long `close()` took. */
  readonly closeMs: number | undefined;
}
