import { asSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { isDrained } from './connection.ts';
import { close, isDue } from './effects.ts';
import { endTimeoutMs } from './ending.ts';
import { errorReply } from './protocol/error-reply.ts';
import { rejectRequest } from './receiving/deliver.ts';
import { inDoubtReply, mayHaveRun } from './recovery/settle.ts';
import { goesToReplica } from './sending/routing.ts';
import { mainConnection, replicaConnection, type Engine } from './state.ts';

const ok = Buffer.from('+OK\r\n');

/** Limits how long queued commands wait for a server. */
export function limitWaiting(e: Engine): void {
  const first = e.state.kind === 'ready' ? undefined : e.requests.peek();
  if (!first || goesToReplica(e, first)) return void (e.waitingSince = undefined);
  if (first.command.kind === 'quit' && hasAllReplies(e)) {
    rejectRequest(e, e.requests.shift() ?? first, ok);
    return close(e);
  }
  if (e.reads?.masterLoss && hasAllReplies(e)) return close(e, e.reads.masterLoss, true);
  const timeoutMs = e.input === 'ended' ? endTimeoutMs : e.options.masterTimeoutMs;
  if (timeoutMs === undefined || !isDue(e, (e.waitingSince ??= e.now) + timeoutMs)) return;
  e.waitingSince = e.now;
  e.wakeAt = Math.min(e.wakeAt, e.now + timeoutMs);
  timeOut(e, timeoutMs);
}

/** Answers the queued commands with an error, unless earlier commands still wait for their replies. */
export function rejectQueued(e: Engine, error: Error): void {
  if (e.session.isStrict) return close(e, error);
  if (!hasAllReplies(e)) return;
  const { code, message } = asSwitchmasterError(error, 'MASTER_UNREACHABLE');
  const notRun = errorReply(code, message);
  for (let request = e.requests.shift(); request; request = e.requests.shift()) {
    const { command, retry } = request;
    const reply =
      retry?.reply ?? (mayHaveRun(request) ? inDoubtReply(request, 'No server is available') : notRun);
    // A client that waits for the reply to MULTI learns that there is no transaction, and will not end one.
    if (command.kind === 'multi' && e.requests.bytes === 0) e.output.add(reply);
    else rejectRequest(e, request, reply);
  }
  e.waitingSince = undefined;
}

function timeOut(e: Engine, timeoutMs: number): void {
  if (e.input === 'ended') return close(e);
  const { state } = e;
  const error =
    e.facts.diagnose() ??
    new SwitchmasterError('TIMED_OUT', `No server accepted commands within ${timeoutMs} ms.`);
  if (state.kind === 'connecting' && state.next.status === 'dialing') {
    // The error of the attempt is more specific than a timeout.
    state.next.status = 'aborting';
    return void e.effects.push({ type: 'abort-dial', connection: state.next, error });
  }
  rejectQueued(e, error);
  if (e.state.kind !== 'held') return;
  // The connection no longer matches the session if a rejected command was, for example, MULTI.
  e.state.connection.notes.add('abandoned');
  e.state = { ...e.state };
}

function hasAllReplies(e: Engine): boolean {
  return isDrained(mainConnection(e)) && isDrained(replicaConnection(e));
}
