import { setTimeout as sleep } from 'node:timers/promises';

const maxPerIteration = 16;

/**
 * Resumes only a few programs in each event-loop iteration. Hundreds at once would stall the event loop, and the test
 * would measure that stall instead of the failover.
 */
export class Scheduler {
  readonly #due: (() => void)[] = [];

  async pause(minMs: number): Promise<void> {
    await sleep(minMs);
    await new Promise<void>((resolve) => {
      if (this.#due.push(resolve) === 1) this.#resumeSome();
    });
  }

  #resumeSome(): void {
    setImmediate(() => {
      for (const resume of this.#due.splice(0, maxPerIteration)) resume();
      if (this.#due.length > 0) this.#resumeSome();
    });
  }
}
