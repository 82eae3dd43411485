import { classifyServerError } from '../../commands/server-errors.ts';
import { debug } from '../../debug.ts';
import { errorOf } from '../exchange.ts';
import type { Request } from '../protocol/request.ts';
import { hasSideEffect } from '../side-effects.ts';
import type { Decision } from './plan.ts';
import { exceedsLosses } from './resend-limits.ts';

/** The name of an unknown command is left out, because it may be any input of the client, even a password. */
export function describeAction(action: string, { command }: Request, reason: string): string {
  return `${action} ${command.isKnown ? command.name.toUpperCase() : 'an unknown command'}: ${reason}`;
}

/** `cause` is why the connection has ended. Unless the stream `continues`, the client library decides about a resend. */
export function logDecisions(decisions: readonly Decision[], cause: string, continues: boolean): void {
  if (!debug) return;
  for (const decision of decisions.filter(({ action }) => action !== 'deliver')) {
    const action = continues || decision.action === 'reject' ? decision.action : 'close without a reply to';
    debug(describeAction(action, decision.exchange.request, `${cause}. ${reasonFor(decision)}.`));
  }
}

function reasonFor({ exchange, outcome, action, losses }: Decision): string {
  if (outcome === 'may-have-run') return 'It may have run, so the retry policy applies';
  if (action === 'reject')
    return exceedsLosses(losses)
      ? `It was in flight on ${losses} lost connections`
      : 'A later write may have run';
  if (outcome === 'too-late') return 'Offsets show that the new master lacks it';
  if (outcome === 'may-be-stale') return 'Its reply may be stale';
  const refusal = classifyServerError(errorOf(exchange) ?? '');
  if (refusal) return `The server refused it (${refusal})`;
  return hasSideEffect(exchange) ? 'The server did not run it' : 'It has changed nothing';
}
