import type { NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { masterState } from '../../snapshot/master-state.ts';
import {
  configEpochOf,
  countUnlistedReplicas,
  hasFlag,
  isQueryable,
  isRowOf,
  monitoringSentinels,
  type SentinelSnapshot,
  type Snapshot,
  viewsOfSentinel,
} from '../../snapshot/snapshot.ts';
import { canElectLeader, forecast, isFailoverProgressing, msUntilFailover, overdueMs } from './forecast.ts';

/*
 * A leader does not end its failover while it marks the promoted replica as down, even after `failover-timeout`
 * (`sentinelFailoverDetectEnd()`). It keeps reporting that replica and monitoring the old master, so it casts no vote
 * for the next failover. It gives up only when the others report a node that it does not monitor.
 */

interface Leader {
  readonly leader: SentinelSnapshot;
  readonly promoted: NodeAddress;
}

/**
 * - `no-failover`: the others report the promoted replica too, and cannot replace it without the leader.
 * - `failed-attempt`: the others could replace it, but their attempt has failed, for example on a split vote.
 * - `superseded`: the others have promoted the old master again.
 * - `unknown`: it may be any of these, because sentinels that are running cannot be queried.
 */
type State =
  | { readonly kind: 'no-failover' | 'failed-attempt' }
  | { readonly kind: 'superseded'; readonly master: NodeAddress }
  | { readonly kind: 'unknown'; readonly unqueried: readonly SentinelSnapshot[] };

export type StuckLeader = Leader & State;

/** The leaders for which a short wait does not help. */
export function stuckLeaders(snapshot: Snapshot): StuckLeader[] {
  const leaders = monitoringSentinels(snapshot).flatMap(withPromotedReplicaDown);
  const others = snapshot.sentinels.filter((one) => !leaders.some(({ leader }) => leader === one));
  const rest = { ...snapshot, sentinels: others };
  return leaders.flatMap((one) => {
    const state = superseded(one, rest) ?? withoutFailover(one, rest, snapshot);
    return state ? [{ ...one, ...state }] : [];
  });
}

/** The advice that replaces all other advice about the master while a leader is stuck. */
export function stuckLeaderFirst(snapshot: Snapshot): string | undefined {
  return stuckLeaders(snapshot).length > 0 ? 'Follow the rule stuck-failover first.' : undefined;
}

function withPromotedReplicaDown(leader: SentinelSnapshot): Leader[] {
  const { master, replicas, masterAddress: promoted } = leader;
  const isDown = replicas.some((row) => hasFlag(row, 'promoted') && hasFlag(row, 's_down'));
  return promoted && isDown && master.get('failover-state') === 'reconf_slaves' ? [{ leader, promoted }] : [];
}

/**
 * The leader adopts the config epoch of the later failover, so the epochs may be equal. A sentinel with a lower one
 * reports the old master only because it has missed the leader's failover.
 */
function superseded({ leader, promoted }: Leader, rest: Snapshot): State | undefined {
  const reported = monitoringSentinels(rest)
    .filter((one) => configEpochOf(one) >= configEpochOf(leader))
    .flatMap(({ masterAddress }) => masterAddress ?? [])
    .filter((address) => !sameAddress(address, promoted));
  const old = rest.nodes.find(({ address }) => isRowOf(leader.master, address));
  if (old?.role !== 'master' || reported.length === 0) return undefined;
  const { address: master } = old;
  return reported.every((one) => sameAddress(one, master)) ? { kind: 'superseded', master } : undefined;
}

function withoutFailover({ promoted }: Leader, rest: Snapshot, snapshot: Snapshot): State | undefined {
  const agree = monitoringSentinels(rest).every(
    ({ masterAddress }) => masterAddress && sameAddress(masterAddress, promoted),
  );
  const isDown = ['dead', 'unreachable', 'hung'].includes(masterState(snapshot));
  if (!agree || !isDown || isFailoverProgressing(rest)) return undefined;
  const canRetry = canFailOver(rest);
  if (canRetry && msUntilFailover(rest) > -overdueMs) return undefined;
  // TILT mode ends within 30 s, and that sentinel may then complete the quorum.
  if (rest.sentinels.some(({ info }) => info.get('sentinel_tilt') === '1')) return undefined;
  const unqueried = rest.sentinels.filter((one) => !isQueryable(one) && isSeenRunning(snapshot, one));
  if (unqueried.length > 0) return { kind: 'unknown', unqueried };
  return { kind: canRetry ? 'failed-attempt' : 'no-failover' };
}

function canFailOver(snapshot: Snapshot): boolean {
  const hasCandidate = (one: SentinelSnapshot): boolean =>
    forecast(snapshot, one).selected !== undefined || countUnlistedReplicas(one) > 0;
  return canElectLeader(snapshot) && monitoringSentinels(snapshot).some(hasCandidate);
}

function isSeenRunning(snapshot: Snapshot, sentinel: SentinelSnapshot): boolean {
  return viewsOfSentinel(snapshot, sentinel).some((row) => !hasFlag(row, 's_down', 'disconnected'));
}
