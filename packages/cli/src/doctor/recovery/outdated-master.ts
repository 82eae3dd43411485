import { formatAddress } from '@switchmaster/core';
import type { Advice } from '../advice.ts';
import { isFailingOver, isMasterOutdated, replicasAheadOfMaster } from '../outage.ts';
import type { Snapshot } from '../snapshot.ts';
import { forcedFailover } from './forced-failover.ts';
import { replicasByRecency } from './newest-data.ts';

/** How to keep the data that only replicas have, after the master has restarted without it. */
export function outdatedMasterAdvice(snapshot: Snapshot): Advice | string {
  const ahead = replicasAheadOfMaster(snapshot);
  const target = replicasByRecency(snapshot).find((node) => ahead.includes(node));
  if (!target || isFailingOver(snapshot))
    return 'Wait a few seconds for the failover in progress, then run the doctor again.';
  const address = formatAddress(target.address);
  if (!isMasterOutdated(snapshot))
    return `Save a copy of the data of ${address} before it reconnects: run SAVE there, and copy the file. Another replica already follows the master, so a failover would lose the writes since the restart.`;
  const commands = forcedFailover(snapshot, target);
  if (!commands)
    return `Stop the master now, so that ${address} keeps its data, unless you restored a backup on purpose. Then run the doctor again.`;
  return {
    text: `Promote ${address} now, before it copies the master's old data. Do not reconnect or restart the replicas. If you restored a backup on purpose, let them synchronize instead.`,
    question: "Should the replica's data replace the master's, including any writes since the restart?",
    commands,
    preconditions: [],
  };
}
