import { ReplyError } from '@switchmaster/core/internal/cli';
import { isSameAddress } from './capabilities.ts';
import { acquireLock } from '../../servers/switchover-lock.ts';
import { suspendPings } from './pings.ts';
import { queryRunId } from './restart.ts';
import { queryRole } from '../../servers/role.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from '../../servers/poll.ts';

/** The part of the write pause that is reserved for the failover itself. */
export const failoverMs = 1000;

/** A shorter write pause leaves no time for the replica to catch up and be promoted. */
export const minPauseMs = 1500;

/**
 * The length of the write pause once the failover starts. If this process dies, the pause must last until the sentinels
 * demote the old master: see `demotesAfterPause()`. The sentinels send `REPLICAOF` to the old master 16 to 18 s after
 * the failover, and keep that connection open for 15 s.
 */
const untilDemotedMs = 25_000;

/** Extra time for the sentinels' queued commands to run after the pause expires. */
const graceMs = 5000;

/**
 * `CLIENT PAUSE WRITE` also blocks the hello messages that sentinels `PUBLISH`, and the `PING`s queued behind them. So
 * a pause longer than `down-after-milliseconds` makes the sentinels mark the master as down.
 */
export function effectiveMaxPause(wantedMs: number, downAfterMs: number): number {
  return Math.min(wantedMs, Math.max(minPauseMs, downAfterMs));
}

/**
 * Before the failover, the pause is a short lease that is renewed continuously. If this process dies, writes resume
 * before the sentinels can mark the master as down and promote a replica, which would leave two masters.
 */
function leaseMs({ plan }: SwitchoverContext): number {
  return Math.min(1000, plan.downAfterMs);
}

/**
 * The first lease outlasts a short fault that delays its extension, because a later `CLIENT PAUSE` cannot shorten it.
 * A renewal of this length could end after the sentinels have marked the master as down.
 */
function firstLeaseMs(context: SwitchoverContext): number {
  return context.plan.downAfterMs >= 5000 ? 3000 : leaseMs(context);
}

export async function pause(context: SwitchoverContext): Promise<string> {
  // The lock is lost if the connection was reopened in the meantime.
  await acquireLock(context.master);
  await suspendPings(context);
  context.progress.masterRunId = await queryRunId(context.master);
  // Recorded first, because the pause may take effect even if the reply never arrives.
  context.progress.pausedAt = performance.now();
  await pauseFor(context, firstLeaseMs(context)).catch((error: unknown) => {
    // An error reply proves that the pause never began.
    if (error instanceof ReplyError) delete context.progress.pausedAt;
    throw error;
  });
  return `writes are paused on ${context.master.label}`;
}

/** The master starts the pause at some time between the command and its reply. */
async function pauseFor({ master, progress }: SwitchoverContext, lengthMs: number): Promise<void> {
  const previousEnd = progress.pausedUntil ?? 0;
  const sentAt = performance.now();
  progress.renewedAt = sentAt;
  await master.request('CLIENT', 'PAUSE', lengthMs, 'WRITE');
  // The previous pause may have expired first, and let writes through.
  if (performance.now() >= previousEnd) delete progress.offset;
  progress.pausedUntil = Math.max(previousEnd, sentAt + lengthMs);
}

/** Waits until the candidate has reached the master's final replication offset. */
export async function catchUp(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const { candidate, plan, progress, pauseDeadline } = context;
  let offset = await masterOffset(context);
  const hasCaughtUp = async (): Promise<true | undefined> => {
    if (performance.now() - (progress.renewedAt ?? 0) > leaseMs(context) / 4) {
      await pauseFor(context, leaseMs(context));
      // The lease may have expired and let writes through, for example if this machine was suspended.
      offset = await masterOffset(context);
    }
    progress.runId = await queryRunId(candidate);
    const role = await queryRole(candidate);
    const replicatesMaster =
      role.kind === 'replica' && [plan.master, plan.masterAlias].some((one) => isSameAddress(role.of, one));
    return replicatesMaster && role.isLinkUp && role.offset >= offset ? true : undefined;
  };
  const what = `${candidate.label} to catch up with the master`;
  await pollUntil(hasCaughtUp, { deadline: pauseDeadline - failoverMs, intervalMs: 2, what, signal });
  progress.offset = offset;
  return `${candidate.label} is in sync at offset ${offset}`;
}

/** Replaces the short lease with a pause that covers the whole failover. */
export async function extendPause(context: SwitchoverContext): Promise<void> {
  await pauseFor(context, untilDemotedMs);
}

/**
 * The latest time at which a second leader may start. The demotion must come before the pause expires, and the wait for
 * the silent leader may be repeated once before that.
 */
export function takeoverDeadline({ progress }: SwitchoverContext): number {
  return (progress.renewedAt ?? performance.now()) + (untilDemotedMs - graceMs) / 2;
}

/** The time by which the sentinels will have demoted the old master themselves. */
export function demotionDeadline({ progress }: SwitchoverContext): number {
  return (progress.renewedAt ?? performance.now()) + untilDemotedMs + graceMs;
}

export async function resume({ master, progress }: SwitchoverContext): Promise<string> {
  // Do not lift a pause that another client started.
  if (progress.pausedAt === undefined) return `writes were not paused on ${master.label}`;
  await master.request('CLIENT', 'UNPAUSE');
  progress.resumedAt = performance.now();
  return `${master.label} is unpaused`;
}

async function masterOffset({ master }: SwitchoverContext): Promise<bigint> {
  const role = await queryRole(master);
  if (role.kind === 'master') return role.offset;
  throw new Error(`${master.label} is no longer a master`);
}
