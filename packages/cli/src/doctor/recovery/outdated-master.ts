import { formatAddress } from '@switchmaster/core';
import { mayReplaceMaster } from '@switchmaster/core/internal';
import type { Advice } from '../advice.ts';
import { count, duration, list } from '../format.ts';
import { isFailingOver, keyCount, replicasAheadOfMaster } from '../outage.ts';
import { masterOf, type NodeSnapshot, type Snapshot } from '../snapshot.ts';
import { forcedFailover } from './forced-failover.ts';
import { linkDownMs, replicasByRecency } from './newest-data.ts';

/** How to keep the data that only replicas have, after the master has restarted without it. */
export function outdatedMasterAdvice(snapshot: Snapshot): Advice | string {
  const master = masterOf(snapshot);
  const ahead = replicasAheadOfMaster(snapshot);
  const target = replicasByRecency(snapshot).find((node) => ahead.includes(node));
  if (!master || !target || isFailingOver(snapshot))
    return 'Wait a few seconds for the failover in progress, then run the doctor again.';
  const address = formatAddress(target.address);
  if (!mayReplaceMaster(master.info, target.info)) return describeChoice(master, ahead);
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

/** Has no commands, because either choice may delete writes. */
function describeChoice(master: NodeSnapshot, replicas: readonly NodeSnapshot[]): string {
  const contents = (node: NodeSnapshot): string =>
    `${formatAddress(node.address)} has ${count(keyCount(node) ?? 0, 'key')}`;
  const uptime = duration(1000 * Number(master.info.get('uptime_in_seconds')));
  return [
    'Back up the master and the replicas, then choose which data to keep.',
    `The master restarted ${uptime} ago: ${contents(master)}.`,
    `${list(replicas.map((node) => `${contents(node)} from ${duration(linkDownMs(node))} ago`))}.`,
    'Either side may have writes that the other lacks, so run BGSAVE on each node and copy the file.',
    "To keep the master's data, let the replicas synchronize. If they do not, check their logs and masterauth.",
    "To keep a replica's data instead, stop the master and the replicas that have synchronized, and run the doctor again.",
  ].join(' ');
}
