import { formatAddress } from '@switchmaster/core';
import { mayReplaceMaster } from '@switchmaster/core/internal/cli';
import { type Advice, formatSteps, runAt } from '../advice.ts';
import { count, duration, list } from '../../terminal/format.ts';
import { isFailingOver } from '../../snapshot/master-state.ts';
import { keyCount, replicasAheadOfMaster } from '../../snapshot/replication-history.ts';
import {
  isConnected,
  isSameProcess,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { forcedFailover } from './forced-failover.ts';
import { hasSameData, linkDownMs, replicasByRecency } from './newest-data.ts';
import { stuckLeaderFirst } from './stuck-leader.ts';

/** How to keep the data that only replicas have, after the master has restarted without it. */
export function outdatedMasterAdvice(snapshot: Snapshot): Advice | string {
  const master = masterOf(snapshot);
  const ahead = replicasAheadOfMaster(snapshot);
  const target = replicasByRecency(snapshot).find((node) => ahead.includes(node));
  if (!master || !target || isFailingOver(snapshot))
    return (
      stuckLeaderFirst(snapshot) ??
      'Wait a few seconds for the failover in progress, then run the doctor again.'
    );
  const address = formatAddress(target.address);
  if (!mayReplaceMaster(master.info, target.info))
    return `${describeChoice(master, ahead)} ${howToKeep(snapshot, target)}`;
  const commands = forcedFailover(snapshot, target);
  if (!commands) return `Act now, unless you restored a backup on purpose. ${howToKeep(snapshot, target)}`;
  return {
    text: `Promote ${address} now, before it copies the master's old data. Do not reconnect or restart the replicas. If you restored a backup on purpose, let them synchronize instead.`,
    question: "Should the replica's data replace the master's, including any writes since the restart?",
    commands,
    preconditions: [],
  };
}

/** Has no commands, because either choice may delete writes. */
function describeChoice(master: NodeSnapshot, replicas: readonly NodeSnapshot[]): string {
  const age = (node: NodeSnapshot): string =>
    linkDownMs(node) < 0 ? 'before its own restart' : `${duration(linkDownMs(node))} ago`;
  const contents = (node: NodeSnapshot): string =>
    `${formatAddress(node.address)} has ${count(keyCount(node) ?? 0, 'key')}`;
  const uptime = duration(1000 * Number(master.info.get('uptime_in_seconds')));
  return [
    'Back up the master and the replicas, then choose which data to keep.',
    `The master restarted ${uptime} ago: ${contents(master)}.`,
    `${list(replicas.map((node) => `${contents(node)} from ${age(node)}`))}.`,
    'Either side may have writes that the other lacks, so run BGSAVE on each node and copy the file.',
    "To keep the master's data, let the replicas synchronize. If they do not, check their logs and masterauth.",
  ].join(' ');
}

/** How to keep `replica` from copying the master. Replicas with other data stop too, so that none is promoted. */
export function howToKeep(snapshot: Snapshot, replica: NodeSnapshot): string {
  const others = snapshot.nodes.filter((node) => !isSameProcess(node, replica));
  const copies = others.filter((node) => isConnected(snapshot, node));
  const stale = others.filter((node) => node.role === 'replica' && !hasSameData(node, replica));
  const stopped = others.filter((node) => [masterOf(snapshot), ...copies, ...stale].includes(node));
  const shutdown = stopped.flatMap((node) =>
    runAt([node], waitsForReplicas(node) ? ['SHUTDOWN', 'NOW'] : ['SHUTDOWN']),
  );
  // A replica that has copied the master can overtake this one's offset, and would then be promoted instead.
  const failover = copies.length > 0 ? undefined : forcedFailover(snapshot, replica);
  return [
    `To keep the data of ${formatAddress(replica.address)} and discard the master's, run ${formatSteps(shutdown)}, and run the doctor again.`,
    `Keep ${stopped.length > 1 ? 'each of those nodes' : 'the master'} stopped until ${formatAddress(replica.address)} is promoted, even if it has an append-only file.`,
    'Do not use SIGTERM or "systemctl stop": since Redis 7, the master then synchronizes its replicas first.',
    'If a supervisor such as systemd or Kubernetes would restart the master,',
    failover ? `leave it running, and run ${formatSteps(failover)}.` : 'turn that off first.',
  ].join(' ');
}

/** Earlier versions reject `NOW`. Valkey reports version 7.2 in this field. */
function waitsForReplicas({ info }: NodeSnapshot): boolean {
  return Number.parseInt(info.get('redis_version') ?? '7', 10) >= 7;
}
