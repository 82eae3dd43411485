import { sameAddress } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { leadsFailover } from './promotion.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { pollUntil } from './poll.ts';

/** The new master is one, the old one replicates it, and the sentinels could fail over again. */
export async function verify(context: SwitchoverContext): Promise<string> {
  const { master, candidate, plan, limits } = context;
  const deadline = performance.now() + limits.verifyMs;
  const holds = async (what: string, check: () => Promise<boolean>): Promise<void> => {
    await pollUntil(async () => (await check()) || undefined, { deadline, intervalMs: 20, what });
  };
  await holds(`the role of a master at ${candidate.label}`, async () => {
    return (await queryRole(candidate)).kind === 'master';
  });
  await holds(`the replication of ${candidate.label} by ${master.label}`, async () => {
    const role = await queryRole(master);
    const follows = role.kind === 'replica' && role.of !== undefined && sameAddress(role.of, plan.candidate);
    return follows && role.isLinkUp;
  });
  await holds('the end of the failover at the sentinels', async () => {
    const ready = await Promise.all(context.sentinels.map((sentinel) => isReady(sentinel, plan.name)));
    return ready.every((state) => state !== 'busy') && ready.includes('ready');
  });
  return `${master.label} replicates ${candidate.label}, and the sentinels could fail over again`;
}

async function isReady(sentinel: ReconnectingConnection, name: string): Promise<'ready' | 'busy' | 'silent'> {
  try {
    if (await leadsFailover(sentinel, name)) return 'busy';
    await sentinel.request('SENTINEL', 'CKQUORUM', name);
    return 'ready';
  } catch {
    return 'silent';
  }
}
