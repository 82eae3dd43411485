import { commandInfo, type CommandKind } from '../../commands/table.ts';
import type { ParsedDurable } from '../../options/client.ts';
import type { Connection } from '../connection.ts';
import type { Request } from '../protocol/request.ts';
import { acceptsInternal, addInternal, beginBatch, sendInternal, writeBatch } from '../sending/batch.ts';
import { lookUp, needsLookup } from '../sending/look-up.ts';
import { checkNoOpPermission, replicatedNoOp } from '../sending/waits.ts';
import type { Engine } from '../state.ts';
import { decideAfterTimeout } from './after-timeout.ts';
import {
  canRepeat,
  nextWait,
  repeat,
  shortWaitMs,
  type RepeatedWait,
  type TimedOut,
  type WaitOutcome,
} from './repeated-wait.ts';
import type { Durability } from './state.ts';

/*
 * A durable write that runs without a replica can only wait, or end in doubt. So on a new connection, and after a `WAIT` has
 * timed out, writes stay queued until the replicas have confirmed a no-op.
 */

interface Check extends RepeatedWait {
  /** Queried only once, because before Redis 7.2 any command makes the next `WAIT` wait for a later offset. */
  info: string | undefined;
}

/** The check must run as the user of the write, and must not delay a handshake or a subscription. */
const setsUpConnection: ReadonlySet<CommandKind> = new Set(['setting', 'client', 'subscription', 'reset']);

/**
 * How many of the requests can be sent before a check. Reads wait with the write, because ioredis aborts a pipeline that has
 * some of its replies, and cannot withdraw the rest at its timeout.
 */
export function countBeforeCheck(connection: Connection, requests: readonly Request[]): number {
  const { durability } = connection;
  if (durability.kind === 'confirmed') return requests.length;
  if (durability.kind === 'checking') return 0;
  const isUnchecked = (request: Request): boolean =>
    needsReplicas(request) && (!durability.checked?.has(request) || needsLookup(connection, request));
  const first = requests.findIndex(isUnchecked);
  if (first === -1) return requests.length;
  const session = connection.reader.predict();
  if (acceptsInternal({ session }))
    return requests.slice(0, first).findLastIndex(({ command }) => setsUpConnection.has(command.kind)) + 1;
  if (!session.transaction) return 1;
  const endOfTransaction = requests.findIndex(
    ({ command: { kind } }) => kind === 'exec' || kind === 'discard',
  );
  return endOfTransaction === -1 ? requests.length : endOfTransaction + 1;
}

/** `requests` are the first in the queue. */
export function beginCheck(
  engine: Engine,
  connection: Connection,
  options: ParsedDurable,
  requests: readonly Request[],
): void {
  const check: Check = {
    engine,
    connection,
    options,
    waitedMs: 0,
    info: connection.denied.has('info') ? '' : undefined,
    onOutcome: (outcome) => onOutcome(check, outcome),
  };
  const draft = beginBatch(engine, connection);
  connection.durability = { kind: 'checking', since: engine.now };
  for (const request of requests) lookUp(draft, request);
  if (!connection.denied.has('publish'))
    addInternal(draft, replicatedNoOp, (text) => checkNoOpPermission(draft, text));
  addInternal(draft, ...nextWait(check, shortWaitMs));
  writeBatch(draft, 0);
}

/** No check can be sent once a transaction has begun. A module command may have been looked up since it was queued. */
function needsReplicas(request: Request): boolean {
  if (!request.command.isKnown) request.command = commandInfo(request.command.name);
  const { kind, effect } = request.command;
  return (effect === 'write' || kind === 'multi') && !request.retry?.reply;
}

function onOutcome(check: Check, outcome: WaitOutcome): void {
  const { engine, connection } = check;
  if (outcome.kind === 'confirmed') return endCheck(check, { kind: 'confirmed' });
  // The writes get the same error, or their own `WAIT` reports it.
  if (outcome.kind === 'failed') return endCheck(check, { kind: 'unknown', checked: queuedRequests(engine) });
  if (!isStillNeeded(check)) return endCheck(check, { kind: 'lacking' });
  if (check.info !== undefined) return afterTimeout(check, outcome, check.info);
  sendInternal(engine, connection, ['INFO', 'replication'], (info) =>
    afterTimeout(check, outcome, (check.info = info)),
  );
}

function afterTimeout(check: Check, { wanted, shortage }: TimedOut, info: string): void {
  if (!isStillNeeded(check)) return endCheck(check, { kind: 'lacking' });
  const { engine, options, waitedMs } = check;
  const shortageMs = engine.now - shortage.since;
  const decision = decideAfterTimeout({ timeoutMs: options.timeoutMs, wanted, waitedMs, shortageMs, info });
  if (decision.action === 'wait') return repeat(check, shortage, decision.leftMs);
  endCheck(check, {
    kind: decision.action === 'send' ? 'unknown' : 'lacking',
    checked: queuedRequests(engine),
  });
}

/** In a hold, the writes wait for its end. They may also have timed out. */
function isStillNeeded(check: Check): boolean {
  const { engine, connection } = check;
  return canRepeat(check) && connection.traffic === 'flowing' && engine.requests.head.some(needsReplicas);
}

function endCheck({ engine, connection, waitedMs }: Check, durability: Durability): void {
  connection.durability = durability;
  // A library may have given up on a blocking pop meanwhile.
  if (waitedMs > shortWaitMs) engine.requests.backdateBlocking();
}

function queuedRequests({ requests }: Engine): WeakSet<Request> {
  const queued = new WeakSet<Request>();
  requests.forEach((request) => void queued.add(request));
  return queued;
}
