import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  hasFlag,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type SentinelSnapshot,
  type Snapshot,
  monitoringSentinels,
} from '../doctor/snapshot.ts';
import { configuredDownAfter, currentDownAfter, savedSettings } from '../pause/down-after.ts';
import { hasSwitchoverSetting } from '../pause/state.ts';
import { toNumber } from '../replies.ts';
import { originalPriority, temporaryDownAfterMs } from '../switchover/temporary-settings.ts';

/** A leftover of a switchover, and its cure. */
export type Fix =
  | { readonly kind: 'demote'; readonly at: NodeAddress; readonly master: NodeAddress }
  | SettingFix;

type SettingFix =
  | { readonly kind: 'priority'; readonly at: NodeAddress; readonly now: number; readonly right: number }
  | {
      readonly kind: 'down-after';
      readonly at: NodeAddress;
      readonly now: number;
      /** `undefined` where no other sentinel knows it. */
      readonly right: number | undefined;
    };

/**
 * All remedies, including the end of a pause of the sentinels. Paused writes are not listed: servers do not report
 * them.
 */
export function planFixes(snapshot: Snapshot): Fix[] {
  const master = masterOf(snapshot);
  const stale = replicasOf(snapshot).filter(({ role }) => role === 'master');
  return [
    ...(master?.role === 'master'
      ? stale.map(({ address }): Fix => ({ kind: 'demote', at: address, master: master.address }))
      : []),
    ...leftoverSettings(snapshot),
    ...monitoringSentinels(snapshot).flatMap(raisedDownAfterFix),
  ];
}

/** Settings that only a switchover makes. */
export function leftoverSettings(snapshot: Snapshot): SettingFix[] {
  return [
    ...snapshot.nodes.flatMap(priorityFix),
    ...monitoringSentinels(snapshot).flatMap((one) => temporaryDownAfterFix(one, snapshot)),
  ];
}

/** Why nothing can be put right yet; `undefined` where it can. */
export function repairBlocker(snapshot: Snapshot): string | undefined {
  const sentinels = monitoringSentinels(snapshot);
  const leader = sentinels.find(({ master }) => hasFlag(master, 'failover_in_progress'));
  if (leader) return `sentinel ${formatAddress(leader.address)} is failing over`;
  const named = new Set(sentinels.map(({ masterAddress }) => masterAddress && formatAddress(masterAddress)));
  if (named.size > 1) return `the sentinels name ${[...named].join(' and ')} as the master`;
  const master = masterOf(snapshot);
  if (master?.role === 'master') return undefined;
  return `${[...named].join('')}, which the sentinels name as the master, ${master && isQueryable(master) ? 'says that it is none' : 'does not answer'}`;
}

function priorityFix({ address, config, info }: NodeSnapshot): SettingFix[] {
  const now = toNumber(config.get('replica-priority') ?? info.get('slave_priority')) ?? 0;
  const right = originalPriority(now);
  return right === now ? [] : [{ kind: 'priority', at: address, now, right }];
}

/** Earlier versions did not save the original value. It is then copied from another sentinel. */
function temporaryDownAfterFix(sentinel: SentinelSnapshot, snapshot: Snapshot): SettingFix[] {
  if (!hasSwitchoverSetting(sentinel)) return [];
  const other = monitoringSentinels(snapshot).find((one) => !hasSwitchoverSetting(one));
  const right = savedSettings(sentinel.master)?.downAfterMs ?? (other && configuredDownAfter(other.master));
  return [{ kind: 'down-after', at: sentinel.address, now: temporaryDownAfterMs, right }];
}

/** A value left by a pause, by a killed `resume`, or by a guard that was killed during a failover. */
function raisedDownAfterFix(sentinel: SentinelSnapshot): Fix[] {
  const { address, master } = sentinel;
  const [now, right] = [currentDownAfter(master), configuredDownAfter(master)];
  const isRestored = right === now && !savedSettings(master);
  return isRestored || hasSwitchoverSetting(sentinel)
    ? []
    : [{ kind: 'down-after', at: address, now, right }];
}
