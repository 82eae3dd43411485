import type { Query } from '../../auth/permissions.ts';
import type { ParsedDurable } from '../../options/client.ts';
import { createExchange, errorOf, type Confirmation, type Exchange } from '../exchange.ts';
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

/** Inserts the fewest `WAIT` commands that cover all writes of a batch. */
export function addDurableWaits(draft: Draft, durable: ParsedDurable): void {
  if (draft.session.mode === 'passthrough') return;
  const { exchanges } = draft;
  const lastOutside = draft.session.transaction
    ? exchanges.findLastIndex(({ session }) => !session.transaction)
    : -1;
  let writes: Exchange[] = [];
  const confirm = (): void => {
    if (writes.length > 0) addWait(draft, writes, durable);
    writes = [];
  };
  draft.exchanges = [];
  for (const [index, exchange] of exchanges.entries()) {
    const { kind, isBlocking } = exchange.sent.command;
    const isOutside = !exchange.session.transaction;
    if (isOutside && (index === lastOutside || isBlocking || !canPrecedeWait(exchange.sent))) confirm();
    draft.exchanges.push(exchange);
    if (isClientWrite(exchange) && (isOutside || kind === 'exec')) writes.push(exchange);
  }
  confirm();
}

function isClientWrite({ sent, onReply }: Exchange): boolean {
  return sent.command.effect === 'write' && !onReply;
}

export function canPrecedeWait({ command }: Request): boolean {
  return !['quit', 'subscription', 'monitor', 'reset', 'client', 'invalid'].includes(command.kind);
}

function addWait(
  draft: Draft,
  writes: readonly Exchange[],
  { replicas: wanted, timeoutMs }: ParsedDurable,
): void {
  const { engine, connection } = draft;
  const replicas = wanted === 'all' ? Math.max(1, engine.facts.topology().promotableReplicas ?? 1) : wanted;
  const durable: { confirmation: Confirmation } = { confirmation: { status: 'pending' } };
  const fail = (reason: string): void => void (durable.confirmation = { status: 'failed', reason });
  for (const write of writes) write.durable = durable;
  connection.lastDurable = durable;
  const need = needForNoOp(draft, writes);
  if (need !== 'none')
    insert(draft, replicatedNoOp, (text) => {
      const failure = noOpFailure(draft, text);
      if (failure !== undefined && need === 'required') fail(failure);
    });
  insert(draft, createRequest(['WAIT', `${replicas}`, `${Math.ceil(timeoutMs)}`]), (text) => {
    if (engine.inherited === 'writes in doubt') engine.inherited = 'session';
    if (durable.confirmation.status !== 'pending') return;
    const count = Number(text.slice(1));
    if (text.startsWith('-')) fail(`WAIT failed: ${text.slice(1).trim()}`);
    else if (count >= replicas) durable.confirmation = { status: 'confirmed' };
    else
      fail(
        `${count} of ${replicas} replicas confirmed it within ${timeoutMs} ms. Check the replicas and the \`durable\` option`,
      );
  });
}

/** `optional`: the application may be retrying a write that was in doubt on any other connection. */
function needForNoOp(
  { engine, connection }: Draft,
  writes: readonly Exchange[],
): 'required' | 'optional' | 'none' {
  if (writes.some(({ sent }) => sent.command.isBlocking)) return 'required';
  const mayHaveRun =
    engine.inherited === 'writes in doubt' || writes.some(({ request }) => request.retry?.attempts);
  if (mayHaveRun) return 'required';
  return connection.denied.has('publish') ? 'none' : 'optional';
}

/** Unlike `addInternal()`, this does not affect the prediction, which is already past this position. */
function insert(draft: Draft, request: Request, onReply: (text: string) => void): void {
  const session = draft.exchanges.at(-1)?.session ?? draft.session;
  draft.exchanges.push({ ...createExchange(request, draft.batch, session), onReply });
}

function noOpFailure(draft: Draft, reply: string): string | undefined {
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
