import type { Address } from '../wire/address.ts';

/** The part of a client that is used. */
export interface ParityClient {
  /** Connects, and waits for the connection as an application does. */
  start(): Promise<unknown>;
  set(key: string, value: string): Promise<unknown>;
  /** Ends it in the orderly way. */
  close(): Promise<unknown>;
  /** Ends it now. */
  destroy(): void;
}

/** Makes the plain client and yours, with the same options. */
export interface ParityHarness<Options> {
  readonly name: string;
  plain(deployment: SentinelDeployment, options: Options): ParityClient;
  subject(deployment: SentinelDeployment, options: Options): ParityClient;
}

export interface SentinelDeployment {
  readonly name: string;
  readonly sentinels: readonly Address[];
}

/** The situations that a deployment goes through while the clients write. */
export type ParityScenario = 'late start' | 'planned failover' | 'crash' | 'hang' | 'no master';

/** A set of options that applications use. */
export interface OptionSet<Options> {
  readonly title: string;
  readonly options: Options;
  /** Where yours differs on purpose, and the reason. Such a difference is not judged. */
  readonly differs?: Readonly<Partial<Record<ParityScenario, string>>> | undefined;
}

/** The outcome of a client in a situation. Durations are in milliseconds; `undefined` means never. */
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
  /** Whether writes were acknowledged in the end. */
  readonly works: boolean;
  /** How long it took to close it. */
  readonly closeMs: number | undefined;
}
