import { sameAddress } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { whileDetectingDownReplicas } from './down-replicas.ts';
import { leadsFailover } from './promotion.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/** Checks that the candidate is a master, the old master replicates it, and the sentinels can fail over again. */
export async function verify(context: SwitchoverContext): Promise<string> {
  const { master, candidate, plan, limits } = context;
  let deadline = performance.now() + limits.verifyMs;
  const waitFor = async (what: string, check: () => Promise<boolean>): Promise<void> => {
    await pollUntil(async () => (await check()) || undefined, { deadline, intervalMs: 20, what });
  };
  await waitFor(`${candidate.label} to report the master role`, async () => {
    return (await queryRole(candidate)).kind === 'master';
  });
  await waitFor(`${master.label} to replicate ${candidate.label}`, async () => {
    const role = await queryRole(master);
    const replicatesNewMaster =
      role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, plan.candidate);
    return replicatesNewMaster && role.isLinkUp;
  });
  await whileDetectingDownReplicas(context, async (detectionMs) => {
    deadline += detectionMs;
    await waitFor('the sentinels to finish the failover', async () => {
      const ready = await Promise.all(
        context.sentinels.map((sentinel) => queryReadiness(sentinel, plan.name)),
      );
      return ready.every((state) => state !== 'busy') && ready.includes('ready');
    });
  });
  return `${master.label} replicates ${candidate.label}, and the sentinels can fail over again`;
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
