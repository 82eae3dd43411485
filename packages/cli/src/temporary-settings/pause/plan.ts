import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  encodePause,
  parseMasterView,
  parseReplicaView,
  selectReplica,
} from '@switchmaster/core/internal/cli';
import { list } from '../../terminal/format.ts';
import {
  hasFlag,
  masterOf,
  monitoringSentinels,
  otherNames,
  type SentinelSnapshot,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { toAddress, toNumber } from '../../servers/replies.ts';
import { checkedSentinels, sentinelCount, uncheckedSentinels } from './coverage.ts';
import { configuredDownAfter, currentDownAfter, savedSettings } from '../down-after.ts';
import { type Change, formatSwitchoverSetting, hasSwitchoverSetting } from './state.ts';

export type PausePlan =
  | {
      readonly kind: 'go';
      readonly changes: readonly Change[];
      /** The changes to apply if the pause fails on any sentinel. */
      readonly rollback: readonly Change[];
      readonly warnings: readonly string[];
    }
  | { readonly kind: 'stop'; readonly reasons: readonly string[] };

/** Plans a pause of automatic failover, in whole minutes. A pause that is already in effect gets the new length. */
export function planPause(snapshot: Snapshot, minutes: number): PausePlan {
  const sentinels = checkedSentinels(snapshot);
  const reasons = [...sentinels.flatMap((one) => checkSentinel(one, minutes)), ...checkCoverage(snapshot)];
  if (reasons.length > 0) return { kind: 'stop', reasons };
  const changes = sentinels.map(({ address, master }) => {
    const from = currentDownAfter(master);
    const encode = (length: number): number => encodePause(configuredDownAfter(master), length) ?? from;
    // A running guard restarts its pause timer only when the value changes. So renewing a pause with the same length
    // adds one minute.
    return { at: address, from, to: encode(minutes) === from ? encode(minutes + 1) : encode(minutes) };
  });
  // If `resume` was killed halfway, a sentinel's `from` is a temporary value. Writing it back would make it look like
  // the user's own setting. So a rollback leaves such a sentinel paused.
  const rollback = changes
    .filter((_, i) => sentinels[i] && !savedSettings(sentinels[i].master))
    .map(({ at, from, to }) => ({ at, from: to, to: from }));
  return { kind: 'go', changes, rollback, warnings: restartWarnings(snapshot) };
}

function checkSentinel(sentinel: SentinelSnapshot, minutes: number): string[] {
  const label = `sentinel ${formatAddress(sentinel.address)}`;
  if (hasFlag(sentinel.master, 'failover_in_progress')) return [`${label} is running a failover`];
  if (hasSwitchoverSetting(sentinel)) return [formatSwitchoverSetting(sentinel)];
  const downAfterMs = configuredDownAfter(sentinel.master);
  if (encodePause(downAfterMs, minutes) !== undefined) return [];
  return [
    `${label} has down-after-milliseconds ${downAfterMs}, but "pause" can restore this setting afterwards only if it is a multiple of 10 below 100000 (change it with SENTINEL SET)`,
  ];
}

/** Checks that neither unchecked sentinels nor a second master name can start a failover during the pause. */
function checkCoverage(snapshot: Snapshot): string[] {
  const { count, labels } = uncheckedSentinels(snapshot);
  const quorum = checkedSentinels(snapshot).length > 0 ? Math.min(...quorums(snapshot)) : 1;
  return [
    ...(count >= quorum
      ? [`cannot reach ${list(labels)}, which is enough sentinels to start a failover`]
      : []),
    ...otherNames(snapshot).map(
      ({ name }) =>
        `the sentinels also monitor this master under the name '${name}', and could still start a failover under that name`,
    ),
  ];
}

function restartWarnings(snapshot: Snapshot): string[] {
  const master = masterOf(snapshot);
  if (master?.config.get('appendonly') === 'no' && master.config.get('save') === '') {
    return [
      `${formatAddress(master.address)} has no persistence: if it restarts, it comes back empty and its replicas delete their data. Run "switchmaster switchover" before you restart it.`,
    ];
  }
  // Since Redis 7, `master-reboot-down-after-period` can also trigger a failover. It can be set but not read, so a
  // pause cannot change and later restore it.
  const hasRebootPeriod = ({ info }: SentinelSnapshot): boolean =>
    !/^[1-6]\./.test(info.get('redis_version') ?? '');
  if (!monitoringSentinels(snapshot).some(hasRebootPeriod)) return [];
  return [
    'If sentinel.conf sets master-reboot-down-after-period, a master that is slow to load its data after a restart is replaced despite the pause. Sentinel does not report that setting: set it to 0 before you restart the master.',
  ];
}

/** The reasons why automatic failover will still not work after the reachable sentinels have been resumed. */
export function remainingFailoverBlockers(snapshot: Snapshot): string[] {
  const changed = monitoringSentinels(snapshot).filter(hasSwitchoverSetting);
  return [...tooFewSentinels(snapshot), ...changed.map(formatSwitchoverSetting)];
}

/** Checks that a failover needs none of the sentinels that may still be paused. */
export function tooFewSentinels(snapshot: Snapshot): string[] {
  const { count, labels } = uncheckedSentinels(snapshot);
  const needed = Math.max(Math.floor(sentinelCount(snapshot) / 2) + 1, ...quorums(snapshot));
  if (count === 0 || checkedSentinels(snapshot).length >= needed) return [];
  return [
    `cannot reach ${list(labels)}, and a failover needs ${needed} sentinels. Run "switchmaster resume" when they can be queried`,
  ];
}

function quorums(snapshot: Snapshot): number[] {
  return checkedSentinels(snapshot).map(({ master }) => toNumber(master.get('quorum')) ?? 1);
}

/** A sentinel's replies to `SENTINEL MASTER` and `SENTINEL REPLICAS`. */
export type SentinelView = Pick<SentinelSnapshot, 'master' | 'replicas'>;

export interface FailoverPlan {
  /** The replica that the sentinels will promote, if any is eligible. */
  readonly replica: NodeAddress | undefined;
  /**
   * The `down-after-milliseconds` that the sentinels need until the promotion. `undefined` if the configured value is
   * long enough.
   */
  readonly raisedMs: number | undefined;
}

/**
 * Predicts the failover after a pause during which the master went down.
 *
 * Sentinel skips replicas that had been disconnected for ten times `down-after-milliseconds` when it marked the master
 * as down. After a pause, Sentinel marks the master as down long after the crash, so it would skip every replica
 * permanently. Raising the setting by a tenth of the time since the crash makes the same replicas eligible as without
 * the pause.
 */
export function planFailover(sentinels: readonly SentinelView[]): FailoverPlan {
  const configuredMs = Math.min(...sentinels.map(({ master }) => configuredDownAfter(master)));
  const sinceCrashMs = Math.max(
    ...sentinels.map(({ master }) => toNumber(master.get('last-ok-ping-reply')) ?? 0),
  );
  const raisedMs = roundUp(configuredMs + sinceCrashMs / 10);
  const replica = sentinels
    .map((one) => selectedReplica(one, sinceCrashMs, raisedMs))
    .find((row) => row !== undefined);
  // The configured value is halved as a safety margin, because replicas report their disconnection time late and in
  // whole seconds.
  const needsRaise = sentinels.some(
    (one) =>
      selectedReplica(one, sinceCrashMs, raisedMs) !== selectedReplica(one, sinceCrashMs, configuredMs / 2),
  );
  return {
    replica: toAddress(replica?.get('ip'), replica?.get('port')),
    raisedMs: needsRaise ? raisedMs : undefined,
  };
}

function selectedReplica(
  { master, replicas }: SentinelView,
  sinceCrashMs: number,
  downAfterMs: number,
): SentinelView['master'] | undefined {
  // The sentinel's data may be from before the crash. It refreshes `INFO` before it selects a replica, so predict the
  // refreshed values.
  const views = replicas.map((row) => {
    const view = parseReplicaView(row);
    const linkDownMs = view.linkDownMs < 0 ? view.linkDownMs : Math.max(view.linkDownMs, sinceCrashMs);
    return { ...view, linkDownMs, infoAgeMs: 0, row };
  });
  return selectReplica(views, { downAfterMs, downMs: parseMasterView(master).downMs ?? 0 })?.row;
}

/**
 * Rounds up to a multiple of 10. Values that end in 1 are reserved for the temporary settings of the guard and of
 * `switchover`.
 */
export function roundUp(ms: number): number {
  return Math.ceil(ms / 10) * 10;
}
