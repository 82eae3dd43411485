import { setTimeout as sleep } from 'node:timers/promises';
import { restoreSettings } from './overrides.ts';
import { demotionDeadline } from './pause.ts';
import { assertNoRestart, queryRunId, recoveryHint } from './restart.ts';
import { isMaster, parseRole, queryRole } from '../../servers/role.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError, pollUntil } from '../../servers/poll.ts';
import { assertHasEveryWrite, backupHint } from './unplanned-promotion.ts';
import { withoutPeriod } from '../../terminal/format.ts';
import { demoteAndKillClients, killClients, rewriteConfig } from '../../servers/reconfigure.ts';

/**
 * A switchmaster client moves at the promotion. It needs about 100 ms to make sure that the paused master has not run its
 * last write, which is in doubt if the master closes the connection first.
 */
const clientsLeaveMs = 300;

/** The wait for the new master lasts for `down-after-milliseconds`, within these limits. */
const minWaitMs = 2000;
const maxWaitMs = 10_000;

export async function demote(context: SwitchoverContext): Promise<string> {
  const { master, candidate, progress } = context;
  await sleep(Math.max(0, (progress.promotedAt ?? 0) + clientsLeaveMs - performance.now()));
  await checkNewMaster(context);
  try {
    await sendDemotion(context);
    await recordDemotion(context);
  } catch {
    await retryDemotion(context);
  }
  return `${master.label} is now a replica of ${candidate.label}`;
}

async function sendDemotion({ master, candidate, progress }: SwitchoverContext): Promise<void> {
  const [reply = null] = await demoteAndKillClients(master, candidate.address, ['ROLE']);
  const role = parseRole(reply, master.label);
  if (role.kind === 'master') progress.offsetAtDemotion = role.offset;
  await rewriteConfig(master);
}

async function recordDemotion({ master, progress }: SwitchoverContext): Promise<void> {
  progress.demotedAt ??= performance.now();
  progress.demotedRunId = await queryRunId(master);
}

/**
 * Tries again whenever the old master replies. The sentinels would demote it only after the write pause has expired, and
 * up to ten seconds later if they were cut off from it too.
 */
async function retryDemotion(context: SwitchoverContext): Promise<void> {
  const { master, candidate } = context;
  const attempt = async (): Promise<true> => {
    if ((await queryRole(master)).kind === 'master') {
      // The new master may have failed during the wait.
      await checkNewMaster(context);
      if (!(await isMaster(candidate))) throw new Error(`${candidate.label} is no longer a master`);
      await sendDemotion(context);
    }
    await recordDemotion(context);
    return true;
  };
  const what = `the demotion of ${master.label}`;
  await pollUntil(attempt, { deadline: demotionDeadline(context), intervalMs: 50, what });
}

/** A demoted master copies whatever the new one has. One that does not respond may be about to restart empty. */
async function checkNewMaster(context: SwitchoverContext): Promise<void> {
  const { master, candidate, progress, plan } = context;
  const assertHasData = progress.unplannedMaster ? assertHasEveryWrite : assertNoRestart;
  const startedAt = performance.now();
  const waitForReply = (ms: number): Promise<unknown> =>
    pollUntil(() => assertHasData(context), {
      deadline: startedAt + ms,
      intervalMs: 20,
      what: candidate.label,
    });
  try {
    await waitForReply(minWaitMs).catch(async (error: unknown) => {
      // Otherwise the blocked writes would be acknowledged when the pause expires, and lost in a later demotion.
      await master.transaction(...killClients).catch(() => {});
      if (error instanceof FatalError || plan.downAfterMs <= minWaitMs) throw error;
      // It may only be busy. If it is dead, the temporary priorities would make the sentinels select the paused old master.
      await restoreSettings(context).catch(() => {});
      await waitForReply(Math.min(plan.downAfterMs, maxWaitMs));
    });
  } catch (error) {
    progress.isDemotionSkipped = true;
    throw new FatalError(`${withoutPeriod((error as Error).message)}. ${skippedDemotionHint(context)}`, {
      cause: error,
    });
  }
}

export function skippedDemotionHint(context: SwitchoverContext): string {
  return context.progress.unplannedMaster ? backupHint(context) : recoveryHint(context);
}
