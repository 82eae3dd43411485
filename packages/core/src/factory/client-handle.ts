import { LatencyTracker } from '../connection/latency-tracker.ts';
import { StallGate } from '../event-loop/stall-gate.ts';
import { maxTimeToPromotionMs } from '../sentinel-timing.ts';
import type { NodeAddress } from '../address.ts';
import { after, deadline, keepProcessAlive, now } from '../clock.ts';
import { msSinceLastPoll } from '../event-loop/event-loop-lag.ts';
import type { ResultGate } from '../connection/result-gate.ts';

export interface HandleOptions {
  readonly address: NodeAddress;
  /** How many times the master had changed when the client was created. */
  readonly generation: number;
  readonly maxPending: number;
  readonly results: ResultGate;
}

/** Which calls to wait for. A blocking call may never end. */
export type CallSelection = 'all' | 'non-blocking';

/** What {@link ClientHandle.track} rejects with if a closed client has left the call pending. */
export const abandoned: unique symbol = Symbol('abandoned');

/** Tracks one client for one master, and its calls in flight, from creation until close. */
export class ClientHandle<Client> {
  readonly address: NodeAddress;
  readonly generation: number;
  readonly results: ResultGate;
  readonly client: Promise<Client>;
  /** Resolves when the client is created or retired, and rejects if its creation fails. */
  readonly settled: Promise<unknown>;
  /** Set once {@link client} has resolved. */
  ready: { readonly client: Client } | undefined;
  /** How many calls got a reply from the server. */
  replies = 0;
  readonly #maxPending: number;
  readonly #stallGate: StallGate = new StallGate(() => this.#wake());
  readonly #latency: LatencyTracker = new LatencyTracker();
  readonly #idleChecks = new Set<() => void>();
  readonly #rejectors = new Set<(reason: typeof abandoned) => void>();
  #inFlight = 0;
  #blocking = 0;
  #isPaused = false;
  #cancelEarlyHold: (() => void) | undefined;
  #onRetired = (): void => {};
  #wake = (): void => {};

  constructor(client: Promise<Client>, { address, generation, maxPending, results }: HandleOptions) {
    this.address = address;
    this.generation = generation;
    this.results = results;
    this.client = client;
    this.#maxPending = maxPending;
    this.settled = Promise.race([client, new Promise<void>((resolve) => (this.#onRetired = resolve))]);
    this.settled.catch(() => {});
  }

  /** Whether another call may be sent now. */
  get hasCapacity(): boolean {
    if (this.#isPaused || this.#cancelEarlyHold) return false;
    return this.#inFlight < this.#maxPending;
  }

  /** Whether calls must wait until the sentinel events that arrived during an event-loop stall have been read. */
  get isStalled(): boolean {
    return this.#stallGate.blocks();
  }

  /** Resolves when there may be capacity again, or when the client is retired. Supports one caller at a time. */
  nextChange(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve));
  }

  /** Resolves when none of the selected calls is in flight, or after `timeoutMs`. */
  idle(calls: CallSelection, timeoutMs?: number): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        cancelTimeout?.();
        this.#idleChecks.delete(check);
        resolve();
      };
      const check = (): void => {
        if (this.#inFlight === (calls === 'all' ? 0 : this.#blocking)) done();
      };
      const cancelTimeout = timeoutMs === undefined ? undefined : deadline(timeoutMs, done);
      this.#idleChecks.add(check);
      check();
    });
  }

  /** Accepts no calls until `earlierCalls` resolves, so that new calls cannot overtake calls on the previous client. */
  pauseUntil(earlierCalls: Promise<unknown>): void {
    this.#isPaused = true;
    void earlierCalls.finally(() => {
      this.#isPaused = false;
      this.#wake();
    });
  }

  /** Settles like `result`, unless the call is abandoned first. */
  track(result: Promise<unknown>): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#rejectors.add(reject);
      void result.then(resolve, reject).then(() => this.#rejectors.delete(reject));
    });
  }

  /** Abandons the calls that are still in flight after `timeoutMs`. Some libraries never settle them once closed. */
  async abandonCallsAfter(timeoutMs: number, isStillLost: () => boolean = () => true): Promise<void> {
    const releaseProcess = keepProcessAlive();
    await this.idle('all', timeoutMs);
    releaseProcess();
    if (isStillLost()) for (const reject of this.#rejectors) reject(abandoned);
  }

  callStarted(isBlocking: boolean): void {
    this.#inFlight++;
    if (isBlocking) this.#blocking++;
  }

  /** `sentAt` is `undefined` for a blocking call, whose duration says nothing about the server's latency. */
  callEnded(sentAt: number | undefined): void {
    this.#inFlight--;
    if (sentAt === undefined) this.#blocking--;
    this.#wake();
    for (const check of this.#idleChecks) check();
  }

  replyReceived(sentAt: number | undefined): void {
    this.replies++;
    if (sentAt === undefined) return;
    const at = now();
    this.#latency.record(at - sentAt, at, msSinceLastPoll);
  }

  /** Holds calls early if they are too slow to finish before the promotion. See `Follower.prepare`. */
  prepare(finishWithinMs: number): void {
    if (this.#latency.slowestMs(now()) <= finishWithinMs) return;
    this.#cancelEarlyHold?.();
    this.#cancelEarlyHold = after(maxTimeToPromotionMs, () => {
      this.#cancelEarlyHold = undefined;
      this.#wake();
    });
  }

  /** Takes the client out of use, and wakes callers that are waiting for it. */
  retire(): void {
    this.#cancelEarlyHold?.();
    this.#onRetired();
    this.#wake();
  }
}
