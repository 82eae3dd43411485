import type { Exchange } from '../exchange.ts';
import type { Request } from '../protocol/request.ts';

const queuedReply = Buffer.from('+QUEUED\r\n');
const errorMarker = 0x2d;

/** If a `MULTI` has no reply, the server may have refused it, and run the following commands at once. */
export function withoutUnconfirmedTransactions(unanswered: readonly Exchange[]): Exchange[] {
  let isUnconfirmed = false;
  return unanswered.map((exchange) => {
    const { sent, session } = exchange;
    if (!session.transaction) isUnconfirmed = sent.command.kind === 'multi';
    else if (isUnconfirmed && sent.command.kind !== 'exec')
      return { ...exchange, session: { ...session, transaction: undefined } };
    return exchange;
  });
}

/**
 * The commands of a transaction may be resent although its `EXEC` is not. An error for one of them would tell the client
 * that the transaction has not run, so the client receives a reply that agrees with that of `EXEC`.
 */
export function hideRefusalsBeforeExec(requeued: readonly Request[]): void {
  let execReply: Buffer | undefined;
  for (const request of requeued.toReversed()) {
    const { command, retry } = request;
    if (command.kind === 'exec') execReply = retry?.reply;
    else if (command.kind === 'multi') execReply = undefined;
    else if (execReply && retry)
      request.retry = { ...retry, replacesError: execReply[0] === errorMarker ? execReply : queuedReply };
  }
}
