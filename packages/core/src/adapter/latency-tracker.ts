/** For how long a slow command counts: a client that has sent one is likely to send more. */
const rememberedMs = 10_000;

/** A command that takes longer is not slow: it waits, as `BLPOP` does. */
const longestCountedMs = 1000;

interface AnswerTime {
  readonly tookMs: number;
  readonly at: number;
}

/** How long a server takes to answer, from the first command after its last answer on. */
export class LatencyTracker {
  #askedAt: number | undefined;
  #slowest: AnswerTime | undefined;

  /** The longest recent time; 0 if there is none. */
  slowestMs(at: number): number {
    const slowest = this.#slowest;
    return slowest && at - slowest.at < rememberedMs ? slowest.tookMs : 0;
  }

  asked(at: number): void {
    this.#askedAt ??= at;
  }

  /** `unreadMs`: for how long the answer may have been there before the process read it. */
  answered(at: number, unreadMs: () => number): void {
    if (this.#askedAt === undefined) return;
    const untilReadMs = at - this.#askedAt;
    this.#askedAt = undefined;
    this.note(untilReadMs, at, unreadMs);
  }

  /** For clients that know of each command how long it took. */
  note(untilReadMs: number, at: number, unreadMs: () => number): void {
    const slowestMs = this.slowestMs(at);
    if (untilReadMs < slowestMs) return;
    const tookMs = untilReadMs - unreadMs();
    if (tookMs <= longestCountedMs && tookMs >= slowestMs) this.#slowest = { tookMs, at };
  }
}
