import type { Exchange } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import type { ReplyQueue } from '../receiving/reply-queue.ts';
import type { Action } from './plan.ts';

/** A command that crashes its server must not be resent indefinitely. */
const maxAttempts = 16;

export interface SettleOptions {
  /**
   * What to do with a command whose outcome is unknown. `keep` requeues it without a reply, for a stream that is about
   * to close.
   */
  readonly policy: 'resend' | 'reject' | 'keep';
  readonly isDurable: boolean;
  /** The first words of the error message, such as "The master changed". */
  readonly reason: string;
}

/**
 * Applies a recovery plan. Replies are delivered up to the first command that must be resent. That command and all
 * later ones are returned for the next connection, which preserves the order of replies.
 */
export function settle(
  exchanges: readonly Exchange[],
  actions: readonly Action[],
  replies: ReplyQueue,
  { policy, isDurable, reason }: SettleOptions,
): Request[] {
  const requests: Request[] = [];
  for (const [index, exchange] of exchanges.entries()) {
    const { request, reply, batch } = exchange;
    const action = actions[index];
    const attempts = request.retry?.attempts ?? 0;
    const isRejected =
      action === 'reject' || (action === 'in-doubt' && (policy === 'reject' || attempts >= maxAttempts));
    if (requests.length === 0 && action === 'deliver' && reply) replies.deliver(reply, isDurable);
    else if (requests.length === 0 && isRejected) replies.reject(request, inDoubt(request, reason));
    else {
      request.retry = {
        firstSentAt: request.retry?.firstSentAt ?? batch.sentAt,
        attempts: attempts + (action === 'in-doubt' ? 1 : 0),
        refusedBy: reply?.header.type === 'error' ? batch.server : undefined,
        reply: isRejected
          ? inDoubt(request, reason)
          : action === 'deliver'
            ? storedReply(exchange, reason)
            : request.retry?.reply,
      };
      requests.push(request);
    }
  }
  return requests;
}

/** Whether a queued request was sent on an earlier connection and may have taken effect there. */
export function mayHaveRun({ retry }: Request): boolean {
  return (retry?.attempts ?? 0) > 0 || retry?.reply !== undefined;
}

function storedReply({ request, reply, durable }: Exchange, reason: string): Buffer {
  const isConfirmed = durable === undefined || durable.confirmation.status === 'confirmed';
  return reply && isConfirmed ? reply.toBuffer() : inDoubt(request, reason);
}

function inDoubt({ command }: Request, reason: string): Buffer {
  const message = `${reason}, so whether ${command.name.toUpperCase()} took effect is unknown. Check before you retry it.`;
  return errorReply('IN_DOUBT', message);
}
