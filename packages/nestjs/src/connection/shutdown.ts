import type { Resolver, TopologySnapshot } from '@switchmaster/core';

/** The recommended command timeout, which covers a failover. */
const maxFailoverWaitMs = 15_000;
const recheckMs = 250;

/** Rejects if there is no master after `timeoutMs`. With `awaitsFailover`, it waits longer while one is expected. */
export async function untilMaster(
  resolver: Resolver,
  timeoutMs: number,
  awaitsFailover: boolean,
): Promise<unknown> {
  const deadline = performance.now() + (awaitsFailover ? maxFailoverWaitMs : 0);
  for (let waitMs = timeoutMs; ; waitMs = recheckMs) {
    const signal = AbortSignal.timeout(waitMs);
    try {
      return await resolver.master({ signal });
    } catch (error) {
      if (!signal.aborted || performance.now() >= deadline || !expectsMaster(resolver.topology)) throw error;
    }
  }
}

/** Whether the sentinels are reachable, and can promote a replica or have begun to. */
function expectsMaster(topology: TopologySnapshot): boolean {
  const { sentinels, minority, phase, candidate, replicas, promotableReplicas } = topology;
  if (minority || !sentinels.some(({ state }) => state === 'connected')) return false;
  if (phase === 'holding' || candidate) return true;
  // Without a master, a stopped replica counts as healthy until the sentinels mark it as down.
  return promotableReplicas !== 0 && replicas.some(({ healthy, priority }) => healthy && priority > 0);
}
