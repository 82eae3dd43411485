import { setTimeout as sleep } from 'node:timers/promises';

const perTurn = 16;

/**
 * Lets only a few programs go on in each turn of the event loop. Hundreds at once would make turns so long that no client could
 * hear of a promotion in time.
 */
export class Pauses {
  readonly #due: (() => void)[] = [];

  async take(leastMs: number): Promise<void> {
    await sleep(leastMs);
    await new Promise<void>((resolve) => {
      if (this.#due.push(resolve) === 1) this.#endSome();
    });
  }

  #endSome(): void {
    setImmediate(() => {
      for (const goOn of this.#due.splice(0, perTurn)) goOn();
      if (this.#due.length > 0) this.#endSome();
    });
  }
}
