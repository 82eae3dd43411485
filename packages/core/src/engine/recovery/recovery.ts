import { safeUntil } from '../../connection/reply-gate.ts';
import { formatAddress, sameAddress } from '../../address.ts';
import { microtask, now } from '../../clock.ts';
import { SwitchmasterError } from '../../errors.ts';
import { fullPoll } from '../../resolver/poll-clock.ts';
import type { Resolver } from '../../resolver/types.ts';
import { keepsCheckedWrites } from '../../topology/lossless.ts';
import type { History } from '../../topology/replication.ts';
import type { Dialer } from '../dialer.ts';
import type { Exchange } from '../exchange.ts';
import type { EngineOptions } from '../options.ts';
import { argsOf } from '../protocol/request.ts';
import type { ReplyQueue } from '../receiving/reply-queue.ts';
import type { RequestQueue } from '../sending/request-queue.ts';
import type { Session } from '../session/session.ts';
import type { Upstream } from '../upstream.ts';
import { confirmSilence, drain, lastFailover, promotionOffset } from './evidence.ts';
import { planRecovery, type Evidence } from './plan.ts';
import { settle } from './settle.ts';

/** The state and callbacks of the client's connection that a recovery needs. */
export interface RecoveryContext {
  readonly resolver: Resolver;
  readonly options: EngineOptions;
  readonly session: Session;
  readonly requests: RequestQueue;
  readonly replies: ReplyQueue;
  readonly dialer: Dialer;
  /** Whether the client has closed its side. */
  readonly isEnding: () => boolean;
  /** Whether the stream may stay open after the loss of an idle connection. */
  readonly staysOpenAfterDisconnect: () => boolean;
  readonly willResend: Evidence['willResend'];
  readonly nextChange: () => Promise<void>;
  /** Called when the server connection is lost but the stream stays open. */
  readonly onDisconnect: (error: Error) => void;
  /** Called when every command of the old connection has been answered, rejected or requeued. */
  readonly onSettled: () => void;
}

export type Outcome =
  | { readonly type: 'continue'; readonly next: Upstream | undefined }
  | { readonly type: 'close'; readonly error: Error | undefined };

/**
 * - `moved`: another server has taken over.
 * - `lost`: the connection broke.
 * - `abandoned`: the engine stopped using the connection, because the server rejected a write or traffic was held for
 *   too long.
 */
type Cause = 'moved' | 'lost' | 'abandoned';

/** The delay before reconnecting, which prevents a tight loop if the server keeps rejecting writes. */
const refusalDelayMs = 20;

/** After a failover, the old master is reconfigured last, usually within 20 s. */
const reconfigurationMs = 30_000;

/**
 * Resolves the in-flight commands of a connection that has ended. Then continues on a new connection, or reports that
 * the stream must close.
 */
export async function recover(old: Upstream, context: RecoveryContext): Promise<Outcome> {
  const { options, session, requests, replies, dialer } = context;
  const cause = await causeOf(old, context);
  const error = cause === 'lost' ? connectionLost(old) : undefined;
  const mayContinue = mayContinueAfter(cause, old, context);
  if (error && !old.hasQuit && !old.isPassthrough && !context.isEnding())
    old.suspect(error.cause as Error | undefined);
  if (error && mayContinue) context.onDisconnect(error);
  const next = mayContinue ? dialNext(cause, dialer) : Promise.resolve(undefined);
  const evidence = await gatherEvidence(old, cause, next, context);
  old.close();
  const { exchanges, hasPartialReply } = takeUnsettled(old, replies, options.role === 'replica');
  const actions = planRecovery(exchanges, session, evidence);
  const isStrict = options.inFlight === 'close';
  const cannotResendSafely = isStrict && (actions.includes('in-doubt') || exchanges.some(readsEndOfStream));
  const continues = mayContinue && !hasPartialReply && !cannotResendSafely;
  const settled = settle(hasPartialReply ? [] : exchanges, actions, replies, {
    policy: continues && options.inFlight !== 'close' ? options.inFlight : 'keep',
    isDurable: options.durable !== undefined,
    reason: cause === 'moved' ? 'The master changed' : 'The connection was lost',
  });
  requests.requeue(settled);
  if (!continues || !session.canMove || context.isEnding()) return { type: 'close', error };
  session.hasMoved = true;
  context.onSettled();
  const upstream = await next;
  const mayHaveLostWrites = upstream !== undefined && !keepsWrites(old, upstream, context);
  if (isStrict && mayHaveLostWrites) return { type: 'close', error };
  const restored = await dialer.restore(upstream);
  if (mayHaveLostWrites || cause === 'lost')
    session.unconfirmedWrites.lost(requests.toArray(), session.inTransaction);
  return { type: 'continue', next: restored };
}

async function causeOf(old: Upstream, { resolver, options, nextChange }: RecoveryContext): Promise<Cause> {
  // Wait for the resolver's `switch` event, which is emitted just after the connections are told to reconnect.
  await new Promise<void>(microtask);
  if (!old.isClosed) return old.isReplaced ? 'moved' : 'abandoned';
  // Process pending I/O first: unread sentinel events may show that a failover closed the connection.
  await fullPoll();
  if (options.role === 'replica') return old.isReplaced || isReconfiguring(resolver) ? 'moved' : 'lost';
  while (!old.isReplaced && old.isHeld && safeUntil(resolver) !== Infinity) await nextChange();
  return old.isReplaced ? 'moved' : 'lost';
}

/** Sentinel closes the client connections of every node that it promotes, or points to the new master. */
function isReconfiguring(resolver: Resolver): boolean {
  const { movedAt = -Infinity } = lastFailover(resolver).phases;
  return resolver.topology.candidate !== undefined || now() - movedAt < reconfigurationMs;
}

function mayContinueAfter(cause: Cause, old: Upstream, context: RecoveryContext): boolean {
  if (context.isEnding() || old.isPassthrough || !context.session.canMove) return false;
  return cause !== 'lost' || context.options.reconnect === true || context.staysOpenAfterDisconnect();
}

async function dialNext(cause: Cause, dialer: Dialer): Promise<Upstream | undefined> {
  if (cause === 'abandoned') await dialer.delay(refusalDelayMs);
  return await dialer.dial(cause === 'moved');
}

async function gatherEvidence(
  old: Upstream,
  cause: Cause,
  next: Promise<Upstream | undefined>,
  { resolver, session, replies, willResend, nextChange }: RecoveryContext,
): Promise<Evidence> {
  let finalOffset: History | undefined;
  const isMove = cause === 'moved';
  const isOldMasterUp = lastFailover(resolver).phases.downAt === undefined;
  old.socket?.resume();
  if (isMove && !old.isBlocked && (replies.length > 0 || !old.isIdle))
    old.probe((offset) => (finalOffset = offset));
  // Messages that a slow subscriber has not read yet come before this reply.
  if (isMove && session.receivesPushes && old.isIdle && isOldMasterUp) old.ping();
  const stoppedReplying = await drain(old, nextChange);
  let evidence: Evidence = {
    isSafe: (readAt) => old.isSafe(readAt),
    willResend,
    wasSilent: false,
    promotedAt: undefined,
    finalOffset: undefined,
  };
  const hasUnknownOutcome = (): boolean =>
    planRecovery(unsettled(old, replies.toArray()), session, evidence).some(
      (action) => action === 'in-doubt' || action === 'reject',
    );
  if (isMove && stoppedReplying && isOldMasterUp && hasUnknownOutcome())
    evidence = { ...evidence, wasSilent: await confirmSilence(old, nextChange) };
  if (!isMove || !hasUnknownOutcome()) return evidence;
  const promotedAt = await promotionOffset(next);
  return { ...evidence, promotedAt, finalOffset };
}

function unsettled(
  old: Upstream,
  replies: readonly { readonly exchange: Exchange | undefined }[],
): Exchange[] {
  const answered = replies.flatMap(({ exchange }) => (exchange?.reply?.isComplete ? [exchange] : []));
  return [...answered, ...old.reader.inFlight.toArray().filter(({ onReply }) => !onReply)];
}

/**
 * Delivers the remaining push messages, and returns the unfinished exchanges. `hasPartialReply` is true if the client
 * has received only part of a message.
 */
function takeUnsettled(
  old: Upstream,
  queue: ReplyQueue,
  isReplica: boolean,
): { exchanges: Exchange[]; hasPartialReply: boolean } {
  const replies = queue.take(isReplica);
  const hasPartialReply = replies.some(({ isStreaming }) => isStreaming);
  // A push that follows a subscription must not overtake its confirmation.
  const end = replies.findIndex(({ exchange }) => exchange && exchange.sent.command.kind !== 'data');
  const pushes = replies
    .slice(0, end === -1 ? undefined : end)
    .filter(({ exchange, isComplete }) => !exchange && isComplete);
  if (!hasPartialReply && !old.isPassthrough) for (const push of pushes) queue.deliver(push, false);
  return { exchanges: unsettled(old, replies), hasPartialReply };
}

/**
 * Whether the command is an unanswered `XREAD` with the ID `$` or `+`. A resend could skip entries that were added in
 * the meantime.
 */
function readsEndOfStream({ request, reply }: Exchange): boolean {
  return (
    !reply && request.command.name === 'xread' && argsOf(request).some((arg) => arg === '$' || arg === '+')
  );
}

function keepsWrites(old: Upstream, next: Upstream, { resolver, options }: RecoveryContext): boolean {
  const isSame = !old.isReplaced && old.address && next.address && sameAddress(old.address, next.address);
  return options.role === 'replica' || isSame === true || keepsCheckedWrites(lastFailover(resolver));
}

function connectionLost({ address, socket }: Upstream): SwitchmasterError {
  const cause = socket?.errored ?? undefined;
  const where = address ? formatAddress(address) : 'the server';
  const message = `The connection to ${where} was lost${cause ? `: ${cause.message}` : '.'}`;
  return new SwitchmasterError('MASTER_UNREACHABLE', message, cause && { cause });
}
