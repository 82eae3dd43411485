import { sameAddress } from '@switchmaster/core';
import { acquireLock } from './lock.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/** The part of the pause that is reserved for the failover. */
export const failoverMs = 1000;

/** A shorter pause is too short for a failover. */
export const minPauseMs = 1500;

/**
 * From the failover on, the pause lasts until the sentinels demote the old master, should this process die: see
 * `demotesAfterPause()`. Their order is given from 16 to 18 s after the failover and holds for 15 s.
 */
const untilDemotedMs = 25_000;

/** For the sentinels' connections, which are answered when the pause is over. */
const graceMs = 5000;

/**
 * A sentinel greets the others by `PUBLISH`, which waits like a write, and `PING` behind it: to the sentinels a
 * master is down when writes wait there for longer than `down-after-milliseconds`.
 */
export function effectiveMaxPause(wantedMs: number, downAfterMs: number): number {
  return Math.min(wantedMs, Math.max(minPauseMs, downAfterMs));
}

/**
 * Before the failover the pause is short and renewed all the time. If this process dies, writes go on before the
 * sentinels can take the master for down: they would promote a replica while it acknowledges writes.
 */
function leaseMs({ plan }: SwitchoverContext): number {
  return Math.min(1000, plan.downAfterMs);
}

export async function pause(context: SwitchoverContext): Promise<string> {
  // The connection that held the master may have been lost since.
  await acquireLock(context.master);
  // Writes may wait even if the answer never comes.
  context.progress.pausedAt = performance.now();
  await renew(context);
  return `writes wait at ${context.master.label}`;
}

async function renew(context: SwitchoverContext): Promise<void> {
  context.progress.renewedAt = performance.now();
  await context.master.request('CLIENT', 'PAUSE', leaseMs(context), 'WRITE');
}

/** The candidate has every byte that the master will ever have. */
export async function catchUp(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const { candidate, plan, progress, pauseDeadline } = context;
  let offset = await masterOffset(context);
  const hasAll = async (): Promise<true | undefined> => {
    if (performance.now() - (progress.renewedAt ?? 0) > leaseMs(context) / 4) {
      await renew(context);
      // A pause that ended unnoticed, because this machine slept, say, has let writes in.
      offset = await masterOffset(context);
    }
    const role = await queryRole(candidate);
    const follows = role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, plan.master);
    return follows && role.isLinkUp && role.offset >= offset ? true : undefined;
  };
  const what = `the last bytes at ${candidate.label}`;
  await pollUntil(hasAll, { deadline: pauseDeadline - failoverMs, intervalMs: 2, what, signal });
  progress.offset = offset;
  return `${candidate.label} has every byte up to offset ${offset}`;
}

/** Makes the pause long, for the failover that is asked for at the same moment. */
export async function extendPause({ master, progress }: SwitchoverContext): Promise<void> {
  progress.renewedAt = performance.now();
  await master.request('CLIENT', 'PAUSE', untilDemotedMs, 'WRITE');
}

/** When the sentinels have demoted the old master at the latest. */
export function demotionDeadline({ progress }: SwitchoverContext): number {
  return (progress.renewedAt ?? performance.now()) + untilDemotedMs + graceMs;
}

export async function resume({ master, progress }: SwitchoverContext): Promise<string> {
  // Another client's pause stays.
  if (progress.pausedAt === undefined) return `nobody was made to wait at ${master.label}`;
  await master.request('CLIENT', 'UNPAUSE');
  progress.resumedAt = performance.now();
  return `${master.label} makes nobody wait any longer`;
}

async function masterOffset({ master }: SwitchoverContext): Promise<bigint> {
  const role = await queryRole(master);
  if (role.kind === 'master') return role.offset;
  throw new Error(`${master.label} is no master any more`);
}
