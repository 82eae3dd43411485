import { toNumber } from '../servers/replies.ts';
import { runAt } from './advice.ts';
import { count, plural } from '../terminal/format.ts';
import type { Finding } from './rule.ts';
import {
  addressesOf,
  isRowOf,
  monitoringSentinels,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
} from '../snapshot/snapshot.ts';

const recommended = 50;

/** `switchover` and `resume` store the original value in two digits. */
const highest = 99;

/** Reports the sentinels that list so many replicas that are down that these can use up `parallel-syncs`. */
export function checkParallelSyncs(snapshot: Snapshot, down: readonly NodeSnapshot[]): Finding[] {
  const countDown = ({ replicas }: SentinelSnapshot): number =>
    down.filter(({ address }) => replicas.some((row) => isRowOf(row, address))).length;
  const affected = monitoringSentinels(snapshot).filter((one) => countDown(one) >= Math.max(1, limitOf(one)));
  if (affected.length === 0) return [];
  const value = down.length < recommended ? recommended : highest;
  const raise = {
    text: 'Raise parallel-syncs. After a failover, the running replicas then synchronize at the same time.',
    commands: runAt(affected, ['SENTINEL', 'SET', snapshot.name, 'parallel-syncs', value]),
  };
  return [
    {
      severity: 'warning',
      what: `parallel-syncs is ${Math.min(...affected.map(limitOf))}, and ${count(down.length, 'listed replica')} ${plural(down, 'is', 'are')} down.`,
      why: 'If the address of such a replica drops packets, a failover waits for it until failover-timeout before it reconfigures the others. Until the new master has a replica, min-replicas-to-write rejects writes.',
      todo: down.length < value ? raise : 'Make the sentinels forget the replicas that were decommissioned.',
      about: addressesOf(affected),
    },
  ];
}

function limitOf({ master }: SentinelSnapshot): number {
  return toNumber(master.get('parallel-syncs')) ?? Infinity;
}
