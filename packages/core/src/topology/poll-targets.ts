import { sameAddress, type NodeAddress } from '../address.ts';
import { reportedMasters } from './consensus.ts';
import { maxPolledReplicas, watchedReplicas } from './discovery.ts';
import {
  announced,
  unconfirmedReportedMaster,
  activeFailover,
  needsFastPolling,
  isMaster,
  undoTarget,
  successorOf,
} from './selectors.ts';
import type { PollRate } from './poll-interval.ts';
import { replicasOf } from './replicas.ts';
import type { Topology } from './topology.ts';

export interface PollTarget {
  readonly address: NodeAddress;
  readonly rate: PollRate;
  /** Whether to send `INFO` as well, if the node is a master. */
  readonly wantsInfo: boolean;
}

/** The nodes whose role has to be polled now. A node that qualifies twice gets the first rate. */
export function pollTargets(t: Topology, now: number): PollTarget[] {
  const list: PollTarget[] = [];
  const add = (address: NodeAddress | undefined, rate: PollRate, wantsInfo = true): void => {
    if (address && !list.some((one) => sameAddress(one.address, address)))
      list.push({ address: { host: address.host, port: address.port }, rate, wantsInfo });
  };
  const failover = activeFailover(t);
  if (failover) add(failover.candidate, needsFastPolling(t, failover, now) ? 'fast' : 'medium');
  add(announced(t, now)?.address, t.master ? 'fast' : 'medium');
  // Poll the first reported master early, so that its role is known when the other sentinels have replied.
  if (t.master === undefined) add(reportedMasters(t.sentinels)[0]?.address, 'medium');
  add(undoTarget(t)?.address, 'medium');
  add(successorOf(t), 'medium');
  const isIdle = t.verified && !failover && !t.lacksReplicas;
  // The master's offset during the hold shows later whether writes were lost.
  const isHeldForFailover = t.verified && t.hold?.reason === 'failover';
  add(t.master, isIdle ? 'idle' : isHeldForFailover ? 'fast' : 'medium', !isIdle);
  // Poll the old master soon, to find out whether it has more data than the new one.
  if (t.masterChange && t.masterChange.loss === undefined) add(t.masterChange.from, 'medium');
  for (const { address } of t.formerMasters) add(address, 'idle');
  add(unconfirmedReportedMaster(t), 'idle');
  for (const address of t.readers) add(address, 'idle', false);
  for (const replica of watchedReplicas(t, now)) add(replica, 'idle', t.master === undefined);
  if (needsAllReplicas(t)) {
    for (const replica of replicasOf(t).slice(0, maxPolledReplicas)) add(replica, 'idle', false);
  }
  return list;
}

function needsAllReplicas(t: Topology): boolean {
  // A reader on the master moves to the first replica that is fit.
  if (t.readers.some((address) => isMaster(t, address))) return true;
  // Without `INFO`, the candidate's offset has to be read before its promotion, which leaves little time to connect.
  const lacksInfo = t.restrictions.some(
    ({ server, command }) => server === 'node' && command.startsWith('INFO'),
  );
  return lacksInfo && t.failoverStart !== undefined;
}
