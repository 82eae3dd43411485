import { sameAddress } from '@switchmaster/core/internal';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { assertNotReplaced } from './announcement.ts';
import { releaseQueuedReplicas, whileDetectingDownReplicas } from './down-replicas.ts';
import { describeFullSync } from './full-sync.ts';
import { leadsFailover } from './leader.ts';
import { findPossibleLoss } from './possible-loss.ts';
import { assertNoRestart } from './restart.ts';
import { queryRole } from '../../servers/role.ts';
import type { SwitchoverContext } from './context.ts';
import { PollTimeoutError, pollUntil } from '../../servers/poll.ts';

/**
 * Checks the result. A full synchronization takes as long as the data requires, and the leader's failover lasts until
 * it has ended. So one that is still running at the timeout is not a failure.
 */
export async function verify(context: SwitchoverContext): Promise<string> {
  const loss = await findPossibleLoss(context);
  if (loss === undefined) return await awaitResult(context);
  context.progress.possibleLoss = loss;
  const result = await awaitResult(context).catch((error: unknown) => (error as Error).message);
  throw new Error(`${loss}; ${result}`);
}

async function awaitResult(context: SwitchoverContext): Promise<string> {
  const { master, progress } = context;
  // Waiting would use up the time in which the operator can save the old master's data.
  if (progress.unplannedMaster && progress.isDemotionSkipped)
    throw new Error(`${master.label} was not demoted`);
  try {
    return await awaitCompletion(context);
  } catch (error) {
    if (!(error instanceof PollTimeoutError)) throw error;
    const fullSync = await describeFullSync(context).catch(() => undefined);
    if (fullSync === undefined) throw error;
    await assertNotReplaced(context);
    await assertQuorum(context);
    return fullSync;
  }
}

/** Waits until the candidate is a master, the old master replicates it, and the sentinels can fail over again. */
async function awaitCompletion(context: SwitchoverContext): Promise<string> {
  const { master, candidate, plan, limits } = context;
  let deadline = performance.now() + limits.verifyMs;
  const waitFor = async (what: string, check: () => Promise<boolean>): Promise<void> => {
    const poll = async (): Promise<true | undefined> => {
      const isDone = await check();
      await assertNoRestart(context);
      return isDone || undefined;
    };
    await pollUntil(poll, { deadline, intervalMs: 20, what });
  };
  await waitFor(`${candidate.label} to report the master role`, async () => {
    return (await queryRole(candidate)).kind === 'master';
  });
  await waitFor(`${master.label} to replicate ${candidate.label}`, async () => {
    const role = await queryRole(master);
    const replicatesNewMaster =
      role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, candidate.address);
    return replicatesNewMaster && role.isLinkUp;
  });
  await whileDetectingDownReplicas(context, async (detectionMs) => {
    deadline += detectionMs;
    await waitFor('the sentinels to finish the failover', async () => {
      await releaseQueuedReplicas(context);
      const ready = await Promise.all(
        context.sentinels.map((sentinel) => queryReadiness(sentinel, plan.name)),
      );
      return ready.every((state) => state !== 'busy') && ready.includes('ready');
    });
  });
  await assertNotReplaced(context);
  return `${master.label} replicates ${candidate.label}, and the sentinels can fail over again`;
}

async function assertQuorum({ sentinels, plan }: SwitchoverContext): Promise<void> {
  const replies = await Promise.allSettled(
    sentinels.map((one) => one.request('SENTINEL', 'CKQUORUM', plan.name)),
  );
  if (replies.every(({ status }) => status === 'rejected'))
    throw new Error('SENTINEL CKQUORUM fails on every sentinel, so they may be unable to fail over again');
}

async function queryReadiness(
  sentinel: ReconnectingConnection,
  name: string,
): Promise<'ready' | 'busy' | 'unavailable'> {
  try {
    if (await leadsFailover(sentinel, name)) return 'busy';
    await sentinel.request('SENTINEL', 'CKQUORUM', name);
    return 'ready';
  } catch {
    return 'unavailable';
  }
}
