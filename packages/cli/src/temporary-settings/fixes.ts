import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { hasUnrelatedData } from '../snapshot/replication-history.ts';
import {
  hasFlag,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type SentinelSnapshot,
  type Snapshot,
  monitoringSentinels,
} from '../snapshot/snapshot.ts';
import { configuredDownAfter, currentDownAfter, savedSettings } from './down-after.ts';
import { hasSwitchoverSetting } from './pause/state.ts';
import { toNumber } from '../servers/replies.ts';
import { originalPingPeriod, originalPriority, pingPeriodSetting, temporaryDownAfterMs } from './encoding.ts';

/** A change that undoes what an interrupted command left behind. `at` is the server to change. */
export type Fix =
  | { readonly kind: 'demote'; readonly at: NodeAddress; readonly master: NodeAddress }
  | SettingFix;

type SettingFix =
  | {
      readonly kind: 'priority' | 'ping-period';
      readonly at: NodeAddress;
      readonly current: number;
      readonly original: number;
    }
  | {
      readonly kind: 'down-after';
      readonly at: NodeAddress;
      readonly current: number;
      /** `undefined` if the original value is unknown. */
      readonly original: number | undefined;
    };

export const settingNames: Readonly<Record<SettingFix['kind'], string>> = {
  priority: 'replica-priority',
  'ping-period': pingPeriodSetting,
  'down-after': 'down-after-milliseconds',
};

/** All fixes, including the end of `switchmaster pause`. `CLIENT PAUSE` is not listed, because it is always ended. */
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

/** The temporary settings of a switchover or of a forced failover. */
export function leftoverSettings(snapshot: Snapshot): SettingFix[] {
  return [
    ...snapshot.nodes.flatMap(priorityFix),
    ...snapshot.nodes.flatMap(pingPeriodFix),
    ...monitoringSentinels(snapshot).flatMap((one) => temporaryDownAfterFix(one, snapshot)),
  ];
}

/** Why the fixes cannot be applied yet, or `undefined` if they can. */
export function repairBlocker(snapshot: Snapshot): string | undefined {
  const sentinels = monitoringSentinels(snapshot);
  const leader = sentinels.find(({ master }) => hasFlag(master, 'failover_in_progress'));
  if (leader) return `sentinel ${formatAddress(leader.address)} is running a failover`;
  const reported = new Set(
    sentinels.map(({ masterAddress }) => masterAddress && formatAddress(masterAddress)),
  );
  if (reported.size > 1) return `the sentinels report ${[...reported].join(' and ')} as the master`;
  const master = masterOf(snapshot);
  if (master?.role === 'master') return demotionBlocker(snapshot, master);
  return `the reported master ${[...reported].join('')} ${master && isQueryable(master) ? 'is a replica' : 'does not respond'}`;
}

/** The sentinels usually demote such a node within seconds. If they do not, only the operator may delete its data. */
function demotionBlocker(snapshot: Snapshot, master: NodeSnapshot): string | undefined {
  const second = replicasOf(snapshot).find(
    (node) => node.role === 'master' && hasUnrelatedData(node, master),
  );
  return (
    second &&
    `the second master ${formatAddress(second.address)} has data that the master may lack, and that its demotion deletes. Back it up now, with the command that "switchmaster doctor" prints`
  );
}

function priorityFix({ address, config, info }: NodeSnapshot): SettingFix[] {
  const current = toNumber(config.get('replica-priority') ?? info.get('slave_priority')) ?? 0;
  const original = originalPriority(current);
  return original === current ? [] : [{ kind: 'priority', at: address, current, original }];
}

function pingPeriodFix({ address, config }: NodeSnapshot): SettingFix[] {
  const current = toNumber(config.get(pingPeriodSetting)) ?? 0;
  const original = originalPingPeriod(current);
  return original === current ? [] : [{ kind: 'ping-period', at: address, current, original }];
}

/** The original value is not saved if `parallel-syncs` is 100 or more. It is then copied from another sentinel. */
function temporaryDownAfterFix(sentinel: SentinelSnapshot, snapshot: Snapshot): SettingFix[] {
  if (!hasSwitchoverSetting(sentinel)) return [];
  const other = monitoringSentinels(snapshot).find((one) => !hasSwitchoverSetting(one));
  const original =
    savedSettings(sentinel.master)?.downAfterMs ?? (other && configuredDownAfter(other.master));
  return [{ kind: 'down-after', at: sentinel.address, current: temporaryDownAfterMs, original }];
}

/** A value left by a pause, by a killed `resume`, or by a guard that was killed during a failover. */
function raisedDownAfterFix(sentinel: SentinelSnapshot): Fix[] {
  const { address, master } = sentinel;
  const [current, original] = [currentDownAfter(master), configuredDownAfter(master)];
  const isRestored = original === current && !savedSettings(master);
  return isRestored || hasSwitchoverSetting(sentinel)
    ? []
    : [{ kind: 'down-after', at: address, current, original }];
}
