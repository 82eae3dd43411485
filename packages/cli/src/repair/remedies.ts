import { formatAddress, type NodeAddress } from '@switchmaster/core';
import {
  hasFlag,
  isReached,
  masterOf,
  type NodeFacts,
  replicasOf,
  type SentinelFacts,
  type Survey,
  watching,
} from '../doctor/survey.ts';
import { toNumber } from '../replies.ts';
import { originalDownAfter, originalPriority, patientMs } from '../switchover/leftovers.ts';

/** A leftover of a switchover, and its cure. */
export type Remedy =
  | { readonly kind: 'demote'; readonly at: NodeAddress; readonly master: NodeAddress }
  | SettingRemedy;

type SettingRemedy =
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
export function remediesFor(survey: Survey): Remedy[] {
  const master = masterOf(survey);
  const stale = replicasOf(survey).filter(({ role }) => role === 'master');
  return [
    ...(master?.role === 'master'
      ? stale.map(({ address }): Remedy => ({ kind: 'demote', at: address, master: master.address }))
      : []),
    ...leftSettings(survey),
    ...watching(survey).flatMap(raisedAt),
  ];
}

/** Settings that only a switchover makes. */
export function leftSettings(survey: Survey): SettingRemedy[] {
  return [...survey.nodes.flatMap(priorityOf), ...watching(survey).flatMap((one) => patienceOf(one, survey))];
}

/** Why nothing can be put right yet; `undefined` where it can. */
export function obstacleTo(survey: Survey): string | undefined {
  const sentinels = watching(survey);
  const leader = sentinels.find(({ master }) => hasFlag(master, 'failover_in_progress'));
  if (leader) return `sentinel ${formatAddress(leader.address)} is failing over`;
  const named = new Set(sentinels.map(({ masterAddress }) => masterAddress && formatAddress(masterAddress)));
  if (named.size > 1) return `the sentinels name ${[...named].join(' and ')} as the master`;
  const master = masterOf(survey);
  if (master?.role === 'master') return undefined;
  return `${[...named].join('')}, which the sentinels name as the master, ${master && isReached(master) ? 'says that it is none' : 'does not answer'}`;
}

function priorityOf({ address, config, info }: NodeFacts): SettingRemedy[] {
  const now = toNumber(config.get('replica-priority') ?? info.get('slave_priority')) ?? 0;
  const right = originalPriority(now);
  return right === now ? [] : [{ kind: 'priority', at: address, now, right }];
}

/** The other sentinels still have the original value. */
function patienceOf(sentinel: SentinelFacts, survey: Survey): SettingRemedy[] {
  if (downAfterAt(sentinel) !== patientMs) return [];
  const others = watching(survey).map(downAfterAt);
  const other = others.find((ms) => ms !== undefined && ms !== patientMs);
  const right = other === undefined ? undefined : originalDownAfter(other);
  return [{ kind: 'down-after', at: sentinel.address, now: patientMs, right }];
}

/** By a pause, or by a guard that was killed during a failover. */
function raisedAt(sentinel: SentinelFacts): Remedy[] {
  const now = downAfterAt(sentinel) ?? 0;
  const right = originalDownAfter(now);
  return right === now ? [] : [{ kind: 'down-after', at: sentinel.address, now, right }];
}

function downAfterAt({ master }: SentinelFacts): number | undefined {
  return toNumber(master.get('down-after-milliseconds'));
}
