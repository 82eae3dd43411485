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
  const runId = role.instance?.runId;
  const seen = { history, runId, changes, snapshot, writeCalls };
  const known = last?.seen.runId === runId ? last : undefined;
  const isSameHistory = known?.seen.history.id === history.id;
  if (role.kind === 'master')
    return isSameHistory
      ? advance(known, seen)
      : { after: 0, through: history.offset, isObserved: false, isFinal: false, seen };
  if (known === undefined || known.isFinal || runId === undefined) return known;
  if (isSameHistory) return { ...advance(known, seen), isFinal: true };
  // After a partial resynchronization, the node's own history is its second one.
  const { before } = role;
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
