import { debug } from '../../debug.ts';
import { asSwitchmasterError } from '../../errors.ts';
import { isDrained } from '../connection.ts';
import { errorReply } from '../protocol/error-reply.ts';
import type { Request } from '../protocol/request.ts';
import { describeAction } from '../recovery/log.ts';
import { inDoubtReply } from '../recovery/requeue.ts';
import { mayHaveRun } from '../recovery/settle.ts';
import { repliesBeforeExec } from '../recovery/transactions.ts';
import { mainConnection, replicaConnection, type Engine } from '../state.ts';
import { rejectRequest } from './deliver.ts';

/** Answers the queued commands with an error, unless earlier commands still wait for their replies. */
export function rejectQueued(engine: Engine, error: Error): void {
  if (!hasAllReplies(engine)) return;
  const { code, message } = asSwitchmasterError(error, 'MASTER_UNREACHABLE');
  const notRun = errorReply(code, message);
  const { requests } = engine;
  const inTransactions = repliesBeforeExec(requests.head, earlierResult);
  for (let at = 0, request = requests.shift(); request; at++, request = requests.shift()) {
    const reply = inTransactions[at] ?? earlierResult(request) ?? notRun;
    if (!request.retry?.reply)
      debug?.(describeAction('reject', request, `No server is available (${code}).`));
    // A client that waits for the reply to MULTI learns that there is no transaction, and will not end one.
    if (request.command.kind === 'multi' && requests.bytes === 0) engine.output.add(reply);
    else rejectRequest(engine, request, reply);
  }
  engine.waitingSince = undefined;
}

/** The reply to a command that has run, or may have run, on an earlier connection. */
function earlierResult(request: Request): Buffer | undefined {
  return (
    request.retry?.reply ??
    (mayHaveRun(request) ? inDoubtReply(request, 'No server is available') : undefined)
  );
}

export function hasAllReplies(engine: Engine): boolean {
  return isDrained(mainConnection(engine)) && isDrained(replicaConnection(engine));
}
