import { setTimeout as sleep } from 'node:timers/promises';

const maxPerIteration = 16;

/**
 * Lets only a few programs go on in each turn of the event loop. Hundreds at once would make turns so long that no client could
 * hear of a promotion in time.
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
