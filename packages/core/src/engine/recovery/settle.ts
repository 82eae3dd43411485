import { sameAddress, type NodeAddress } from '../../address.ts';
import type { CommandKind } from '../../commands/table.ts';
import { debug } from '../../debug.ts';
import { isUnconfirmed } from '../confirming.ts';
import { isDrained, type Connection } from '../connection.ts';
import { closeConnection } from '../effects.ts';
import type { PromotedNode } from '../events.ts';
import type { Exchange } from '../exchange.ts';
import { argsOf, type Request } from '../protocol/request.ts';
import { checkRead, checkReply } from '../receiving/check-reply.ts';
import { deliver } from '../receiving/deliver.ts';
import { willResend } from '../receiving/refusals.ts';
import { replicaConnection, type Engine } from '../state.ts';
import { describeAction, logDecisions } from './log.ts';
import { actionsFor, outcomesOf, type Assessed, type Evidence } from './plan.ts';
import { deliverOrRequeue, inDoubtReply, type RequeueOptions } from './requeue.ts';
import { exceedsLosses, lossesOf, mayRepeat } from './resend-limits.ts';
import { hideRefusalsBeforeExec, withoutUnconfirmedTransactions } from './transactions.ts';

export interface Findings extends Pick<Evidence, 'wasSilent'> {
  readonly promoted: PromotedNode | undefined;
}

interface SettleOptions extends Findings, RequeueOptions {
  readonly mayContinue: boolean;
  readonly hasTimedOut?: boolean;
}

/** The kinds of commands that change neither which pushes arrive, nor their protocol. */
const pushesMayOvertake: ReadonlySet<CommandKind> = new Set([
  'data',
  'scan',
  'script',
  'wait',
  'multi',
  'exec',
  'discard',
  'watch',
  'unwatch',
]);

export function hasUnknownOutcome(engine: Engine, main: Connection, findings: Findings): boolean {
  return outcomesOf(unsettled(main), evidenceOf(engine, main, findings)).some(isInDoubt);
}

/** Lets the first replies pass, up to the first command that has not provably run. {@link settle} would deliver them too. */
export function releaseKeptReplies(engine: Engine, main: Connection, findings: Findings): void {
  const { messages } = main.reader;
  const assessed = outcomesOf(unsettled(main), evidenceOf(engine, main, findings));
  const firstOpen = assessed.find(({ outcome }) => outcome !== 'has-run')?.exchange;
  while (messages.undecided?.isComplete && messages.undecided !== firstOpen?.reply) messages.keep();
}

/**
 * Delivers, rejects or requeues every command whose reply the client has not received. Returns whether the stream can
 * continue. If not, commands in doubt are requeued without a reply, and the client library decides about them.
 */
export function settle(engine: Engine, main: Connection, options: SettleOptions): boolean {
  const replica = replicaConnection(engine);
  // The replies of the two connections have one order, so the replica's commands are requeued too.
  const affected = hasUnsettled(main) && replica && !isDrained(replica) ? replica : undefined;
  const continues = settleAll(engine, main, affected, options);
  if (affected && engine.reads) {
    closeConnection(engine, affected);
    engine.reads.state = { kind: 'none', retryAt: -Infinity };
  }
  return continues;
}

/** Whether the client still expects something from a connection. The engine's own commands do not count. */
export function hasUnsettled(connection: Connection | undefined): boolean {
  return (
    connection !== undefined && (unsettled(connection).length > 0 || connection.reader.messages.length > 0)
  );
}

/** Requeues the reads of a replica that has failed, with the master's later replies. Returns whether that was possible. */
export function requeueReads(engine: Engine, main: Connection | undefined): boolean {
  const options = {
    wasSilent: false,
    promoted: undefined,
    reason: 'The replica failed',
    mayContinue: true,
  };
  return settleAll(engine, main, replicaConnection(engine), options);
}

/** Whether a queued request was sent on an earlier connection and may have taken effect there. */
export function mayHaveRun({ retry }: Request): boolean {
  return retry !== undefined && (retry.attempts > 0 || (retry.reply ?? retry.absentOn) !== undefined);
}

/**
 * A write that ran too late is in doubt after all if the client continues on another server than expected, as after an
 * undone promotion. Returns whether there is such a write.
 */
export function reviewLateWrites(engine: Engine, address: NodeAddress | undefined): boolean {
  const queued = engine.requests.head;
  const affected = queued.filter(
    ({ retry }) => retry?.absentOn && !(address && sameAddress(retry.absentOn, address)),
  );
  for (const request of affected) {
    const isResent =
      mayRepeat(engine, request, true) &&
      !(request.command.kind === 'exec' && engine.session.watch !== 'none');
    debug?.(
      describeAction(isResent ? 'resend' : 'reject', request, 'The master changed again. It may have run.'),
    );
    const reply = isResent
      ? undefined
      : inDoubtReply(request, 'The master changed', engine.options.resendHint);
    request.retry = {
      attempts: (request.retry?.attempts ?? 0) + 1,
      refusals: undefined,
      absentOn: undefined,
      reply,
    };
  }
  hideRefusalsBeforeExec(queued);
  return affected.length > 0;
}

function settleAll(
  engine: Engine,
  main: Connection | undefined,
  replica: Connection | undefined,
  options: SettleOptions,
): boolean {
  const messages = [main, replica].flatMap((connection) => connection?.reader.messages.toArray() ?? []);
  // The client has received a part of a message, or commands were sent without a record.
  if (messages.some(({ isStreaming }) => isStreaming) || main?.reader.predict().mode === 'passthrough')
    return false;
  const exchanges = [...unsettled(main), ...unsettled(replica)].toSorted((a, b) => a.sequence - b.sequence);
  const assessed = outcomesOf(exchanges, evidenceOf(engine, main, options));
  const isExhausted = ({ exchange, outcome }: Assessed): boolean =>
    outcome === 'not-run' && exceedsLosses(lossesOf(exchange, main, engine.now));
  const isUnsafe = engine.session.isStrict && (assessed.some(isInDoubt) || exchanges.some(readsEndOfStream));
  // Without a command such as SELECT, the later ones would have another meaning.
  const continues = options.mayContinue && !isUnsafe && assessed.filter(isExhausted).every(keepsSession);
  // After a timeout, the server that has replied may stay the master, so a resend would run twice.
  const isResent = ({ request, reply }: Exchange): boolean =>
    !(options.hasTimedOut && continues && reply?.isComplete) && mayRepeat(engine, request, continues);
  const decisions = actionsFor(assessed, isResent, continues && engine.options.comparesKeys).map(
    (planned) => ({
      ...planned,
      action: continues && isExhausted(planned) ? 'reject' : planned.action,
      losses: lossesOf(planned.exchange, main, engine.now),
    }),
  );
  logDecisions(decisions, options.reason, continues);
  if (main) deliverPushes(engine, main);
  deliverOrRequeue(engine, decisions, options);
  engine.answered += exchanges.length;
  return continues;
}

function isInDoubt({ outcome }: Assessed): boolean {
  return outcome === 'may-have-run';
}

/** The client's commands whose replies it has not received. */
export function unsettled(connection: Connection | undefined): Exchange[] {
  if (!connection) return [];
  const { reader } = connection;
  reader.predict();
  const answered = reader.messages
    .toArray()
    .flatMap(({ exchange, isComplete }) => (exchange && isComplete ? [exchange] : []));
  const unanswered = reader.inFlight.toArray().filter(({ onReply }) => !onReply);
  return [...answered, ...withoutUnconfirmedTransactions(unanswered)];
}

function evidenceOf(
  engine: Engine,
  main: Connection | undefined,
  { wasSilent, promoted }: Findings,
): Evidence {
  const replica = replicaConnection(engine);
  const fromReplica = new Set(unsettled(replica));
  return {
    isSafe: (exchange) =>
      main !== undefined &&
      exchange.reply !== undefined &&
      (exchange.reply.isKept ||
        (!isUnconfirmed(main, exchange) && checkReply(engine, main, exchange.reply.readAt))),
    wasSentInTime: (exchange) =>
      main !== undefined && !fromReplica.has(exchange) && checkRead(engine, main, exchange.batch),
    isRefused(exchange) {
      const connection = fromReplica.has(exchange) ? replica : main;
      return connection !== undefined && willResend(engine, connection, exchange);
    },
    wasSilent,
    promotedAt: promoted?.position,
  };
}

/** A push that follows a subscription must not overtake its confirmation, and is dropped. */
function deliverPushes(engine: Engine, { reader }: Connection): void {
  for (const reply of reader.messages.takeAll()) {
    if (reply.exchange && !pushesMayOvertake.has(reply.exchange.sent.command.kind)) return;
    if (!reply.exchange && reply.isComplete) deliver(engine, reply);
  }
}

function keepsSession({ exchange }: Assessed): boolean {
  const { command } = exchange.sent;
  return command.kind === 'data' || command.kind === 'scan' || command.kind === 'script';
}

/** Whether the command is an unanswered `XREAD` with the ID `$` or `+`, whose resend could skip entries. */
function readsEndOfStream({ request, resendAs = request, reply }: Exchange): boolean {
  return (
    !reply && request.command.name === 'xread' && argsOf(resendAs).some((arg) => arg === '$' || arg === '+')
  );
}
