import type { Sort } from './commands.ts';

/** A command whose answer has to be read. */
export interface Noted {
  readonly sort: Sort;
  readonly words: readonly string[];
  /** As it was sent. */
  readonly bytes: Buffer;
  /** `DISCARD` was sent in place of this `EXEC`. */
  readonly mustFail: boolean;
  /** How many answers are missing; `undefined` before the first. */
  missing?: number;
}

/** The commands that a server has not answered, in order. Most are only counted. */
export class Asked {
  readonly #noted: { readonly command: Noted; before: number }[] = [];
  /** How many counted commands follow the last noted command. */
  #last = 0;

  get isEmpty(): boolean {
    return this.#last === 0 && this.#noted.length === 0;
  }

  /** How many of the next answers need not be read. */
  get unread(): number {
    return this.#noted[0]?.before ?? this.#last;
  }

  /** The noted command that is answered next. */
  get next(): Noted | undefined {
    const first = this.#noted[0];
    return first?.before === 0 ? first.command : undefined;
  }

  count(): void {
    this.#last++;
  }

  note(command: Noted): void {
    this.#noted.push({ command, before: this.#last });
    this.#last = 0;
  }

  /** The server has answered so many counted commands. */
  answered(count: number): void {
    const first = this.#noted[0];
    if (first) first.before -= count;
    else this.#last = Math.max(0, this.#last - count);
  }

  /** Removes the next noted command: it was answered, or not run. */
  shift(): void {
    this.#noted.shift();
  }
}
