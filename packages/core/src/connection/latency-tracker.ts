/** How long a slow command is remembered. A client that has sent one is likely to send more. */
const rememberedMs = 10_000;

/** A command that takes longer than this is assumed to be blocking, like `BLPOP`, and is ignored. */
const maxLatencyMs = 1000;

interface Sample {
  readonly latencyMs: number;
  readonly at: number;
}

/** Tracks the highest recent latency of a server, measured from the first command after a reply to the next reply. */
export class LatencyTracker {
  #sentAt: number | undefined;
  #slowest: Sample | undefined;

  /** The highest recent latency, or 0 if there is none. */
  slowestMs(at: number): number {
    const slowest = this.#slowest;
    return slowest && at - slowest.at < rememberedMs ? slowest.latencyMs : 0;
  }

  sent(at: number): void {
    this.#sentAt ??= at;
  }

  /** `unreadMs` returns how long the reply may have waited in the socket before it was read. */
  received(at: number, unreadMs: () => number): void {
    if (this.#sentAt === undefined) return;
    const elapsedMs = at - this.#sentAt;
    this.#sentAt = undefined;
    this.record(elapsedMs, at, unreadMs);
  }

  /** For callers that measure each command themselves. */
  record(elapsedMs: number, at: number, unreadMs: () => number): void {
    const slowestMs = this.slowestMs(at);
    if (elapsedMs < slowestMs) return;
    const latencyMs = elapsedMs - unreadMs();
    if (latencyMs <= maxLatencyMs && latencyMs >= slowestMs) this.#slowest = { latencyMs, at };
  }
}
