import { encode } from '../wire/command.ts';
import type { Sort } from './commands.ts';

/** A longer transaction is not kept for the next server. */
const mostBytes = 1024 * 1024;

/** `MULTI` and `WATCH`. The server runs the commands at `EXEC`, so before that another server can queue them as well. */
export class Transaction {
  /** `MULTI` was sent, and no end of the transaction: the server may queue what follows. */
  mayQueue = false;
  /** The commands that the server has queued. */
  #queue: Buffer[] | undefined;
  #bytes = 0;
  /** `lost`: the next server cannot say whether a watched key has changed meanwhile, so the transaction must fail. */
  #watch: 'no' | 'yes' | 'lost' = 'no';

  get isOpen(): boolean {
    return this.#queue !== undefined;
  }

  get isTooLong(): boolean {
    return this.#bytes > mostBytes;
  }

  /** The commands that open the same transaction at another server. */
  get begun(): readonly Buffer[] {
    return this.#queue ? [encode(['MULTI']), ...this.#queue] : [];
  }

  /** A command is about to be sent. Returns whether the transaction that it would run has to fail. */
  ask(sort: Sort): boolean {
    const mustFail = sort === 'exec' && this.mayQueue && this.#watch === 'lost';
    if (sort === 'multi') this.mayQueue = true;
    // Without `MULTI`, the server refuses `EXEC` and `DISCARD`, and goes on watching.
    const endsWatch = this.mayQueue ? ends(sort) : sort === 'unwatch' || sort === 'reset';
    if (ends(sort)) this.mayQueue = false;
    if (endsWatch && this.#watch === 'lost') this.#watch = 'no';
    return mustFail;
  }

  /** The server has carried out a command, or queued it. Returns whether it was queued. */
  answered(sort: Sort, command: Buffer): boolean {
    if (ends(sort)) this.end();
    if (this.#queue) {
      this.#bytes += command.length;
      // A copy, since a view would keep the whole chunk in memory.
      if (!this.isTooLong) this.#queue.push(Buffer.from(command));
      return true;
    }
    if (sort === 'multi') this.#queue = [];
    if (sort === 'watch' && this.#watch === 'no') this.#watch = 'yes';
    if (sort === 'unwatch' && this.#watch === 'yes') this.#watch = 'no';
    return false;
  }

  end(): void {
    this.#queue = undefined;
    this.#bytes = 0;
    if (this.#watch === 'yes') this.#watch = 'no';
  }

  /** The client leaves its server. */
  leave(): void {
    if (this.#watch === 'yes') this.#watch = 'lost';
  }
}

function ends(sort: Sort): boolean {
  return sort === 'exec' || sort === 'discard' || sort === 'reset';
}
