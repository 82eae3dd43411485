/** The timeout of one blocking command. */
export interface BlockingTimer {
  /** How long the server has been blocking the command, if it was sent at `sentAt`. */
  elapsedMs(sentAt: number, now: number): number;
  end(now: number): void;
}

/**
 * For adapters that resend blocking commands with their remaining timeout. A server starts the timeout of a command only
 * when the blocking commands before it on the same connection have ended.
 */
export class BlockingOrder {
  #last = { endedAt: -Infinity };

  /** To be called for each blocking command, in the order in which they are sent. */
  add(): BlockingTimer {
    const previous = this.#last;
    const own = (this.#last = { endedAt: Infinity });
    return {
      elapsedMs: (sentAt, now) => Math.max(0, now - Math.max(sentAt, previous.endedAt)),
      end: (now) => void (own.endedAt = now),
    };
  }
}
