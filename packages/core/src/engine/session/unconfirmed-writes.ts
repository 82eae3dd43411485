import type { Request } from '../protocol/request.ts';

const noReplicas = { wait: Buffer.from(':0\r\n'), waitaof: Buffer.from('*2\r\n:0\r\n:0\r\n') } as const;

/**
 * Keeps `WAIT` and `WAITAOF` from confirming a write that may have been lost with an earlier connection. The new master
 * knows nothing of that write, and would confirm it regardless.
 */
export class UnconfirmedWrites {
  #hasWrittenSinceWait = false;
  /** How many of the next `WAIT` commands were pending at the loss. */
  #pendingWaits = 0;
  /** Whether the client's latest write may have been lost, and no `WAIT` has reported that yet. */
  #isLatestLost = false;

  /** Records a request whose reply the client has received. */
  delivered({ command: { kind, effect } }: Request): void {
    if (effect === 'write' || kind === 'wait') this.#hasWrittenSinceWait = kind !== 'wait';
  }

  /** Records that acknowledged writes may have been lost. `queued` are the requests that have no reply yet. */
  lost(queued: readonly Request[], inTransaction: boolean): void {
    let isOpen = inTransaction;
    let isLost = this.#hasWrittenSinceWait;
    let waits = 0;
    for (const {
      command: { kind, effect },
      retry,
    } of queued) {
      if (kind === 'multi') isOpen = true;
      if (kind === 'exec' || kind === 'discard' || kind === 'reset') isOpen = false;
      isLost ||= effect === 'write' && retry?.reply !== undefined;
      if (kind === 'wait' && !isOpen && !retry?.reply) waits++;
    }
    this.#pendingWaits = isLost ? waits : 0;
    this.#isLatestLost = isLost;
  }

  /** To be called for each request that is sent outside a transaction. Returns the reply of a `WAIT` that must fail. */
  sending({ command: { kind, effect, name } }: Request): Buffer | undefined {
    if (effect === 'write') this.#isLatestLost = false;
    if (kind !== 'wait' || !(this.#isLatestLost || this.#pendingWaits > 0)) return undefined;
    this.#isLatestLost = false;
    this.#pendingWaits = Math.max(0, this.#pendingWaits - 1);
    return noReplicas[name === 'waitaof' ? name : 'wait'];
  }
}
