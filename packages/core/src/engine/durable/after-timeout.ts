import { parseInfo } from '../../wire/resp/fields.ts';

/** A check whose last `WAIT` has timed out. */
export interface CheckFacts {
  readonly timeoutMs: number;
  readonly wanted: number;
  /** How long this check, and the whole shortage, have lasted. */
  readonly waitedMs: number;
  readonly shortageMs: number;
  /** The reply to `INFO replication` after its first `WAIT`, which may be an error. */
  readonly info: string;
}

/** What becomes of the queued writes. */
export type CheckDecision =
  | { readonly action: 'send' | 'refuse' }
  | { readonly action: 'wait'; readonly leftMs: number };

/** A replica acknowledges every second, but reports no offset until it has synchronized. */
const responsiveReplica = /^slave\d+:.*\bstate=online,offset=[1-9]\d*,lag=[01]\b/gm;

export function decideAfterTimeout({
  timeoutMs,
  wanted,
  waitedMs,
  shortageMs,
  info,
}: CheckFacts): CheckDecision {
  const fields = parseInfo(info);
  // The master refuses the writes itself, and the resolver may hold traffic because of that error.
  if (fields.get('min_slaves_good_slaves') === '0') return { action: 'send' };
  // After `SENTINEL FAILOVER`, the new master has no replica for 11 s, which is more than the default timeout.
  const leftOfShortageMs = 2 * timeoutMs - shortageMs;
  // A replica that is only slow would never confirm a short check.
  const mayBeSlow = !fields.has('connected_slaves') || (info.match(responsiveReplica)?.length ?? 0) >= wanted;
  const leftMs = Math.max(leftOfShortageMs, mayBeSlow ? timeoutMs - waitedMs : 0);
  return leftMs >= 1 ? { action: 'wait', leftMs } : { action: 'refuse' };
}
