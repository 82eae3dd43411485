/** How long the master may take for the commands that are unanswered when a hold begins. */
const drainMs = 5;
/** Commands per millisecond of a healthy master: the first guess of the pace, and its upper limit. */
const usualPace = 200;
/**
 * So many commands may take longer: a client whose answers take more than 10 ms is held 52 ms before the promotion at the
 * latest (see `finishWithinMs()`).
 */
const few = { commands: 100, drainMs: 40 } as const;
/** One command that the master runs, and one that is there when it has finished. */
const leastLimit = 2;
/** The clock is not more exact than this. */
const shortestMs = 0.01;
/** A long way, or a busy machine, delays some answers. Where the master is slow, all answers of a second are. */
const slowForMs = 1000;

/** The time from the sending of one command to its answer. The number of answers in that time tells the pace. */
interface Round {
  readonly until: number;
  readonly since: number;
  readonly answered: number;
  /** One of its answers waits by intent. */
  readonly isIdling: boolean;
}

/**
 * How many commands may be unanswered on one connection. A command that is on the wire when a replica is promoted is
 * still run by the old master, and lost; so there are never more than the master answers before that. That number
 * still keeps the master busy.
 */
export class InFlightWindow {
  #sent = 0;
  /** The number of the last command that waits by intent. */
  #lastWaiting = 0;
  #answered = 0;
  #limit = usualPace * drainMs;
  #round: Round | undefined;
  #leastRoundMs = Infinity;
  /** Since when all rounds have been slow, and the highest limit that one of them allows. */
  #slow: { readonly since: number; readonly limit: number } | undefined;
  #isInDoubt = false;

  /** How many more commands may leave now. */
  get room(): number {
    return this.#isInDoubt ? Infinity : Math.max(0, this.#limit - this.unanswered);
  }

  get unanswered(): number {
    return this.#sent - this.#answered;
  }

  /** `isWaiting`: one of them at least waits by intent, as `WAIT` and `BLPOP` do. */
  sent(commands: number, at: number, isWaiting: boolean = false): void {
    this.#sent += commands;
    if (isWaiting) this.#lastWaiting = this.#sent;
    this.#round ??= {
      until: this.#sent,
      since: at,
      answered: this.#answered,
      isIdling: this.#lastWaiting > this.#answered,
    };
  }

  /** `answered` counts from the start. For as long as `unreadMs` the process may not have read what was there. */
  received(answered: number, at: number, unreadMs: () => number): void {
    this.#answered = answered;
    // Messages to a subscriber come without a command.
    this.#sent = Math.max(this.#sent, answered);
    if (this.unanswered === 0) this.#isInDoubt = false;
    const round = this.#round;
    if (round === undefined || answered < round.until) return;
    this.#round = undefined;
    if (!round.isIdling) this.#learn(answered - round.answered, round.since, at, unreadMs);
  }

  /** To be called when answers stay away: some commands have none. There is no limit until all is answered. */
  suspendLimit(): void {
    this.#isInDoubt = true;
  }

  #learn(answers: number, since: number, at: number, unreadMs: () => number): void {
    const tookMs = Math.max(at - since, shortestMs);
    this.#leastRoundMs = Math.min(this.#leastRoundMs, tookMs);
    const allowedMs = this.#leastRoundMs * 1.5 + drainMs;
    const pace = Math.min(answers / tookMs, usualPace);
    const limit = Math.floor(
      Math.max(leastLimit, pace * allowedMs, Math.min(few.commands, pace * few.drainMs)),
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
