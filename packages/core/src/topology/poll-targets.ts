import { sameAddress, type NodeAddress } from '../address.ts';
import { candidatePollDueAt } from './candidate-connections.ts';
import { reportedMasters } from './consensus.ts';
import { maxPolledReplicas, watchedReplicas } from './discovery.ts';
import { doubtfulReplicas } from './few-replicas.ts';
import {
  announced,
  unconfirmedReportedMaster,
  activeFailover,
  needsFastPolling,
  isMaster,
  isPromoted,
  isPromotionSent,
  lacksNodeInfo,
  undoTarget,
  successorOf,
} from './selectors.ts';
import type { PollRate } from './poll-interval.ts';
import type { NodeInfo } from './queries.ts';
import { replicasOf } from './replicas.ts';
import { replicasToCompare } from './restart.ts';
import type { Failover, Topology } from './topology.ts';

export interface PollTarget {
  readonly address: NodeAddress;
  readonly rate: PollRate;
  readonly info: NodeInfo;
}

/** The nodes whose role has to be polled now. A node that qualifies twice gets the first rate. */
export function pollTargets(t: Topology, now: number): PollTarget[] {
  const list: PollTarget[] = [];
  const add = (address: NodeAddress | undefined, rate: PollRate, info: NodeInfo = 'offsets'): void => {
    if (address && !list.some((one) => sameAddress(one.address, address)))
      list.push({ address: { host: address.host, port: address.port }, rate, info });
  };
  const failover = activeFailover(t);
  if (failover && now >= candidatePollDueAt(t, failover))
    add(failover.candidate, needsFastPolling(t, failover, now) ? 'fast' : 'medium');
  add(announced(t, now)?.address, t.master ? 'fast' : 'medium');
  // Poll the first reported master early, so that its role is known when the other sentinels have replied.
  if (t.master === undefined) add(reportedMasters(t.sentinels)[0]?.address, 'medium');
  add(undoTarget(t)?.address, 'medium');
  add(successorOf(t), 'medium');
  if (t.verified && !failover && !t.lacksReplicas && !t.restart)
    add(t.master, 'idle', t.shortage ? 'offsets' : 'none');
  else
    add(t.master, masterRate(t, failover, now), failover && isPromotionSent(failover) ? 'writes' : 'offsets');
  // Poll the old master soon, to find out whether it has more data than the new one.
  if (t.masterChange && t.masterChange.loss === undefined) add(t.masterChange.from, 'medium', 'writes');
  for (const { address } of t.formerMasters) add(address, 'idle', 'writes');
  for (const replica of replicasToCompare(t)) add(replica, 'medium');
  add(unconfirmedReportedMaster(t), 'idle');
  for (const replica of doubtfulReplicas(t)) add(replica, 'idle');
  for (const address of t.readers) add(address, 'idle', 'none');
  for (const replica of watchedReplicas(t, now)) add(replica, 'idle', t.master ? 'none' : 'offsets');
  if (needsAllReplicas(t)) {
    for (const replica of replicasOf(t).slice(0, maxPolledReplicas)) add(replica, 'idle', 'none');
  }
  return list;
}

function masterRate(t: Topology, failover: Failover | undefined, now: number): PollRate {
  if (!t.verified || (failover && isPromoted(t, failover))) return 'medium';
  // The master's offset during the hold shows later whether writes were lost.
  if (t.hold?.reason === 'failover') return 'fast';
  const awaitsSync = failover && failover.inSyncAt === undefined && now < candidatePollDueAt(t, failover);
  return awaitsSync ? 'fast' : 'medium';
}

function needsAllReplicas(t: Topology): boolean {
  // A reader on the master moves to the first replica that is fit.
  if (t.readers.some((address) => isMaster(t, address))) return true;
  // Without `INFO`, the candidate's offset has to be read before its promotion, which leaves little time to connect.
  return lacksNodeInfo(t) && t.failoverStart !== undefined;
}
