import type { VirtualClock } from './clock.ts';

/** A readable log of a history, with one line per event. */
export class Trace {
  readonly lines: string[] = [];
  readonly #clock: VirtualClock;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  log(who: string, what: string): void {
    this.lines.push(`${this.#clock.now.toFixed(2).padStart(9)}  ${who.padEnd(9)} ${what}`);
  }
}
