import { includes } from '../src/account/incident.ts';
import type { Model } from './model.ts';

const windowMs = 30_000;

/**
 * Why the machine is too overloaded for a fair result, or `undefined`. All traffic between the servers passes through proxies
 * in the application, so its stalls delay replication and look like crashes to the sentinels.
 */
export function overloadOf({ at, samples, topology, verdict }: Model): string | undefined {
  const isUnexpected =
    verdict.state === 'idle'
      ? topology.configEpoch > 0
      : includes(verdict.incident.faults, 'unexpected-failover');
  if (isUnexpected) return 'The sentinels have started a failover, although no fault was injected.';
  const hasStalled =
    verdict.state === 'idle'
      ? samples.some((one) => one.stalled && one.at >= at - windowMs)
      : verdict.incident.stalled;
  return hasStalled ? 'The application was stalled for more than half a second.' : undefined;
}
