import type { LoggerService } from '@nestjs/common';

type Level = 'log' | 'warn' | 'error';

interface LastMessage {
  readonly at: number;
  readonly suppressed: number;
}

/**
 * Logs the first message of each kind at once, then at most one per interval, with the number of suppressed messages.
 */
export class RateLimitedLogger {
  readonly #logger: Pick<LoggerService, Level> | undefined;
  readonly #intervalMs: number;
  readonly #now: () => number;
  readonly #last = new Map<string, LastMessage>();

  /** @param logger `undefined` disables logging. */
  constructor(
    logger: Pick<LoggerService, Level> | undefined,
    intervalMs = 10_000,
    now: () => number = () => performance.now(),
  ) {
    this.#logger = logger;
    this.#intervalMs = intervalMs;
    this.#now = now;
  }

  get isEnabled(): boolean {
    return this.#logger !== undefined;
  }

  /** Logs without a rate limit. */
  write(level: Level, message: string): void {
    this.#logger?.[level](message);
  }

  /** Logs with a rate limit that all messages of the same `kind` share. */
  limited(level: Level, kind: string, message: string): void {
    const last = this.#last.get(kind);
    if (last && this.#now() - last.at < this.#intervalMs) {
      this.#last.set(kind, { at: last.at, suppressed: last.suppressed + 1 });
      return;
    }
    this.#last.set(kind, { at: this.#now(), suppressed: 0 });
    const more = last && last.suppressed > 0 ? ` (${last.suppressed} similar messages suppressed)` : '';
    this.write(level, message + more);
  }
}
