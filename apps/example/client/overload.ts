import type { Model } from './model.ts';

/** The application samples every 250 ms. A longer interval means that its event loop was blocked or had no CPU time. */
const maxIntervalMs = 750;
const windowMs = 30_000;

/**
 * Why the machine is too overloaded for a fair result, or `undefined`. All traffic between the servers passes through proxies
 * in the application, so its stalls delay replication and look like crashes to the sentinels.
 */
export function overloadOf({ at, samples, topology, verdict }: Model): string | undefined {
  if (verdict.state === 'idle' && topology.configEpoch > 0)
    return 'The sentinels have started a failover, although no fault was injected.';
  const since = verdict.state === 'idle' ? at - windowMs : verdict.fault.begunAt;
  const hasStalled = samples.some((one) => one.at >= since && one.intervalMs > maxIntervalMs);
  return hasStalled ? 'The application was stalled for more than half a second.' : undefined;
}
