import { setTimeout as sleep } from 'node:timers/promises';
import { restoreSettings, rewriteConfig } from './overrides.ts';
import { demotionDeadline } from './pause.ts';
import { assertNoRestart, recoveryHint } from './restart.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError, pollUntil } from './poll.ts';
import { assertHasEveryWrite, backupHint } from './unplanned-promotion.ts';
import { withoutPeriod } from '../doctor/format.ts';
import type { NodeAddress } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';

const killClients = ['normal', 'pubsub'].map((type) => ['CLIENT', 'KILL', 'TYPE', type]);

/**
 * Turns a master into a replica and disconnects its clients, so paused writes are never acknowledged and clients query
 * the sentinels again. The commands run in one transaction, as they do when Sentinel sends them: a client blocked in
 * `BLPOP` then sees a closed connection instead of `-UNBLOCKED`.
 */
export async function demoteAndKillClients(
  connection: ReconnectingConnection,
  { host, port }: NodeAddress,
): Promise<void> {
  await connection.transaction(['REPLICAOF', host, port], ...killClients);
  await rewriteConfig(connection);
}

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
  // In a coordinated failover, the old master has already demoted itself.
  if (!context.plan.coordinated || progress.unplannedMaster) await checkNewMaster(context);
  try {
    await demoteAndKillClients(master, candidate.address);
  } catch (error) {
    await awaitDemotionBySentinels(context, error as Error);
  }
  progress.demotedAt = performance.now();
  return `${master.label} is now a replica of ${candidate.label}`;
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
    throw new Error(`${withoutPeriod((error as Error).message)}. ${skippedDemotionHint(context)}`, {
      cause: error,
    });
  }
}

export function skippedDemotionHint(context: SwitchoverContext): string {
  return context.progress.unplannedMaster ? backupHint(context) : recoveryHint(context);
}

/** If this process cannot demote the old master, the sentinels demote it when the write pause expires. */
async function awaitDemotionBySentinels(context: SwitchoverContext, { message }: Error): Promise<void> {
  const isDemoted = async (): Promise<true | undefined> => {
    return (await queryRole(context.master)).kind === 'replica' ? true : undefined;
  };
  const what = `the sentinels to demote ${context.master.label} (${message})`;
  await pollUntil(isDemoted, { deadline: demotionDeadline(context), intervalMs: 50, what });
}
