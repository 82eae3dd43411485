/**
 * A switchover loses no write if the old master stays paused from the catch-up until its demotion. Without proof of that,
 * the offsets must show that the new master has everything.
 */
import { parseInfo } from '../../servers/replies.ts';
import type { Progress, SwitchoverContext } from './context.ts';

/** Says why acknowledged writes may be lost after a promotion. Returns `undefined` only on proof that none is. */
export async function findPossibleLoss(context: SwitchoverContext): Promise<string | undefined> {
  const cause = await findCause(context);
  return cause && `${context.master.label} ${cause}, so writes that it has acknowledged may be lost`;
}

async function findCause(context: SwitchoverContext): Promise<string | undefined> {
  const { progress } = context;
  if (progress.demotedAt === undefined) return 'is not known to be a replica';
  // A restart ends the pause, and the offsets can no longer be compared.
  if (progress.demotedRunId !== progress.masterRunId)
    return progress.demotedRunId === undefined ? 'may have restarted' : 'has restarted';
  if (hasStayedPaused(progress) || hasHandedOver(context) || (await hasFinalOffset(context)))
    return undefined;
  return progress.unplannedMaster
    ? 'may have been ahead of the new master'
    : 'is not known to have stayed paused until its demotion';
}

function hasStayedPaused(progress: Progress): boolean {
  const { offset, offsetAtDemotion = offset, pausedUntil = 0, demotedAt = Infinity } = progress;
  // Another client can lift the pause. The offset shows that, unless pings advance it too.
  const hasAdvanced = progress.replacedPingPeriod !== undefined && offsetAtDemotion !== offset;
  return offset !== undefined && demotedAt < pausedUntil && !hasAdvanced;
}

/** In a coordinated failover, the master pauses writes, waits for the candidate and demotes itself. */
function hasHandedOver({ plan, progress }: SwitchoverContext): boolean {
  const wasReplica = progress.offsetAtDemotion === undefined;
  return plan.coordinated && progress.leaders.length === 1 && !progress.unplannedMaster && wasReplica;
}

async function hasFinalOffset({ candidate, progress }: SwitchoverContext): Promise<boolean> {
  if (progress.offsetAtDemotion === undefined) return false;
  const info = parseInfo(await candidate.request('INFO', 'replication').catch(() => null));
  // `second_repl_offset` is the first byte that the node did not get from its former master.
  return info.get('role') === 'master' && Number(info.get('second_repl_offset')) > progress.offsetAtDemotion;
}
