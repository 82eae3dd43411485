import type { LoggerService } from '@nestjs/common';

type Level = 'log' | 'warn' | 'error';

interface Line {
  readonly at: number;
  readonly suppressed: number;
}

/** Writes the first line of a kind at once, then at most one line in ten seconds, with a count of the skipped lines. */
export class RateLimitedLogger {
  readonly #logger: Pick<LoggerService, Level> | undefined;
  readonly #intervalMs: number;
  readonly #now: () => number;
  readonly #last = new Map<string, Line>();

  /** @param logger `undefined` for silence */
  constructor(
    logger: Pick<LoggerService, Level> | undefined,
    intervalMs = 10_000,
    now: () => number = () => performance.now(),
  ) {
    this.#logger = logger;
    this.#intervalMs = intervalMs;
    this.#now = now;
  }

  /** Writes a line that is never left out. */
  write(level: Level, message: string): void {
    this.#logger?.[level](message);
  }

  /** Writes a line that may come often. Lines of one `kind` share a limit. */
  limited(level: Level, kind: string, message: string): void {
    const last = this.#last.get(kind);
    if (last && this.#now() - last.at < this.#intervalMs) {
      this.#last.set(kind, { at: last.at, suppressed: last.suppressed + 1 });
      return;
    }
    this.#last.set(kind, { at: this.#now(), suppressed: 0 });
    const more = last && last.suppressed > 0 ? ` (${last.suppressed} more like it since the last one)` : '';
    this.write(level, message + more);
  }
}
