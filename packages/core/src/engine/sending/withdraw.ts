import type { CommandKind } from '../../commands/table.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { createRequest, type Request } from '../protocol/request.ts';
import { noteScript } from '../receiving/deliver.ts';
import { nextSession, type Session } from '../session/session.ts';
import { mainConnection, type Engine } from '../state.ts';

/*
 * A command that times out in the queue must never run. It is removed if the client can forget it too, and if the other
 * commands keep their meaning without it. Otherwise it is replaced by a request that gets an error reply, which also
 * aborts its transaction. Positions count from the front of the queue.
 */

/** What has become of a command. */
export interface Withdrawal {
  /** Whether it is certain that the command never runs. */
  readonly isCancelled: boolean;
  /** How many commands, from this one on, were removed. They get no reply. */
  readonly removed: number;
}

const kept: Withdrawal = { isCancelled: false, removed: 0 };
const replaced: Withdrawal = { isCancelled: true, removed: 0 };

const timedOut = errorReply('TIMED_OUT', 'The command has not run, because it timed out before it was sent.');

/** A command such as `SUBSCRIBE` or `QUIT` is still sent, because it only sets the state that the client wants. */
const droppedKinds: ReadonlySet<CommandKind> = new Set(['data', 'script', 'scan', 'wait']);

export function isDroppedOnTimeout(kind: CommandKind): boolean {
  return droppedKinds.has(kind);
}

/** Withdraws one command. A `MULTI` takes the queued part of its transaction with it. */
export function withdraw(engine: Engine, at: number): Withdrawal {
  const request = engine.requests.at(at);
  if (!request || request.retry) return kept;
  if (request.localReply) return replaced;
  const { mode, transaction, caching, watch } = sessionBefore(engine, at);
  const { kind } = request.command;
  if (mode !== 'commands') return kept;
  if (kind === 'multi' && !transaction) return withdrawTransaction(engine, at, watch !== 'none');
  return transaction || caching || !isDroppedOnTimeout(kind) ? replace(engine, at) : remove(engine, at, 1);
}

/** Withdraws the first `count` commands, for a client that needs a reply to each. */
export function withdrawFirst(engine: Engine, count: number): void {
  for (let at = count - 1; at >= 0; at--) {
    const request = engine.requests.at(at);
    // An earlier call has handled the rest, or a server has received it.
    if (!request || (request.localReply ?? request.retry)) return;
    replace(engine, at);
  }
}

function withdrawTransaction(engine: Engine, start: number, isWatched: boolean): Withdrawal {
  const { requests } = engine;
  let end = start + 1;
  while (requests.at(end) && !endsTransaction(requests.at(end))) end++;
  // A client that waits for the reply to MULTI learns that there is no transaction, and will not end one.
  if (!requests.at(start + 1)) return remove(engine, start, 1);
  // The server must see the end of a transaction, to end its WATCH.
  if (!isWatched && requests.at(end)?.command.kind === 'exec') return remove(engine, start, end + 1 - start);
  for (let at = start + 1; at <= end; at++) replace(engine, at);
  return replaced;
}

function endsTransaction(request: Request | undefined): boolean {
  const kind = request?.command.kind;
  return kind === 'exec' || kind === 'discard' || kind === 'reset' || kind === 'quit';
}

function remove(engine: Engine, at: number, count: number): Withdrawal {
  for (let next = at; next < at + count; next++) keepScript(engine, engine.requests.at(next) as Request);
  engine.requests.remove(at, count);
  return { isCancelled: true, removed: count };
}

function replace(engine: Engine, at: number): Withdrawal {
  const request = engine.requests.at(at);
  const isExec = request?.command.kind === 'exec';
  if (!request || !(isExec || isDroppedOnTimeout(request.command.kind))) return kept;
  keepScript(engine, request);
  const standIn = createRequest([isExec ? 'EXEC' : 'PING']);
  const command = { ...standIn.command, effect: 'none' } as const;
  engine.requests.replace(at, { ...standIn, command, localReply: timedOut });
  return replaced;
}

/** ioredis sends the source of a script only once for each stream, and its digest from then on. */
function keepScript(engine: Engine, request: Request): void {
  if (request.command.kind === 'script') noteScript(engine, request, undefined);
}

/** The state that the command at this position will find. */
function sessionBefore(engine: Engine, position: number): Session {
  const predicted = engine.sent > engine.answered ? mainConnection(engine)?.reader.predict() : undefined;
  let session = predicted ?? engine.session;
  for (let at = 0; at < position; at++)
    session = nextSession(session, engine.requests.at(at) as Request, 'succeeded');
  return session;
}
