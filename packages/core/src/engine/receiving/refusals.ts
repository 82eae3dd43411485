import { classifyServerError, lacksCurrentData } from '../../commands/server-errors.ts';
import type { Connection } from '../connection.ts';
import { errorOf, type Exchange } from '../exchange.ts';
import type { Retry } from '../protocol/request.ts';
import { canMove } from '../session/session.ts';
import { replicaConnection, type Engine } from '../state.ts';

/** The second refusal can come on a connection that was opened just before the server's demotion. */
const maxRefusals = 3;

/** Reports a suspicious error to the resolver, and abandons the connection for a resend. Returns whether to hold the error back. */
export function handleRefusal(
  engine: Engine,
  connection: Connection,
  exchange: Exchange,
  error: string,
): boolean {
  const lacksReplicas = classifyServerError(error) === 'no-replicas';
  const isNew = !connection.isAbandoned && connection.lastSuspicion !== exchange;
  if (isNew && isSuspicious(connection, error)) {
    connection.lastSuspicion = exchange;
    engine.effects.push({ type: 'suspect', connection, error: new Error(error) });
    // The resolver may learn only from this error that the master lacks replicas.
    if (lacksReplicas) return true;
  }
  if (!willResend(engine, connection, exchange)) return false;
  if (lacksReplicas) connection.hasLackedReplicas = true;
  connection.isAbandoned = true;
  return true;
}

/** Whether the server has refused a command that may succeed on another connection. The client must not see that error. */
export function willResend(engine: Engine, connection: Connection, exchange: Exchange): boolean {
  const error = exchange.localReply ? undefined : errorOf(exchange);
  const refusal = error === undefined ? undefined : classifyServerError(error);
  if (error === undefined || refusal === undefined) return false;
  if (connection === replicaConnection(engine)) return lacksCurrentData(error);
  if (!canMove(engine.session) || connection.reader.predict().mode === 'passthrough') return false;
  const mayRetry = (refusalsOf(exchange)?.count ?? 0) < maxRefusals;
  if (connection.dial.role === 'replica') return mayRetry && lacksCurrentData(error);
  if (refusal === 'not-master') return mayRetry;
  // Resend after NOREPLICAS only if the master is about to get a replica.
  return engine.facts.topology().lacksReplicas === true || connection.hasLackedReplicas;
}

/** Counts how often in a row the same server has refused a command for the same kind of reason. */
export function refusalsOf(exchange: Exchange): Retry['refusals'] {
  const error = errorOf(exchange);
  if (error === undefined) return undefined;
  const by = `${exchange.batch.server} ${lacksCurrentData(error) ? 'unavailable' : 'refusing'}`;
  const earlier = exchange.request.retry?.refusals;
  return { by, count: earlier?.by === by ? earlier.count + 1 : 1 };
}

/** Whether the resolver should check the server after this error. */
function isSuspicious({ dial }: Connection, error: string): boolean {
  if (dial.role === 'replica') return lacksCurrentData(error);
  return error.startsWith('READONLY') || classifyServerError(error) !== undefined;
}
