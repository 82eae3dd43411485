import type { Query } from '../../auth/permissions.ts';
import { errorOf, type Exchange } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { createRequest, type Request } from '../protocol/request.ts';
import { acceptsInternal, addInternal, isDenied, type Draft } from './batch.ts';
import { addRewritten, addSubstitute } from './rewrite.ts';

const channel = '__switchmaster__:wait';

const noOpQuery: Query = {
  variants: [['PUBLISH', channel]],
  degradation: 'a retried or blocking write may be acknowledged although no replica has it, or get IN_DOUBT',
};

/**
 * `WAIT` covers only the replication offset of this connection's last change. That excludes a write that had blocked, a
 * write on an earlier connection, and its resend if that changes nothing. `PUBLISH` advances the offset without changing
 * data.
 */
export const replicatedNoOp: Request = createRequest(['PUBLISH', channel, '']);

/**
 * The same, but no `PSUBSCRIBE *` receives it. It needs Redis 7 and its own permission, so it suits only a `WAIT` that can
 * be repeated, because nothing was sent behind it.
 */
export const shardedNoOp: Request = createRequest(['SPUBLISH', channel, '']);

const noReplicas = { wait: Buffer.from(':0\r\n'), waitaof: Buffer.from('*2\r\n:0\r\n:0\r\n') } as const;

/** Adds the client's own `WAIT` or `WAITAOF`, so that it covers the client's writes on earlier connections too. */
export function addClientWait(draft: Draft, request: Request): Exchange {
  if (draft.engine.unconfirmedWrites.mustFail(request))
    return addSubstitute(draft, request, noReplicas[request.command.name === 'waitaof' ? 'waitaof' : 'wait']);
  const { connection } = draft;
  if (
    (draft.engine.lastReady?.hasMoved || draft.engine.inherited === 'writes in doubt') &&
    !connection.waitCoversEarlierWrites &&
    acceptsInternal(draft)
  ) {
    const hasWritten = connection.hasWritten || draft.exchanges.some(isClientWrite);
    addInternal(draft, replicatedNoOp, (text) => {
      const failure = noOpFailure(draft, text);
      const message = `WAIT cannot confirm writes from before the failover: ${failure}`;
      if (failure === undefined || hasWritten) return;
      exchange.rewriteReply = (reply) => (errorOf(exchange) ? reply : errorReply('IN_DOUBT', message));
    });
  }
  const exchange = addRewritten(draft, request);
  return exchange;
}

export function isClientWrite({ sent, onReply }: Exchange): boolean {
  return sent.command.effect === 'write' && !onReply;
}

export function canPrecedeWait({ command }: Request): boolean {
  return !['quit', 'subscription', 'monitor', 'reset', 'client', 'invalid'].includes(command.kind);
}

/** Records the reply to {@link replicatedNoOp}. Returns why it has failed, if it has. */
export function noOpFailure(draft: Draft, reply: string): string | undefined {
  if (!reply.startsWith('-')) {
    draft.connection.waitCoversEarlierWrites = true;
    return undefined;
  }
  checkNoOpPermission(draft, reply);
  return `PUBLISH to ${channel} failed: ${reply.slice(1).trim()}`;
}

/** Records and reports it if this reply to {@link replicatedNoOp} is a denial. */
export function checkNoOpPermission({ engine, connection }: Draft, reply: string): void {
  if (!isDenied(reply) || connection.denied.has('publish')) return;
  connection.denied.add('publish');
  engine.effects.push({ type: 'denied', connection, query: noOpQuery, error: reply.slice(1).trim() });
}
