/** The commands in flight when a hold begins must finish within this time. */
const drainMs = 5;
/** Commands per millisecond of a healthy master: the initial estimate of the rate, and its upper limit. */
const maxRate = 200;
/**
 * Up to 100 commands in flight may take 40 ms to finish instead of `drainMs`. This is safe because a client whose
 * replies take more than 10 ms is held at least 52 ms before the promotion (see `finishWithinMs()`).
 */
const smallWindow = { commands: 100, drainMs: 40 } as const;
/** One command is running and the next one is already waiting, so the master is never idle. */
const minLimit = 2;
/** The clock's resolution. */
const minRoundTripMs = 0.01;
/**
 * Network jitter or a busy machine delays some replies. The limit is lowered only if all replies are slow for this
 * long.
 */
const slowForMs = 1000;

/** One round trip. The number of replies that arrive during it gives the master's rate. */
interface RoundTrip {
  readonly lastCommand: number;
  readonly since: number;
  readonly replies: number;
  /** A blocking command was in flight, so the duration says nothing about the rate. */
  readonly isBlocked: boolean;
}

/**
 * Limits the commands in flight on one connection. A command that is in flight at a promotion runs on the old master
 * and is lost, so the limit is what the master can finish before then. That is still enough to keep it busy.
 */
export class InFlightWindow {
  #sent = 0;
  /** The sequence number of the last blocking command. */
  #lastBlocking = 0;
  #replies = 0;
  #limit = maxRate * drainMs;
  #roundTrip: RoundTrip | undefined;
  #fastestRoundTripMs = Infinity;
  /** Since when all round trips have been slow, and the highest limit that any of them allows. */
  #slow: { readonly since: number; readonly limit: number } | undefined;

  /** How many more commands may be sent now. */
  get capacity(): number {
    return Math.max(0, this.#limit - this.inFlight);
  }

  get inFlight(): number {
    return this.#sent - this.#replies;
  }

  /** `isBlocking`: at least one of the commands blocks, like `WAIT` or `BLPOP`. */
  sent(commands: number, at: number, isBlocking: boolean = false): void {
    this.#sent += commands;
    if (isBlocking) this.#lastBlocking = this.#sent;
    this.#roundTrip ??= {
      lastCommand: this.#sent,
      since: at,
      replies: this.#replies,
      isBlocked: this.#lastBlocking > this.#replies,
    };
  }

  /**
   * `replies` is the total so far. `unreadMs` returns how long they may have waited in the socket before they were
   * read.
   */
  received(replies: number, at: number, unreadMs: () => number): void {
    this.#replies = replies;
    // Pub/Sub messages arrive without a command.
    this.#sent = Math.max(this.#sent, replies);
    const round = this.#roundTrip;
    if (round === undefined || replies < round.lastCommand) return;
    this.#roundTrip = undefined;
    if (!round.isBlocked) this.#adjustLimit(replies - round.replies, round.since, at, unreadMs);
  }

  #adjustLimit(count: number, since: number, at: number, unreadMs: () => number): void {
    const tookMs = Math.max(at - since, minRoundTripMs);
    this.#fastestRoundTripMs = Math.min(this.#fastestRoundTripMs, tookMs);
    const allowedMs = this.#fastestRoundTripMs * 1.5 + drainMs;
    const rate = Math.min(count / tookMs, maxRate);
    const limit = Math.floor(
      Math.max(minLimit, rate * allowedMs, Math.min(smallWindow.commands, rate * smallWindow.drainMs)),
    );
    if (limit >= this.#limit || tookMs <= allowedMs || tookMs - unreadMs() <= allowedMs) {
      this.#limit = Math.max(this.#limit, limit);
      this.#slow = undefined;
      return;
    }
    this.#slow = { since: this.#slow?.since ?? since, limit: Math.max(this.#slow?.limit ?? 0, limit) };
    if (at - this.#slow.since < slowForMs) return;
    this.#limit = this.#slow.limit;
    this.#slow = undefined;
  }
}
