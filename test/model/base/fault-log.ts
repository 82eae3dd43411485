import type { VirtualClock } from './clock.ts';

/** Whether a fault disturbs the traffic between two processes. A failed process also affects the pair with itself. */
type Affects = (a: string, b: string) => boolean;

/** When each fault began and ended, so that the judge can tell which writes it may explain. */
export class FaultLog {
  readonly #clock: VirtualClock;
  readonly #faults: { readonly id: string; readonly affects: Affects; readonly from: number; to: number }[] =
    [];

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  get all(): readonly { readonly id: string; readonly from: number }[] {
    return this.#faults;
  }

  begin(id: string, affects: Affects): void {
    this.#faults.push({ id, affects, from: this.#clock.now, to: Infinity });
  }

  /** Ends the faults whose IDs start with `prefix`. */
  end(prefix: string): void {
    for (const fault of this.#faults)
      if (fault.id.startsWith(prefix)) fault.to = Math.min(fault.to, this.#clock.now);
  }

  /** Records a fault without a duration. */
  note(affects: Affects): void {
    this.begin('moment', affects);
    this.end('moment');
  }

  has(a: string, b: string, from: number, to: number, prefix = ''): boolean {
    return this.#faults.some(
      (fault) => fault.id.startsWith(prefix) && fault.from <= to && fault.to >= from && fault.affects(a, b),
    );
  }
}

/** Affects the traffic of one process, or only that with `peer`. */
export function affecting(name: string, peer?: string): Affects {
  return (a, b) => (a === name && (peer ?? b) === b) || (b === name && (peer ?? a) === a);
}
