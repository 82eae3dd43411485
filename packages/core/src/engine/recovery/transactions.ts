import { concatUnpooled } from '../../wire/concat-unpooled.ts';
import type { Exchange } from '../exchange.ts';
import type { Request } from '../protocol/request.ts';

const okReply = concatUnpooled([Buffer.from('+OK\r\n')]);
const queuedReply = concatUnpooled([Buffer.from('+QUEUED\r\n')]);
const errorMarker = 0x2d;

/**
 * Marks the commands after an unanswered `MULTI` as outside their transaction, and removes no exchange. The server may have
 * refused the `MULTI`, and run them at once.
 */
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

/** The commands of a transaction may be resent although its `EXEC` is not. Their errors must then be replaced. */
export function hideRefusalsBeforeExec(requeued: readonly Request[]): void {
  const replies = repliesBeforeExec(requeued, ({ retry }) => retry?.reply);
  for (const [at, request] of requeued.entries()) {
    const replacesError = request.command.kind === 'multi' ? undefined : replies[at];
    if (replacesError && request.retry) request.retry = { ...request.retry, replacesError };
  }
}

/**
 * For each command of a transaction whose `EXEC` has a result from an earlier connection, returns a reply that agrees with
 * that result. Any other error would tell the client that the transaction has not run.
 */
export function repliesBeforeExec(
  requests: readonly Request[],
  resultOf: (exec: Request) => Buffer | undefined,
): (Buffer | undefined)[] {
  const replies = requests.map((): Buffer | undefined => undefined);
  let result: Buffer | undefined;
  for (const [at, request] of [...requests.entries()].toReversed()) {
    const { kind } = request.command;
    if (kind === 'exec') result = resultOf(request);
    else if (result) replies[at] = replyAgreeingWith(result, request);
    if (kind === 'multi') result = undefined;
  }
  return replies;
}

function replyAgreeingWith(result: Buffer, { command }: Request): Buffer {
  if (result[0] === errorMarker) return result;
  return command.kind === 'multi' ? okReply : queuedReply;
}
