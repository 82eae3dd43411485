import type { Args } from './calls.ts';

export interface BatchCounter {
  /** Increases each time node-redis begins to write to its socket. */
  readonly batches: number;
}

/**
 * A command in node-redis' queue that can still be replaced. node-redis encodes the arguments only when it writes the
 * command, so a read of them in a later batch also shows that it has left the queue.
 */
export class QueuedCommand {
  readonly args: unknown[];
  isWritten = false;
  #name: unknown;

  constructor(args: Args, counter: BatchCounter) {
    const { batches } = counter;
    this.#name = args[0];
    this.args = Object.defineProperty([...args], 0, {
      get: () => {
        this.isWritten ||= counter.batches !== batches;
        return this.#name;
      },
    });
  }

  replaceWith(name: string): void {
    this.#name = name;
    this.args.length = 1;
  }
}
