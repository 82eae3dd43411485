import {
  heldBytesOf,
  holdLimitError,
  isDroppedOnTimeout,
  releaseHeldBytes,
  reserveHeldBytes,
} from '@switchmaster/core/internal';
import type { Batch } from '../internals.ts';
import type { Client } from '../library.ts';
import { infoOf } from './calls.ts';
import type { ConnectionState } from './connection-state.ts';

type Send = () => Promise<unknown>;

/** Limits the memory of the calls that a hold queues. */
export class HoldLimit {
  readonly #client: Client;
  readonly #state: ConnectionState;
  readonly #onRefused: (error: Error) => void;

  constructor(client: Client, state: ConnectionState, onRefused: (error: Error) => void) {
    this.#client = client;
    this.#state = state;
    this.#onRefused = onRefused;
  }

  /** Returns a function like `send` that reserves memory until the call settles, or else refuses the call. */
  guard(commands: Batch, send: Send): Send {
    const bytes = heldBytesOf(commands, commands.length);
    return async () => {
      if (!reserveHeldBytes(bytes)) return await (this.#mayRefuse(commands) ? this.#refuse() : send());
      try {
        return await send();
      } finally {
        releaseHeldBytes(bytes);
      }
    };
  }

  /** A transaction after `WATCH` or `MULTI` is not left incomplete. */
  #mayRefuse(commands: Batch): boolean {
    if (this.#state.isInTransaction || this.#state.isWatching || this.#client.isWatching) return false;
    return commands.every(({ args }) => isDroppedOnTimeout(infoOf(args).kind));
  }

  #refuse(): never {
    const error = holdLimitError();
    this.#onRefused(error);
    throw error;
  }
}
