import type { Duplex } from 'node:stream';
import { renameOptionsInError } from '@switchmaster/core/internal';
import { FailoverConnector } from '../connector/connector.ts';
import { onClientCreated } from '../constructor-hook.ts';
import type { Emit } from '../move-events.ts';
import type { ClientOptions } from '../options.ts';
import { patchClient } from '../patch.ts';
import { optionNames } from '../sentinel-options.ts';
import { sourceFor } from './leases.ts';

export interface SentinelClientOptions extends ClientOptions {
  readonly sentinelCommandTimeout?: number | undefined;
  readonly sentinelRetryStrategy?: ((times: number) => unknown) | null | undefined;
}

/** Replaces ioredis' own Sentinel connector, and takes the same options. */
export class SentinelConnector extends FailoverConnector {
  declare readonly options: SentinelClientOptions;
  /** How often `sentinelRetryStrategy` was called in this attempt. */
  #rounds = 0;
  #nextRound: NodeJS.Timeout | undefined;
  /** Set when `sentinelRetryStrategy` has ended the client. */
  #finalError: Error | undefined;

  constructor(options: SentinelClientOptions) {
    super(sourceFor(options), options);
    onClientCreated(options, patchClient);
  }

  override async connect(emit?: Emit): Promise<Duplex> {
    this.#rounds = 0;
    this.#finalError = undefined;
    const stream = await super.connect((event, error) =>
      emit?.(event, error && renameOptionsInError(error, optionNames)),
    );
    clearTimeout(this.#nextRound);
    this.#nextRound = undefined;
    const finalError = this.#finalError as Error | undefined;
    if (finalError) throw finalError;
    this.firstError &&= renameOptionsInError(this.firstError, optionNames);
    return stream;
  }

  /** Like ioredis' own connector, keeps waiting for any reason, until `sentinelRetryStrategy` ends the client. */
  protected override onWaiting(reason: Error, emit: Emit): void {
    process.nextTick(emit, 'error', reason);
    if (!this.#nextRound) this.#endRound(renameOptionsInError(reason, optionNames));
  }

  /**
   * Calls `sentinelRetryStrategy`, as ioredis does after it has tried every sentinel. A result that is not a number
   * ends the client.
   */
  #endRound(error: Error): void {
    const { sentinelRetryStrategy: strategy } = this.options;
    const delayMs = typeof strategy === 'function' && strategy.call(this.options, ++this.#rounds);
    if (typeof delayMs === 'number') {
      this.#nextRound = setTimeout(() => this.#endRound(error), delayMs);
    } else {
      this.#finalError = error;
      this.disconnect();
    }
  }
}
