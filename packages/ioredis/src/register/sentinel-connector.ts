import type { Socket } from 'node:net';
import { renameOptionsInError } from '@switchmaster/core/adapter';
import { FollowingConnector, type ClientOptions, type Emit } from '../connector.ts';
import { words, type SentinelOptions } from '../sentinel-options.ts';
import { leaseFor } from './leases.ts';

export type SentinelClientOptions = ClientOptions &
  SentinelOptions & { readonly sentinelRetryStrategy?: ((times: number) => unknown) | null | undefined };

/** Replaces ioredis' own connector for Sentinel, and takes the same options. */
export class SentinelConnector extends FollowingConnector {
  readonly #strategy: SentinelClientOptions['sentinelRetryStrategy'];
  /** How often no sentinel named a node, since this attempt began. */
  #rounds = 0;
  #nextRound: NodeJS.Timeout | undefined;
  /** Set when `sentinelRetryStrategy` has ended the client. */
  #end: Error | undefined;

  constructor(options: SentinelClientOptions) {
    super(leaseFor(options), options);
    this.#strategy = options.sentinelRetryStrategy;
  }

  override async connect(emit?: Emit): Promise<Socket> {
    this.#rounds = 0;
    this.#end = undefined;
    const socket = await super.connect(emit);
    clearTimeout(this.#nextRound);
    this.#nextRound = undefined;
    const end = this.#end as Error | undefined;
    if (end) throw end;
    this.firstError &&= renameOptionsInError(this.firstError, words);
    return socket;
  }

  protected override waits(why: Error, emit: Emit): void {
    const error = renameOptionsInError(why, words);
    super.waits(error, emit);
    if (!this.#nextRound) this.#askToGoOn(error);
  }

  /** ioredis asks all sentinels in rounds. `sentinelRetryStrategy` is told their number, and ends the client. */
  #askToGoOn(error: Error): void {
    const delayMs = this.#strategy?.(++this.#rounds);
    if (typeof delayMs === 'number') {
      this.#nextRound = setTimeout(() => this.#askToGoOn(error), delayMs);
    } else {
      this.#end = error;
      this.disconnect();
    }
  }
}
