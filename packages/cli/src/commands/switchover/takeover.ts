import { setTimeout as sleep } from 'node:timers/promises';
import { ReplyError } from '@switchmaster/core/internal/cli';
import { hasFlag, isRowOf } from '../../snapshot/snapshot.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { parseInfo, toRows } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import { requestFailover } from './leader.ts';

/**
 * How long a leader gets for the promotion, and again for the announcement. A healthy one needs 0.3 s and 1.2 s.
 *
 * Two leaders must not act at the same time: a promotion disconnects the other sentinels from the candidate, so the
 * other leader would select another replica. A leader that has stalled for this long is in TILT mode, and does not act.
 */
const overdueMs = 2000;

/** A sentinel sends `PING` once a second, and does not select a replica that has not replied for five. */
const recentPingMs = 1500;

/** A leader announces the promotion one timer tick after it has seen it. */
const announceMs = 300;

/** Whether the leader has had enough time for the step that began at `startedAt`. */
export function isOverdue(startedAt: number): boolean {
  return performance.now() - startedAt > overdueMs;
}

/**
 * Lets a second sentinel fail over to the same replica, if one can do so before `deadline`. There is never a third.
 *
 * This is safer than a rollback. The first leader could still complete its failover after writes have resumed on the
 * old master, and undoing a promotion discards the writes of the clients that have already moved.
 */
export async function replaceLeader(context: SwitchoverContext, deadline: number = Infinity): Promise<void> {
  if (context.progress.leaders.length !== 1) return;
  const next = await findNextLeader(context);
  if (next && performance.now() < deadline) await requestFailover(next, context);
}

/** Says which sentinel has replaced the leader, if any. */
export function describeTakeover({ progress }: SwitchoverContext): string | undefined {
  const [first, second] = progress.leaders;
  return first && second && `sentinel ${second.label} took over from sentinel ${first.label}`;
}

async function findNextLeader(context: SwitchoverContext): Promise<ReconnectingConnection | undefined> {
  const { sentinels, progress } = context;
  for (const sentinel of sentinels.filter((one) => !progress.leaders.includes(one))) {
    if (!(await canTakeOver(sentinel, context))) continue;
    if (progress.promotedAt === undefined) return sentinel;
    // If the new master was only busy, it has just replied to the leader too, which is about to announce it.
    await sleep(announceMs);
    if (await canTakeOver(sentinel, context)) return sentinel;
  }
  return undefined;
}

async function canTakeOver(sentinel: ReconnectingConnection, context: SwitchoverContext): Promise<boolean> {
  try {
    // The candidate is checked last, because the announcement can reach the sentinel at any moment.
    return !(await isInTilt(sentinel)) && (await canSelectCandidate(sentinel, context));
  } catch {
    return false;
  }
}

/** A sentinel in TILT mode accepts `SENTINEL FAILOVER`, but acts up to 30 s later. The ACL may forbid `INFO`. */
async function isInTilt(sentinel: ReconnectingConnection): Promise<boolean> {
  try {
    return parseInfo(await sentinel.request('INFO', 'sentinel')).get('sentinel_tilt') === '1';
  } catch (error) {
    if (error instanceof ReplyError) return false;
    throw error;
  }
}

/** Otherwise the sentinel would promote another replica. One that has already switched no longer lists the candidate. */
async function canSelectCandidate(
  sentinel: ReconnectingConnection,
  { plan }: SwitchoverContext,
): Promise<boolean> {
  const rows = toRows(await sentinel.request('SENTINEL', 'REPLICAS', plan.name));
  const row = rows.find((one) => isRowOf(one, plan.candidate));
  if (!row || hasFlag(row, 'disconnected', 's_down')) return false;
  return Number(row.get('last-ok-ping-reply')) < recentPingMs;
}
