import { withoutAcknowledging, type ReplyCheck, type ReplyCheckFacts } from '../../connection/reply-check.ts';
import type { Connection } from '../connection.ts';
import type { Batch } from '../exchange.ts';
import type { Engine } from '../state.ts';

/** Whether the reply to a write was read before any promotion, so that the next master has the write. */
export function checkReply(engine: Engine, connection: Connection, readAt: number): boolean {
  return precedesPromotion(engine, connection, connection.replyCheck, readAt, engine.facts);
}

/** Whether a read was sent before any promotion, so that it sees every write that was acknowledged before it began. */
export function checkRead(engine: Engine, connection: Connection, { sentAt, isLate }: Batch): boolean {
  return !isLate || checkLateRead(engine, connection, sentAt);
}

export function checkLateRead(engine: Engine, connection: Connection, sentAt: number): boolean {
  const { readCheck } = connection;
  if (readCheck.hasPassed(sentAt)) return true;
  return precedesPromotion(engine, connection, readCheck, sentAt, withoutAcknowledging(engine.facts));
}

/** Schedules another step if the check needs an I/O poll. */
function precedesPromotion(
  engine: Engine,
  { dial, traffic }: Connection,
  check: ReplyCheck,
  at: number,
  facts: ReplyCheckFacts,
): boolean {
  if (check.hasPassed(at) || dial.role === 'replica') return true;
  if (traffic === 'moved') return false;
  const verdict = check.run(at, facts);
  if (verdict === 'needs-poll') engine.effects.push({ type: 'poll' });
  return verdict === 'safe';
}
