import { client } from '../base/network.ts';
import {
  hasReturningReplica,
  noticeMs,
  precedesCrash,
  replicationLag,
  stallMs,
  undonePromotion,
  type Exception,
  type Exceptions,
  type Loss,
} from './exceptions.ts';

/*
 * The losses that the manual allows if one silent host is the only fault. The general exceptions must cover sequences of
 * faults, so they would allow a hold that ends after 1.5 s, and every write to a master whose host has just returned.
 */

/** The leader sends a hello message at its first tick after the announcement. */
const firstHelloMs = 102;
/** A sentinel demotes a second master after four hello periods. */
const staleAfterMs = 8000;

function wasSilent({ simulation: { world } }: Loss, name: string, from: number, to: number): boolean {
  return world.network.faults.has(client, name, from, to);
}

/** Whether the leader fell silent before its selection could reach the resolver, and has not been back for long. */
function missesSelection(loss: Loss): boolean {
  const { simulation, run, next, repliedAt } = loss;
  if (next?.failover?.master !== run.node.name) return false;
  const { leader, startedAt, selectedAt } = next.failover;
  const arrivesAt = selectedAt + simulation.world.network.maxLatencyMs(leader.name);
  return (
    wasSilent(loss, leader.name, startedAt, arrivesAt) &&
    wasSilent(loss, leader.name, run.at - noticeMs, repliedAt)
  );
}

/** Whether the old master acknowledged the write after the whole wait for a silent leader or candidate. */
function followsFullWait(loss: Loss): boolean {
  const { run, next, repliedAt, isShared } = loss;
  if (next?.failover?.master !== run.node.name || !isShared) return false;
  const { leader, candidate, startedAt } = next.failover;
  const isInterrupted = [leader.name, candidate].some((name) => wasSilent(loss, name, startedAt, repliedAt));
  return isInterrupted && repliedAt >= startedAt + stallMs;
}

/**
 * Whether a sentinel missed the leader's first hello message, because one of the two was silent until more than 8 s after the
 * promotion, and then demoted the new master.
 */
function precedesStaleDemotion(loss: Loss): boolean {
  const { simulation, run, undone } = loss;
  if (!undone?.failover) return false;
  const { announcedAt, leader } = undone.failover;
  const staleAt = undone.at + staleAfterMs;
  const wasCutOff = (sentinel: string, until: number): boolean =>
    wasSilent(loss, sentinel, announcedAt, announcedAt + firstHelloMs) &&
    wasSilent(loss, sentinel, staleAt, until);
  return simulation.world.conversions.some(
    ({ name, by, at }) =>
      name === run.node.name &&
      at > Math.max(run.at, announcedAt, staleAt) &&
      (wasCutOff(by, at) || wasCutOff(leader.name, at)),
  );
}

/** Whether the leader was silent together with a candidate that was marked as down or disconnected. */
function missesLeaderAndCandidate(loss: Loss): boolean {
  const { run, next } = loss;
  if (next?.failover?.leader.address.host !== next?.node.name || !followsFullWait(loss)) return false;
  return [...run.down, ...run.disconnected].some((node) => node === next?.node);
}

/** Whether traffic had returned from an early move to a candidate that is down. The resolver then ignores its failover. */
function followsAbandonedCandidate({ simulation: { movedAt }, run, next }: Loss): boolean {
  if (next?.failover?.master !== run.node.name || !run.down.includes(next.node)) return false;
  return movedAt.some((at) => at > next.at && at < run.at);
}

const staleDemotion: Exception = {
  id: 'loss-stale-sentinel',
  allows: precedesStaleDemotion,
};

export const silentHostExceptions: Exceptions = {
  plain: [
    staleDemotion,
    undonePromotion,
    replicationLag,
    { id: 'loss-crash', allows: (loss) => loss.isUnreplicated && precedesCrash(loss) },
    { id: 'loss-unreachable-leader', allows: missesSelection },
    { id: 'loss-expired-hold', allows: followsFullWait },
  ],
  durable: [
    staleDemotion,
    { id: 'loss-returning-replica', allows: hasReturningReplica },
    { id: 'loss-unreachable-candidate', allows: missesLeaderAndCandidate },
    { id: 'loss-replica-down', allows: followsAbandonedCandidate },
  ],
};
