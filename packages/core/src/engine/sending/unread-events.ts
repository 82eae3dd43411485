import type { Connection } from '../connection.ts';
import type { Request } from '../protocol/request.ts';
import type { Engine } from '../state.ts';
import { acceptsInternal } from './batch.ts';
import { hasStalledRecently } from './offset-ranges.ts';

/*
 * After an event-loop stall, a batch can wait until the sentinels' events have been read. That costs a slow process an
 * iteration or two for each command, so it skips the wait if a move could settle the batch anyway: a read is checked, and
 * a write has offsets.
 */

/** A longer stall is rare, and the old master may be gone after it, so that it reports no offsets. */
const longStallMs = 500;

/** Whether a batch must stay queued until the next I/O poll. `wake` follows. */
export function awaitsEvents(engine: Engine, connection: Connection, requests: readonly Request[]): boolean {
  const { facts } = engine;
  if (requests.length === 0) return false;
  return facts.awaitsPoll(
    () =>
      !facts.isPromotionExpected() &&
      facts.msSinceLastPoll() < longStallMs &&
      canSettle(engine, connection, requests),
  );
}

/** Nothing shows whether a command such as `PUBLISH`, or one without a reply, has come too late. */
function canSettle(engine: Engine, connection: Connection, requests: readonly Request[]): boolean {
  if (!acceptsInternal({ session: connection.reader.predict() })) return false;
  const hasOffsets = hasStalledRecently(engine, connection) && !connection.denied.has('info');
  return requests.every(({ command: { effect } }) => (effect === 'write' ? hasOffsets : effect !== 'other'));
}
