import { asSwitchmasterError } from '../../errors.ts';
import { isDrained } from '../connection.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { inDoubtReply, mayHaveRun } from '../recovery/settle.ts';
import { mainConnection, replicaConnection, type Engine } from '../state.ts';
import { rejectRequest } from './deliver.ts';

/** Answers the queued commands with an error, unless earlier commands still wait for their replies. */
export function rejectQueued(e: Engine, error: Error): void {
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

export function hasAllReplies(e: Engine): boolean {
  return isDrained(mainConnection(e)) && isDrained(replicaConnection(e));
}
