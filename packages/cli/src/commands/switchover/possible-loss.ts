/**
 * A switchover loses no write if the old master stays paused from the catch-up until its demotion. Without proof of that,
 * the offsets must show that the new master has everything.
 */
import { parseInfo } from '../../servers/replies.ts';
import type { Progress, SwitchoverContext } from './context.ts';

/** The size of a `PING` in the replication stream. */
const pingBytes = 14;

/** Says why acknowledged writes may be lost after a promotion. Returns `undefined` only on proof that none is. */
export async function findPossibleLoss(context: SwitchoverContext): Promise<string | undefined> {
  const cause = await findCause(context);
  return cause && `${context.master.label} ${cause}, so writes that it has acknowledged may be lost`;
}

async function findCause(context: SwitchoverContext): Promise<string | undefined> {
  const { progress } = context;
  if (progress.isDemotionSkipped) return 'may have the only complete copy of the data';
  if (progress.demotedAt === undefined) return 'did not confirm its demotion in time';
  // A restart ends the pause, and the offsets can no longer be compared.
  if (progress.demotedRunId !== progress.masterRunId)
    return progress.demotedRunId === undefined ? 'may have restarted' : 'has restarted';
  if (hasStayedPaused(progress) || (await hasFinalOffset(context))) return undefined;
  return progress.unplannedMaster
    ? 'may have been ahead of the new master'
    : 'is not known to have stayed paused until its demotion';
}

function hasStayedPaused(progress: Progress): boolean {
  const { offset, offsetAtDemotion, pausedAt = 0, pausedUntil = 0, demotedAt = Infinity } = progress;
  if (offset === undefined || demotedAt >= pausedUntil) return false;
  // Another client can lift the pause, which only the offset shows.
  if (offsetAtDemotion === undefined) return false;
  // A paused master adds only pings to its offset, at most one per second.
  const pings = Number(offsetAtDemotion - offset) / pingBytes;
  const maxPings = progress.replacedPingPeriod === undefined ? Math.ceil((demotedAt - pausedAt) / 1000) : 0;
  return Number.isInteger(pings) && pings <= maxPings;
}

async function hasFinalOffset({ candidate, progress }: SwitchoverContext): Promise<boolean> {
  if (progress.offsetAtDemotion === undefined) return false;
  const info = parseInfo(await candidate.request('INFO', 'replication').catch(() => null));
  // `second_repl_offset` is the first byte that the node did not get from its former master.
  return info.get('role') === 'master' && Number(info.get('second_repl_offset')) > progress.offsetAtDemotion;
}
