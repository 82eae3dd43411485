import type { Request } from '../protocol/request.ts';

const noReplicas = { wait: Buffer.from(':0\r\n'), waitaof: Buffer.from('*2\r\n:0\r\n:0\r\n') } as const;

/**
 * Answers the queued `WAIT` and `WAITAOF` commands with zero if they follow a write that an earlier connection
 * acknowledged. That write may have been lost, and the new master would confirm it regardless.
 */
export function failQueuedWaits(
  requests: readonly Request[],
  session: { readonly inTransaction: boolean; readonly hasWrittenSinceWait: boolean },
): void {
  let { inTransaction, hasWrittenSinceWait } = session;
  for (const request of requests) {
    const { kind, name, effect } = request.command;
    if (kind === 'multi') inTransaction = true;
    if (kind === 'exec' || kind === 'discard' || kind === 'reset') inTransaction = false;
    hasWrittenSinceWait ||= effect === 'write' && request.retry?.reply !== undefined;
    if (kind === 'wait' && hasWrittenSinceWait && !inTransaction)
      request.retry = { firstSentAt: 0, reply: noReplicas[name === 'waitaof' ? name : 'wait'] };
  }
}
