import type { NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { msSinceLastPoll } from '../resolver/event-loop-lag.ts';
import { LatencyTracker } from '../adapter/latency-tracker.ts';
import { promotedMs } from '../adapter/following-connection.ts';
import { StallGate } from '../adapter/stall-gate.ts';

/** A client of one master, from when it is asked for until it is closed, and the calls that it has to answer. */
export class ClientHandle<Client> {
  readonly address: NodeAddress;
  readonly client: Promise<Client>;
  /** Resolves when nobody is to wait for this client any more. */
  readonly left: Promise<void>;
  /** What {@link client} resolved with. */
  ready: { readonly client: Client } | undefined;
  /** How many calls its master has answered. */
  answers = 0;
  /** Whether it was left for another master. */
  isMoved = false;
  readonly #maxPending: number;
  readonly #news: StallGate = new StallGate(() => this.#wake());
  readonly #times: LatencyTracker = new LatencyTracker();
  #pending = 0;
  #cancelHold: (() => void) | undefined;
  #leave = (): void => {};
  #wake = (): void => {};
  #becomeIdle = (): void => {};

  constructor(address: NodeAddress, client: Promise<Client>, maxPending: number) {
    this.address = address;
    this.client = client;
    this.#maxPending = maxPending;
    this.left = new Promise((resolve) => (this.#leave = resolve));
  }

  /** Whether it may be given one more call. */
  get hasRoom(): boolean {
    return !this.#cancelHold && this.#pending < this.#maxPending && !this.#news.mustBeRead;
  }

  /** Resolves when there may be room again, or when the client is left. */
  async room(): Promise<void> {
    const woken = new Promise<void>((resolve) => (this.#wake = resolve));
    await Promise.race([woken, this.left]);
  }

  /** Resolves when it has no call to answer. */
  async idle(): Promise<void> {
    if (this.#pending > 0) await new Promise<void>((resolve) => (this.#becomeIdle = resolve));
  }

  asked(): void {
    this.#pending++;
  }

  /** A call has ended, by an answer of the master or without one. `askedAt`: if its answer tells the master's pace. */
  settled(isAnswered: boolean, askedAt: number | undefined): void {
    this.#pending--;
    if (isAnswered) this.answers++;
    if (isAnswered && askedAt !== undefined) {
      const at = now();
      this.#times.note(at - askedAt, at, msSinceLastPoll);
    }
    this.#wake();
    if (this.#pending === 0) this.#becomeIdle();
  }

  /** See `Follower.prepare`. */
  prepare(finishWithinMs: number): void {
    if (this.#times.slowestMs(now()) <= finishWithinMs) return;
    this.#cancelHold?.();
    this.#cancelHold = after(promotedMs, () => {
      this.#cancelHold = undefined;
      this.#wake();
    });
  }

  leave(): void {
    this.#cancelHold?.();
    this.#leave();
  }
}
