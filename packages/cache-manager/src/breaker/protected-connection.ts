import type { Resolver, SwitchmasterError } from '@switchmaster/core';
import { remainingPublishDelayMs } from '@switchmaster/core/internal';
import { clock, within } from '../clock.ts';
import { closed, step, type Breaker, type BreakerInput, type BreakerSettings } from './breaker.ts';
import type { Connection } from '../redis/client.ts';
import type { Journal } from '../journal/journal.ts';
import type { Layout } from '../layout/layout.ts';
import type { KeyPrefixes } from '../redis/key-prefix.ts';
import { RequestQueue } from '../redis/request-queue.ts';
import { asStoreError, isFromWorkingMaster, isPermanentServerError } from '../redis/server-errors.ts';
import { Replayer, type ReplayResult } from '../recovery/replayer.ts';
import { LossDetector } from '../recovery/loss-detector.ts';
import { NotSentError, type RequestOptions } from '../redis/request.ts';
import { Failure } from '../redis/failure.ts';
import { followFailovers } from './follow-failovers.ts';
import { PendingOperations } from './pending-operations.ts';

/** How long after the start of an outage `close()` waits for failed invalidations. It outlasts a crash with `down-after-milliseconds 5000`. */
const maxCloseWaitMs = 15_000;
const closeRetryMs = 100;

export interface ProtectedConnectionOptions {
  readonly source: Connection | Promise<Connection>;
  /** A client that owns its resolver creates another one if it connects again after it was closed. */
  readonly resolver: () => Resolver | undefined;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly prefixes: KeyPrefixes;
  readonly breaker: BreakerSettings;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
  /** How long operations wait for the first connection, in addition to their timeouts. */
  readonly connectMs: number;
  readonly hasDiscoveryFailed: () => boolean;
  /** Whether the resolver has an error that waiting does not fix. */
  readonly hasFailedPermanently: () => boolean;
  readonly windowMs: number;
  /** Whether every sentinel is unreachable. There is then no failover to wait for. */
  readonly areSentinelsLost: () => boolean;
  readonly throwsOnErrors: () => boolean;
}

export interface ProtectedConnectionListener {
  state(state: Breaker['state']): void;
  /** Called for each failure while the breaker is closed. */
  error(error: SwitchmasterError): void;
  /** Called for the first failure while the breaker is not closed, and not again until a command has succeeded. */
  outage(): void;
  /** Called for the other failures while the breaker is not closed. */
  stillFailing(): void;
  /** An invalidation has failed, or a failover may have lost one. */
  pending(): void;
  /** The connection is closing, and has stopped waiting for its invalidations. */
  abandoned(): void;
  /** The last command has ended, so the client is no longer needed. */
  closed(): Promise<void>;
}

/**
 * The store's connection to Redis, behind a circuit breaker. While the breaker is not closed, commands wait
 * until they time out, and once Redis has not replied for that long, new commands are skipped immediately.
 * The breaker closes again after the journal (the keys whose deletion is pending) has been replayed on the
 * master, or the master has refused the deletes. Keys that remain in the journal are misses.
 */
export class ProtectedConnection {
  readonly queue: RequestQueue;
  readonly counts = { failures: 0, bypassed: 0 };
  readonly #options: ProtectedConnectionOptions;
  readonly #listener: ProtectedConnectionListener;
  readonly #replayer: Replayer;
  readonly #lossDetector: LossDetector;
  #followed: { readonly resolver: Resolver; readonly unfollow: () => void } | undefined;
  /** Since when Redis has been unavailable, or has refused an invalidation. */
  #outageAt: number | undefined;
  #hasAbandoned = false;
  #breaker: Breaker = closed;
  #attempt = 0;
  #recovery: Promise<void> | undefined;
  #pending = new PendingOperations();
  #isFlushing = false;
  #isOutageReported = false;
  #timer: NodeJS.Timeout | undefined;
  #refusalTimer: NodeJS.Timeout | undefined;
  /** Independent of the breaker, whose state `closed` means healthy. */
  #phase: 'running' | 'ending' | 'ended' = 'running';

  constructor(options: ProtectedConnectionOptions, listener: ProtectedConnectionListener) {
    this.#options = options;
    this.#listener = listener;
    const { source, readTimeoutMs, writeTimeoutMs, clearTimeoutMs } = options;
    const { connectMs, hasDiscoveryFailed } = options;
    this.queue = new RequestQueue(source, Math.min(readTimeoutMs, writeTimeoutMs, clearTimeoutMs), {
      ready: () => {
        this.#dispatch('ready');
        // A client that is already connected gets here before the queue exists.
        queueMicrotask(() => {
          this.#follow();
          this.#lossDetector.connected();
        });
      },
      lost: (cause) => {
        this.#lossDetector.masterMayHaveChanged(cause === 'moved' ? 'client' : 'disconnect');
        this.#dispatch('lost');
      },
      late: () => this.#dispatch('late'),
    });
    // Operations wait behind the application's messages on the same client, whose resolver the store may not know.
    this.queue.clock.stopWhile(() => remainingPublishDelayMs() > 0);
    this.queue.clock.stopWhile(() => this.queue.state.isStarting && !hasDiscoveryFailed(), connectMs);
    this.#replayer = new Replayer({
      ...options,
      queue: this.queue,
      timeoutMs: writeTimeoutMs,
      onRejected: (error) => this.#listener.error(error),
    });
    this.#lossDetector = new LossDetector({
      ...options,
      queue: this.queue,
      timeoutMs: writeTimeoutMs,
      isAvailable: () => this.isAvailable,
      isWritable: () => this.#isWritable,
    });
    this.#follow();
  }

  get state(): Breaker['state'] {
    return this.#breaker.state;
  }

  get replayed(): number {
    return this.#replayer.count;
  }

  /** Whether commands are being sent to Redis. */
  get isAvailable(): boolean {
    return this.#breaker.state === 'closed' && !this.hasEnded;
  }

  get isIdle(): boolean {
    return this.#pending.isIdle;
  }

  get hasPendingInvalidations(): boolean {
    return this.#options.journal.stale.size > 0;
  }

  /** True until {@link close} is called. */
  get isRunning(): boolean {
    return this.#phase === 'running';
  }

  /** Whether {@link close} has finished. Until then, commands are accepted. */
  get hasEnded(): boolean {
    return this.#phase === 'ended';
  }

  /** Whether a command with this timeout would fail at once. */
  isBypassed(timeoutMs: number): boolean {
    return !this.isAvailable && this.queue.hasNoReplyFor(timeoutMs);
  }

  /** Resolves with the reply or a {@link Failure}. Never rejects. */
  request(command: readonly string[], timeoutMs: number): Promise<unknown> {
    return this.requestFor(command, timeoutMs, (reply) => reply);
  }

  /** Like `request().then(use)`, but allocates one promise fewer. */
  requestFor<T>(
    command: readonly string[],
    timeoutMs: number,
    use: (reply: unknown) => T | Promise<T>,
    options?: RequestOptions,
  ): Promise<T> {
    const pending = this.#pending.begin();
    const finish = (reply: unknown): T | Promise<T> => {
      pending.end();
      return use(reply);
    };
    if (this.isBypassed(timeoutMs)) return Promise.resolve(this.#bypass(command)).then(finish);
    // Not `async`: a suspended function uses more memory, and 100,000 requests can be pending at once.
    return this.queue.request(command, timeoutMs, options).then(
      (reply) => {
        this.#succeeded();
        return finish(reply);
      },
      (error: unknown) => {
        const reply = this.#failed(error, command);
        // Defer `use` until the breaker has seen all the failures of this event-loop iteration.
        return Promise.resolve(reply).then(finish);
      },
    );
  }

  /** Pipelines the commands and returns one result for each, as {@link request} does. */
  async requestAll(
    commands: readonly (readonly string[])[],
    timeoutMs: number,
    options?: RequestOptions,
  ): Promise<readonly unknown[]> {
    if (this.isBypassed(timeoutMs)) return commands.map((command) => this.#bypass(command));
    const pending = this.#pending.begin();
    try {
      const replies = await this.queue.requestAll(commands, timeoutMs, options);
      this.#succeeded();
      return replies.map((reply, at) =>
        reply instanceof Error ? this.#failed(reply, commands[at] ?? []) : reply,
      );
    } catch (error) {
      return commands.map((command) => this.#failed(error, command));
    } finally {
      pending.end();
    }
  }

  /** Runs an operation of several steps, for which {@link close} waits. */
  async track<T>(operation: () => Promise<T>): Promise<T> {
    const pending = this.#pending.begin();
    try {
      return await operation();
    } finally {
      pending.end();
    }
  }

  /**
   * Deletes the journal's keys in the next event-loop iteration, so that simultaneous failures are batched.
   * The deletes are sent after the timed-out writes on the same connection, so they also remove values that
   * Redis stores late.
   */
  async flush(): Promise<void> {
    if (this.hasPendingInvalidations) {
      this.#outageAt ??= clock.now();
      this.#listener.pending();
    }
    if (this.#isFlushing || !this.#isWritable) return;
    this.#isFlushing = true;
    await new Promise((resolve) => clock.setImmediate(resolve));
    const result = this.#isWritable ? await this.#replayer.replay() : undefined;
    // Do not repeat refused deletes for each further write that is refused.
    if (result === 'refused')
      await new Promise((resolve) => {
        this.#refusalTimer = clock.setTimeout(resolve, this.#options.breaker.retryMs).unref();
      });
    this.#isFlushing = false;
    if (result === 'failed') this.#dispatch('failure');
    if (result === 'done' && this.isAvailable) this.#outageAt = undefined;
    this.#schedule();
  }

  /** Waits as a write would: for the end of a hold and of any replay in flight, or else until its timeout. */
  async waitForFailover(): Promise<void> {
    await this.queue.request(['PING'], this.#options.writeTimeoutMs).catch(() => {});
  }

  /** Reports each failure while the breaker is closed. After that, it reports only the outage. */
  report(error: unknown, operation: string): void {
    if (this.isAvailable) return this.#listener.error(asStoreError(error, operation));
    if (this.hasEnded) return;
    if (this.#isOutageReported || !this.queue.state.hasConnected) return this.#listener.stillFailing();
    this.#isOutageReported = true;
    this.#listener.outage();
  }

  /**
   * Waits for the operations that have started, and for pending invalidations. If further operations arrive meanwhile,
   * the connection closes after them, in the background.
   */
  async close(): Promise<void> {
    this.#phase = 'ending';
    const started = this.#pending;
    const later = (this.#pending = new PendingOperations());
    await started.untilIdle();
    if (this.hasPendingInvalidations && !(await this.#finishInvalidations()) && !this.#hasAbandoned) {
      this.#hasAbandoned = true;
      this.#listener.abandoned();
    }
    if (later.wasUsed) {
      clock.setImmediate(() => void this.close());
      return;
    }
    this.#phase = 'ended';
    this.#attempt++;
    clock.clearTimeout(this.#timer);
    clock.clearTimeout(this.#refusalTimer);
    this.#followed?.unfollow();
    this.#lossDetector.close();
    this.queue.close();
    await this.#listener.closed();
  }

  get #isWritable(): boolean {
    return this.isAvailable && !this.queue.areWritesHeld;
  }

  #follow(): void {
    const resolver = this.#options.resolver();
    const previous = this.#followed;
    if (this.hasEnded || !resolver || resolver === previous?.resolver || resolver.topology.phase === 'closed')
      return;
    previous?.unfollow();
    // The previous resolver may have closed during a hold.
    this.#dispatch('release');
    this.queue.holdWrites(false);
    const unfollow = followFailovers(resolver, {
      queue: this.queue,
      lossDetector: this.#lossDetector,
      isAvailable: () => this.isAvailable,
      dispatch: (input) => this.#dispatch(input),
      flush: () => void this.flush(),
    });
    this.#followed = { resolver, unfollow };
  }

  /** Resolves with `false` if invalidations remain. */
  async #finishInvalidations(): Promise<boolean> {
    const { hasFailedPermanently, areSentinelsLost } = this.#options;
    const deadline = (this.#outageAt ?? clock.now()) + maxCloseWaitMs;
    while (this.hasPendingInvalidations) {
      const isClosed =
        this.queue.state.hasClientEnded || (!this.queue.state.usable && this.#isResolverClosed);
      if (isClosed) return false;
      await within(Math.max(closeRetryMs, deadline - clock.now()), this.#replayNow());
      if (!this.hasPendingInvalidations) break;
      if (clock.now() >= deadline || areSentinelsLost() || (!this.isAvailable && hasFailedPermanently()))
        return false;
      await within(closeRetryMs);
    }
    return true;
  }

  get #isResolverClosed(): boolean {
    return this.#options.resolver()?.topology.phase === 'closed';
  }

  /** Makes one attempt, without the breaker's retry delay. */
  async #replayNow(): Promise<void> {
    this.#dispatch('late');
    await this.#recovery;
    await this.waitForFailover();
    if (this.#isWritable && (await this.#replayer.replay()) === 'done') await this.#replayer.clearRanges();
  }

  #bypass([name = '']: readonly string[]): Failure {
    this.counts.bypassed++;
    this.report(undefined, name);
    return new Failure(name);
  }

  #succeeded(): void {
    const now = clock.now();
    this.#lossDetector.replied(now);
    if (this.isAvailable) this.#isOutageReported = false;
    this.#dispatch('success', now);
  }

  #failed(error: unknown, command: readonly string[]): Failure {
    this.counts.failures++;
    this.#recordFailure(error, command);
    return new Failure(command[0] ?? '', error);
  }

  #recordFailure(error: unknown, [command = '']: readonly string[]): void {
    this.report(error, command);
    if (isPermanentServerError(error) || (error instanceof NotSentError && this.queue.areWritesHeld)) return;
    const resolver = this.#followed?.resolver;
    const master = resolver?.topology.master;
    if (this.isAvailable && master) resolver.suspect(master, error);
    if (!isFromWorkingMaster(error)) this.#dispatch('failure');
  }

  #dispatch(input: BreakerInput, now: number = clock.now()): void {
    if (this.hasEnded) return;
    const before = this.#breaker;
    this.#breaker = step(before, input, now, this.#options.breaker);
    if (this.#breaker === before) return;
    if (!this.isAvailable) this.#outageAt ??= now;
    this.#schedule();
    if (this.#breaker.state !== before.state) this.#listener.state(this.#breaker.state);
    if (this.#breaker.state === 'recovering') this.#recovery = this.#recover();
    if (input === 'recovered' && !this.queue.areWritesHeld) this.queue.resumeTimeouts();
    this.queue.hold(!this.isAvailable);
  }

  async #recover(): Promise<void> {
    const attempt = ++this.#attempt;
    // The resolver notifies its followers one by one, so the client may not have left the old master yet.
    await new Promise((resolve) => clock.setImmediate(resolve));
    if (attempt !== this.#attempt) return;
    const result = (await this.#lossDetector.check()) ? await this.#replayOrDefer() : 'failed';
    // A newer attempt may have closed the breaker. If this older attempt failed, its keys are back in the
    // journal, so schedule a flush.
    if (attempt !== this.#attempt) return this.#schedule();
    if (result === 'done' || (!this.hasPendingInvalidations && result !== 'failed'))
      this.#outageAt = undefined;
    this.#dispatch(result === 'failed' ? 'unrecovered' : 'recovered');
  }

  /** While writes are held, the resolver has verified the master, and the journal's keys stay misses. */
  async #replayOrDefer(): Promise<ReplayResult> {
    return this.queue.areWritesHeld ? 'refused' : await this.#replayer.replay({ probe: true });
  }

  /** Handles the retry timer. It sets the timer again, because a timer can fire slightly before `retryAt`. */
  #tick(): void {
    this.#dispatch('tick');
    this.#schedule();
  }

  /** Schedules the next recovery attempt if the breaker is open, or the next journal flush if it is closed. */
  #schedule(): void {
    clock.clearTimeout(this.#timer);
    const breaker = this.#breaker;
    if (this.hasEnded) return;
    if (this.hasPendingInvalidations) this.#listener.pending();
    if (breaker.state === 'open' && breaker.retryAt < Infinity) {
      const delayMs = Math.max(1, Math.ceil(breaker.retryAt - clock.now()));
      this.#timer = clock.setTimeout(() => this.#tick(), delayMs).unref();
    } else if (breaker.state === 'closed' && this.#options.journal.stale.size > 0) {
      this.#timer = clock.setTimeout(() => void this.flush(), this.#options.breaker.retryMs).unref();
    }
  }
}
