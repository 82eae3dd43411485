import { sameAddress, type NodeAddress } from '../address.ts';
import { reportedMasters } from './consensus.ts';
import {
  announced,
  unconfirmedReportedMaster,
  activeFailover,
  needsFastPolling,
  isMaster,
  rivalOfProvisional,
  successorOf,
  lacksPubSub,
} from './selectors.ts';
import type { PollRate } from './poll-interval.ts';
import { replicasOf } from './replicas.ts';
import type { Topology } from './topology.ts';

export interface PollTarget {
  readonly address: NodeAddress;
  readonly rate: PollRate;
  /** Whether a master is asked for more than its role. */
  readonly wantsInfo: boolean;
}

/** Sentinels may name any number of replicas. */
const maxPolledReplicas = 8;

/** The nodes whose role matters now, each once, the most eager pace first. */
export function pollTargets(t: Topology, now: number): PollTarget[] {
  const list: PollTarget[] = [];
  const add = (address: NodeAddress | undefined, rate: PollRate, wantsInfo = true): void => {
    if (address && !list.some((one) => sameAddress(one.address, address)))
      list.push({ address, rate, wantsInfo });
  };
  const failover = activeFailover(t);
  if (failover) add(failover.candidate, needsFastPolling(t, failover, now) ? 'fast' : 'medium');
  add(announced(t, now)?.address, t.master ? 'fast' : 'medium');
  // The first named master is asked early, so that its answer is ready for the first decision.
  if (t.master === undefined) add(reportedMasters(t.sentinels)[0]?.address, 'medium');
  add(rivalOfProvisional(t)?.address, 'medium');
  add(successorOf(t), 'medium');
  const isIdle = t.verified && !failover && !t.lacksReplicas;
  // The master's offset while nobody writes tells later whether anything was lost.
  const isHeldForFailover = t.verified && t.hold?.reason === 'failover';
  add(t.master, isIdle ? 'idle' : isHeldForFailover ? 'fast' : 'medium', !isIdle);
  // The old master is asked soon whether it has more data than the new one.
  if (t.masterChange && t.masterChange.loss === undefined) add(t.masterChange.from, 'medium');
  for (const { address } of t.formerMasters) add(address, 'idle');
  add(unconfirmedReportedMaster(t), 'idle');
  for (const address of t.readers) add(address, 'idle', false);
  // Replicas are watched for two reasons. A reader on the master moves to the first healthy replica. And a promoted
  // replica ends its connections, which reveals a failover if the sentinels send no events.
  if (t.readers.some((address) => isMaster(t, address)) || (t.master && lacksPubSub(t))) {
    for (const replica of replicasOf(t).slice(0, maxPolledReplicas)) add(replica, 'idle', false);
  }
  return list;
}
