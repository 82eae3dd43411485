import { setTimeout as sleep } from 'node:timers/promises';
import type { Follower, Resolver, SwitchmasterError } from '@switchmaster/core';
import { closed, step, type Breaker, type BreakerInput, type BreakerSettings } from './breaker.ts';
import type { Connection } from '../redis/client.ts';
import type { Journal } from '../journal/journal.ts';
import type { Layout } from '../layout/layout.ts';
import { RequestQueue } from '../redis/request-queue.ts';
import { asStoreError, isFromWorkingMaster, isPermanentServerError } from '../redis/server-errors.ts';
import { Replayer } from '../journal/replayer.ts';

/** Returned instead of a reply when the command was skipped, was rejected or timed out. */
const failed: unique symbol = Symbol('failed');

export function isReply(reply: unknown): boolean {
  return reply !== failed;
}

export interface ProtectedConnectionOptions {
  readonly source: Connection | Promise<Connection>;
  readonly resolver: Resolver | undefined;
  readonly journal: Journal;
  readonly layout: Layout;
  readonly breaker: BreakerSettings;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  readonly clearTimeoutMs: number;
}

export interface ProtectedConnectionListener {
  state(state: Breaker['state']): void;
  /** Called for each failure while the breaker is closed. */
  error(error: SwitchmasterError): void;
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
  readonly #unfollow: readonly (() => void)[];
  #breaker: Breaker = closed;
  #attempt = 0;
  #inFlight = 0;
  #onIdle: (() => void) | undefined;
  #lastReplyAt = 0;
  /** Whether the connection was lost or the master changed since the breaker last closed. */
  #mayHaveNewMaster = false;
  /** Whether all failovers since the breaker last closed were lossless. `undefined` if there was none. */
  #wasLossless: boolean | undefined;
  #isFlushing = false;
  #timer: NodeJS.Timeout | undefined;
  #isDisconnected = false;

  constructor(options: ProtectedConnectionOptions, listener: ProtectedConnectionListener) {
    this.#options = options;
    this.#listener = listener;
    const { source, resolver, readTimeoutMs, writeTimeoutMs, clearTimeoutMs } = options;
    this.queue = new RequestQueue(source, Math.min(readTimeoutMs, writeTimeoutMs, clearTimeoutMs), {
      ready: () => this.#dispatch('ready'),
      lost: () => this.#dispatch('lost'),
      late: () => this.#dispatch('late'),
    });
    this.#replayer = new Replayer({
      ...options,
      queue: this.queue,
      timeoutMs: writeTimeoutMs,
      onRejected: (error) => this.#listener.error(error),
    });
    this.#unfollow = resolver ? this.#follow(resolver) : [];
  }

  get state(): Breaker['state'] {
    return this.#breaker.state;
  }

  get replayed(): number {
    return this.#replayer.count;
  }

  /** Whether commands are being sent to Redis. */
  get isAvailable(): boolean {
    return this.#breaker.state === 'closed' && !this.#isDisconnected;
  }

  get isDisconnected(): boolean {
    return this.#isDisconnected;
  }

  /** Resolves with the reply or {@link failed}. Never rejects. */
  request(command: readonly string[], timeoutMs: number): Promise<unknown> {
    return this.requestFor(command, timeoutMs, (reply) => reply);
  }

  /** Like `request().then(use)`, but allocates one promise fewer. */
  requestFor<T>(command: readonly string[], timeoutMs: number, use: (reply: unknown) => T): Promise<T> {
    if (this.#isBypassed(timeoutMs)) return Promise.resolve(this.#bypass()).then(use);
    this.#inFlight++;
    // Not `async`: a suspended function uses more memory, and 100,000 requests can be pending at once.
    return this.queue.request(command, timeoutMs).then(
      (reply) => {
        this.#succeeded();
        this.#settled();
        return use(reply);
      },
      (error: unknown) => {
        const reply = this.#failed(error, command);
        this.#settled();
        // Defer `use` until the breaker has seen all the failures of this event-loop iteration.
        return Promise.resolve(reply).then(use);
      },
    );
  }

  /** Pipelines the commands and returns one result for each, as {@link request} does. */
  async requestAll(commands: readonly (readonly string[])[], timeoutMs: number): Promise<readonly unknown[]> {
    if (this.#isBypassed(timeoutMs)) return commands.map(() => this.#bypass());
    this.#inFlight++;
    try {
      const replies = await this.queue.requestAll(commands, timeoutMs);
      this.#succeeded();
      return replies.map((reply, at) =>
        reply instanceof Error ? this.#failed(reply, commands[at] ?? []) : reply,
      );
    } catch (error) {
      return commands.map((command) => this.#failed(error, command));
    } finally {
      this.#settled();
    }
  }

  /**
   * Deletes the journal's keys in the next event-loop iteration, so that simultaneous failures are batched.
   * The deletes are sent after the timed-out writes on the same connection, so they also remove values that
   * Redis stores late.
   */
  async flush(): Promise<void> {
    if (this.#isFlushing || !this.isAvailable) return;
    this.#isFlushing = true;
    await new Promise((resolve) => setImmediate(resolve));
    const result = this.isAvailable ? await this.#replayer.replay() : undefined;
    // Do not repeat refused deletes for each further write that is refused.
    if (result === 'refused') await sleep(this.#options.breaker.retryMs, undefined, { ref: false });
    this.#isFlushing = false;
    if (result === 'failed') this.#dispatch('failure');
    this.#schedule();
  }

  /** Emits an error, unless the breaker is open and the outage has already been reported. */
  report(error: unknown, operation: string): void {
    if (this.isAvailable) this.#listener.error(asStoreError(error, operation));
  }

  /** Stops accepting commands, and waits until those in flight get a reply or time out. */
  async close(): Promise<void> {
    this.#isDisconnected = true;
    this.#attempt++;
    clearTimeout(this.#timer);
    for (const unfollow of this.#unfollow) unfollow();
    this.queue.close();
    if (this.#inFlight === 0) return;
    await new Promise<void>((resolve) => {
      this.#onIdle = resolve;
    });
  }

  #follow(resolver: Resolver): readonly (() => void)[] {
    const follower: Follower = {
      hold: () => this.#dispatch('hold'),
      move: () => {
        this.queue.masterChanged();
        this.#dispatch('move');
      },
      release: () => this.#dispatch('release'),
    };
    return [
      resolver.follow(follower),
      resolver.on('switch', ({ from, lossless = false }) => {
        if (from) this.#wasLossless = lossless && this.#wasLossless !== false;
      }),
    ];
  }

  #isBypassed(timeoutMs: number): boolean {
    return this.#isDisconnected || (!this.isAvailable && this.queue.hasNoReplyFor(timeoutMs));
  }

  #bypass(): typeof failed {
    this.counts.bypassed++;
    return failed;
  }

  #succeeded(): void {
    this.#lastReplyAt = performance.now();
    this.#dispatch('success', this.#lastReplyAt);
  }

  #failed(error: unknown, command: readonly string[]): typeof failed {
    this.counts.failures++;
    this.#recordFailure(error, command);
    return failed;
  }

  #settled(): void {
    if (--this.#inFlight === 0) this.#onIdle?.();
  }

  #recordFailure(error: unknown, [command = '']: readonly string[]): void {
    this.report(error, command);
    if (isPermanentServerError(error)) return;
    const { resolver } = this.#options;
    const master = resolver?.topology.master;
    if (this.isAvailable && master) resolver.suspect(master, error);
    if (!isFromWorkingMaster(error)) this.#dispatch('failure');
  }

  #dispatch(input: BreakerInput, now: number = performance.now()): void {
    if (this.#isDisconnected) return;
    if (input === 'lost' || input === 'move') this.#mayHaveNewMaster = true;
    const before = this.#breaker;
    this.#breaker = step(before, input, now, this.#options.breaker);
    if (this.#breaker === before) return;
    this.#schedule();
    if (this.#breaker.state !== before.state) this.#listener.state(this.#breaker.state);
    if (this.#breaker.state === 'recovering') void this.#recover();
    if (this.isAvailable) {
      this.#mayHaveNewMaster = false;
      this.#wasLossless = undefined;
    }
    this.queue.hold(!this.isAvailable);
  }

  async #recover(): Promise<void> {
    const attempt = ++this.#attempt;
    // The resolver notifies its followers one by one, so the client may not have left the old master yet.
    await new Promise((resolve) => setImmediate(resolve));
    if (attempt !== this.#attempt) return;
    const { journal } = this.#options;
    if (this.#mayHaveNewMaster)
      journal.requeueRecentDeletes(
        this.#lastReplyAt,
        this.#wasLossless === true ? 'lossless' : 'maybe-lossy',
      );
    const result = await this.#replayer.replay({ probe: true });
    // A newer attempt may have closed the breaker. If this older attempt failed, its keys are back in the
    // journal, so schedule a flush.
    if (attempt !== this.#attempt) return this.#schedule();
    this.#dispatch(result === 'failed' ? 'unrecovered' : 'recovered');
  }

  /** Handles the retry timer. It sets the timer again, because a timer can fire slightly before `retryAt`. */
  #tick(): void {
    this.#dispatch('tick');
    this.#schedule();
  }

  /** Schedules the next recovery attempt if the breaker is open, or the next journal flush if it is closed. */
  #schedule(): void {
    clearTimeout(this.#timer);
    const breaker = this.#breaker;
    if (this.#isDisconnected) return;
    if (breaker.state === 'open' && breaker.retryAt < Infinity) {
      const delayMs = Math.max(1, Math.ceil(breaker.retryAt - performance.now()));
      this.#timer = setTimeout(() => this.#tick(), delayMs).unref();
    } else if (breaker.state === 'closed' && this.#options.journal.size > 0) {
      this.#timer = setTimeout(() => void this.flush(), this.#options.breaker.retryMs).unref();
    }
  }
}
