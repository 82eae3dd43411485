import type { Connection } from '../connection.ts';
import type { Engine } from '../state.ts';

/** Runs the reply check for a reply that was read at `readAt`, and schedules another step if it needs an I/O poll. */
export function checkReply(
  engine: Engine,
  { dial, traffic, replyCheck }: Connection,
  readAt: number,
): boolean {
  if (replyCheck.hasPassed(readAt) || dial.role === 'replica') return true;
  if (traffic === 'moved') return false;
  const verdict = replyCheck.run(readAt, engine.facts);
  if (verdict === 'needs-poll') engine.effects.push({ type: 'poll' });
  return verdict === 'safe';
}
