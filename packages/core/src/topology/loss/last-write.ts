import type { NodeRole } from '../replies/node-role.ts';
import type { LastWrite, WriteCounters } from '../replies/replication.ts';

/*
 * A master's replication offset also grows without writes, through pings and Sentinel's hello messages. Only the write
 * counters of two polls show whether a write lies between their offsets. Up to the latest poll, no write lies beyond
 * `through`.
 */

/** Updates the last write of a node with its reply. A reply without `INFO` changes nothing. */
export function trackLastWrite(last: LastWrite | undefined, role: NodeRole): LastWrite | undefined {
  if (role.history === undefined) return last;
  const { history, changes, snapshot, writeCalls } = role;
  const runId = role.instance?.runId ?? role.runId;
  const seen = { history, runId, changes, snapshot, writeCalls };
  const known = last?.seen.runId === runId ? last : undefined;
  return role.kind === 'master' ? trackMaster(known, seen) : trackDemoted(known, seen, role.before);
}

/** At the first poll of a history, no write has been observed, so one can lie anywhere up to its offset. */
function trackMaster(known: LastWrite | undefined, seen: LastWrite['seen']): LastWrite {
  if (known?.seen.history.id === seen.history.id) return advance(known, seen);
  return { after: 0, through: seen.history.offset, isObserved: false, isFinal: false, seen };
}

/** A demoted node accepts no more writes, so the result is final once it shows where its own history has ended. */
function trackDemoted(
  known: LastWrite | undefined,
  seen: LastWrite['seen'],
  before: NodeRole['before'],
): LastWrite | undefined {
  const { history, runId } = seen;
  if (known === undefined || known.isFinal || runId === undefined) return known;
  if (history.id === known.seen.history.id) return { ...advance(known, seen), isFinal: true };
  // After a partial resynchronization, the node's own history is its second one.
  return before?.id === known.seen.history.id
    ? { ...advance(known, { history: before, runId }), isFinal: true }
    : known;
}

function advance(last: LastWrite, seen: LastWrite['seen']): LastWrite {
  const [after, through] = [last.seen.history.offset, seen.history.offset];
  const isUnchanged = after === through || hasNoWrite(last.seen, seen);
  return { ...last, ...(!isUnchanged && { after, through, isObserved: true }), seen };
}

/** A snapshot resets the number of changes. The number of calls is never reset, but includes those that changed nothing. */
function hasNoWrite(before: WriteCounters, after: WriteCounters): boolean {
  if (after.writeCalls !== undefined && after.writeCalls === before.writeCalls) return true;
  return (
    after.changes !== undefined && after.changes === before.changes && after.snapshot === before.snapshot
  );
}
