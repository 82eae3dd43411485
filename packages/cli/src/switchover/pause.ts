import { sameAddress } from '@switchmaster/core';
import { takeHold } from './claim.ts';
import { askRole } from './role.ts';
import type { Scene } from './scene.ts';
import { until } from './until.ts';

/** The part of the pause that is reserved for the failover. */
export const failoverMs = 1000;

/** A shorter pause is too short for a failover. */
export const shortestPauseMs = 1500;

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
export function longestPause(wantedMs: number, downAfterMs: number): number {
  return Math.min(wantedMs, Math.max(shortestPauseMs, downAfterMs));
}

/**
 * Before the failover the pause is short and renewed all the time. If this process dies, writes go on before the
 * sentinels can take the master for down: they would promote a replica while it acknowledges writes.
 */
function leaseMs({ plan }: Scene): number {
  return Math.min(1000, plan.downAfterMs);
}

export async function pause(scene: Scene): Promise<string> {
  // The connection that held the master may have been lost since.
  await takeHold(scene.master);
  // Writes may wait even if the answer never comes.
  scene.facts.pausedAt = performance.now();
  await renew(scene);
  return `writes wait at ${scene.master.where}`;
}

async function renew(scene: Scene): Promise<void> {
  scene.facts.renewedAt = performance.now();
  await scene.master.request('CLIENT', 'PAUSE', leaseMs(scene), 'WRITE');
}

/** The candidate has every byte that the master will ever have. */
export async function catchUp(scene: Scene, signal: AbortSignal): Promise<string> {
  const { candidate, plan, facts, pauseDeadline } = scene;
  let offset = await masterOffset(scene);
  const hasAll = async (): Promise<true | undefined> => {
    if (performance.now() - (facts.renewedAt ?? 0) > leaseMs(scene) / 4) {
      await renew(scene);
      // A pause that ended unnoticed, because this machine slept, say, has let writes in.
      offset = await masterOffset(scene);
    }
    const role = await askRole(candidate);
    const follows = role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, plan.master);
    return follows && role.isLinkUp && role.offset >= offset ? true : undefined;
  };
  const what = `the last bytes at ${candidate.where}`;
  await until(hasAll, { deadline: pauseDeadline - failoverMs, intervalMs: 2, what, signal });
  facts.offset = offset;
  return `${candidate.where} has every byte up to offset ${offset}`;
}

/** Makes the pause long, for the failover that is asked for at the same moment. */
export async function prolong({ master, facts }: Scene): Promise<void> {
  facts.renewedAt = performance.now();
  await master.request('CLIENT', 'PAUSE', untilDemotedMs, 'WRITE');
}

/** When the sentinels have demoted the old master at the latest. */
export function demotionDeadline({ facts }: Scene): number {
  return (facts.renewedAt ?? performance.now()) + untilDemotedMs + graceMs;
}

export async function resume({ master, facts }: Scene): Promise<string> {
  // Another client's pause stays.
  if (facts.pausedAt === undefined) return `nobody was made to wait at ${master.where}`;
  await master.request('CLIENT', 'UNPAUSE');
  facts.resumedAt = performance.now();
  return `${master.where} makes nobody wait any longer`;
}

async function masterOffset({ master }: Scene): Promise<bigint> {
  const role = await askRole(master);
  if (role.kind === 'master') return role.offset;
  throw new Error(`${master.where} is no master any more`);
}
