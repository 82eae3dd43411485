import { argsOf, type Request } from '../protocol/request.ts';

const noReplicas = { wait: Buffer.from(':0\r\n'), waitaof: Buffer.from('*2\r\n:0\r\n:0\r\n') } as const;

/**
 * Keeps `WAIT` and `WAITAOF` from confirming a write that may have been lost with an earlier connection. The new master
 * knows nothing of that write, and would confirm it regardless.
 */
export class UnconfirmedWrites {
  #exist = false;
  /** Whether the client's latest write may have been lost, and no `WAIT` has reported that yet. */
  #isLatestLost = false;

  /** Records that a write was acknowledged to the client. */
  acknowledged(): void {
    this.#exist = true;
  }

  /** Records the reply to a `WAIT` or `WAITAOF`. It confirms the writes only if it has the requested counts. */
  waited(wait: Request, reply: Buffer): void {
    const counts = [...reply.toString('latin1').matchAll(/:(\d+)/g)].map(([, count]) => Number(count));
    const requested = argsOf(wait).slice(1, -1).map(Number);
    if (counts.some(Boolean) && requested.every((count, at) => (counts[at] ?? 0) >= count))
      this.#exist = false;
  }

  /** Records that acknowledged writes may have been lost, and fails each queued `WAIT` that would cover one. */
  lost(queued: readonly Request[] = [], inTransaction: boolean = false): void {
    let isOpen = inTransaction;
    let isLost = this.#exist;
    this.#isLatestLost ||= isLost;
    for (const request of queued) {
      const { kind, effect } = request.command;
      if (kind === 'multi') isOpen = true;
      if (kind === 'exec' || kind === 'discard' || kind === 'reset') isOpen = false;
      isLost ||= effect === 'write' && request.retry?.reply !== undefined;
      if (kind === 'wait' && isLost && !isOpen) fail(request);
    }
  }

  /** To be called for each request that is sent outside a transaction. Fails a `WAIT` for a lost write. */
  sending(request: Request): void {
    if (!this.#isLatestLost) return;
    const { kind, effect } = request.command;
    if (kind === 'wait') fail(request);
    this.#isLatestLost = kind !== 'wait' && effect !== 'write';
  }
}

function fail(wait: Request): void {
  wait.retry = { firstSentAt: 0, reply: noReplicas[wait.command.name === 'waitaof' ? 'waitaof' : 'wait'] };
}
