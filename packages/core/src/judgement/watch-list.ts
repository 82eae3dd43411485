import { sameAddress, type NodeAddress } from '../address.ts';
import { nominations } from './consensus.ts';
import {
  announced,
  deniedNomination,
  failoverAtHand,
  isAwaited,
  isMaster,
  rivalOfProvisional,
  successorOf,
  tellNoEvents,
} from './evidence.ts';
import type { Pace } from './pace.ts';
import { replicasOf } from './replicas.ts';
import type { Topology } from './topology.ts';

export interface Watched {
  readonly address: NodeAddress;
  readonly pace: Pace;
  /** Whether a master is asked for more than its role. */
  readonly wantsInfo: boolean;
}

/** Sentinels may name any number of replicas. */
const mostReplicasAsked = 8;

/** The nodes whose role matters now, each once, the most eager pace first. */
export function watchList(t: Topology, now: number): Watched[] {
  const list: Watched[] = [];
  const watch = (address: NodeAddress | undefined, pace: Pace, wantsInfo = true): void => {
    if (address && !list.some((one) => sameAddress(one.address, address)))
      list.push({ address, pace, wantsInfo });
  };
  const failover = failoverAtHand(t);
  if (failover) watch(failover.candidate, isAwaited(t, failover, now) ? 'urgent' : 'brisk');
  watch(announced(t, now)?.address, t.master ? 'urgent' : 'brisk');
  // The first named master is asked early, so that its answer is ready for the first decision.
  if (t.master === undefined) watch(nominations(t.sentinels)[0]?.address, 'brisk');
  watch(rivalOfProvisional(t)?.address, 'brisk');
  watch(successorOf(t), 'brisk');
  const isSteady = t.verified && !failover && !t.lacksReplicas;
  // The master's offset while nobody writes tells later whether anything was lost.
  const isQuiet = t.verified && t.hold?.reason === 'failover';
  watch(t.master, isSteady ? 'steady' : isQuiet ? 'urgent' : 'brisk', !isSteady);
  // The old master is asked soon whether it has more data than the new one.
  if (t.succession && t.succession.loss === undefined) watch(t.succession.from, 'brisk');
  for (const { address } of t.retired) watch(address, 'steady');
  watch(deniedNomination(t), 'steady');
  for (const address of t.readers) watch(address, 'steady', false);
  // Replicas are watched for two reasons. A reader on the master moves to the first healthy replica. And a promoted
  // replica ends its connections, which reveals a failover if the sentinels send no events.
  if (t.readers.some((address) => isMaster(t, address)) || (t.master && tellNoEvents(t))) {
    for (const replica of replicasOf(t).slice(0, mostReplicasAsked)) watch(replica, 'steady', false);
  }
  return list;
}
