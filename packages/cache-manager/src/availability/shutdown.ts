import type { Resolver } from '@switchmaster/core';
import { clock, within } from '../clock.ts';
import type { Recovery } from '../recovery/recovery.ts';
import type { ConnectionState } from '../redis/connection-state.ts';
import { PendingOperations } from './pending-operations.ts';
import { areSentinelsLost, isClosed } from './resolver-status.ts';

/** Counted from the start of the outage, so that several stores share it. It outlasts a crash with `down-after-milliseconds 5000`. */
const maxWaitMs = 15_000;
const retryMs = 100;

export interface ShutdownOptions {
  readonly recovery: Recovery;
  readonly client: ConnectionState;
  readonly resolver: () => Resolver | undefined;
  readonly isAvailable: () => boolean;
  /** Lets the waiting operations fail if Redis has been unavailable for the write timeout. */
  readonly failOverdue: () => void;
  /** Makes one attempt to delete the stale keys. */
  readonly attempt: () => Promise<void>;
  /** Called once if stale keys remain. */
  readonly abandoned: () => void;
  /** The last command has ended. */
  readonly ended: () => Promise<void>;
}

/** Ends a link after its operations and its failed invalidations. While it is `draining`, operations are still accepted. */
export class Shutdown {
  phase: 'running' | 'draining' | 'ended' = 'running';
  operations: PendingOperations = new PendingOperations();
  readonly #options: ShutdownOptions;
  #hasAbandoned = false;

  constructor(options: ShutdownOptions) {
    this.#options = options;
  }

  /** If further operations arrive meanwhile, the link ends after them, in the background. */
  async run(): Promise<void> {
    this.phase = 'draining';
    const started = this.operations;
    const later = (this.operations = new PendingOperations());
    if (!started.isIdle) await this.#finishOperations(started);
    if (this.#options.recovery.hasStaleKeys) await this.#finishInvalidations();
    if (later.wasUsed) return void clock.setImmediate(() => void this.run());
    this.phase = 'ended';
    await this.#options.ended();
  }

  /** Without a sentinel, an operation with a long timeout would wait for a failover that cannot come. */
  async #finishOperations(operations: PendingOperations): Promise<void> {
    const { resolver, failOverdue } = this.#options;
    const idle = operations.untilIdle();
    while (!operations.isIdle) {
      if (areSentinelsLost(resolver())) failOverdue();
      await within(retryMs, idle);
    }
  }

  async #finishInvalidations(): Promise<void> {
    const { recovery, attempt, abandoned } = this.#options;
    const deadline = (recovery.outageAt ?? clock.now()) + maxWaitMs;
    while (recovery.hasStaleKeys && !this.#isClientClosed) {
      await within(Math.max(retryMs, deadline - clock.now()), attempt());
      if (!recovery.hasStaleKeys || clock.now() >= deadline || !this.#mayRecover) break;
      await within(retryMs);
    }
    if (!recovery.hasStaleKeys || this.#hasAbandoned) return;
    this.#hasAbandoned = true;
    abandoned();
  }

  get #isClientClosed(): boolean {
    const { client, resolver } = this.#options;
    return client.hasClientEnded || (!client.usable && isClosed(resolver()));
  }

  /** Without a sentinel, there is no failover to wait for. */
  get #mayRecover(): boolean {
    const { resolver, isAvailable } = this.#options;
    return !areSentinelsLost(resolver()) && (isAvailable() || resolver()?.diagnose()?.permanent !== true);
  }
}
