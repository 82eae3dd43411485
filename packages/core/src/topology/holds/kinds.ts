import { addressKey, type NodeAddress } from '../../address.ts';
import type { ReportedMaster } from '../state/consensus.ts';
import type { HoldReason } from '../state/follower.ts';
import { areHoldsEnabled, announced, isDemoted, provisionalSince } from '../state/selectors.ts';
import type { HoldCause, HoldKind, Topology } from '../state/topology.ts';
import { fewReplicasMs } from './expected-replicas.ts';
import { awaitsAnnouncement, isReplaced, mayBeUndone } from './second-master.ts';
import { awaitsLastPoll, promotionWaitMs } from './silent-servers.ts';
import { dueFailoverKey } from './start-time.ts';

/*
 * `hold.timeoutMs` never sends the queue to one of two masters. While a promotion is undecided, its hold therefore lasts as
 * long as its cause. A candidate that has been unreachable for `candidateTimeoutMs` is no longer a cause.
 */

interface Situation {
  readonly master: NodeAddress;
  /** The new master that the sentinels report. */
  readonly successor: ReportedMaster | undefined;
  readonly now: number;
}

export interface HoldRule {
  /** Whether the cause exists. A string identifies it, so that each occurrence has its own limit. */
  readonly when: (topology: Topology, situation: Situation) => string | boolean | undefined;
  readonly limitMs: (topology: Topology) => number;
  /** When the limit starts to run, if that can be before the hold. */
  readonly since?: (topology: Topology) => number | undefined;
  readonly reason: HoldReason;
  /** Whether a promotion is pending or may have happened, so that the master's replies are unsafe; see `safeUntil()`. */
  readonly awaitsPromotion: boolean;
  /** The hold comes after a failover, and is not a phase of the next one. */
  readonly followsFailover?: true;
  /** The hold applies with `hold: false` too. */
  readonly isRequired?: true;
}

const noLimit = (): number => Infinity;
const holdTimeout = ({ settings }: Topology): number => settings.holdTimeoutMs ?? 0;

/** Every kind of hold, in order of precedence. */
export const holdRules: Readonly<Record<HoldKind, HoldRule>> = {
  // No majority of the sentinels is reachable.
  minority: {
    when: ({ minority, settings }) => minority && settings.onMinority === 'hold',
    limitMs: noLimit,
    reason: 'minority',
    awaitsPromotion: false,
    isRequired: true,
  },
  // Traffic has moved, and the leader has disconnected before a majority agreed.
  'leader-lost': {
    when: (topology, { master }) =>
      topology.provisional?.leaderLost &&
      `${addressKey(master)} ${provisionalSince(topology, topology.provisional)}`,
    limitMs: (topology) => (mayBeUndone(topology) ? noLimit() : holdTimeout(topology)),
    reason: 'leader-lost',
    awaitsPromotion: false,
    followsFailover: true,
  },
  // Traffic has moved early, and the announcement is late.
  overdue: {
    when: ({ provisional }, { now }) => provisional?.leaderLost === false && now >= provisional.expiresAt,
    limitMs: noLimit,
    reason: 'leader-lost',
    awaitsPromotion: false,
    followsFailover: true,
  },
  // A replica is about to be promoted; see `start-time.ts`.
  failover: {
    when: (topology, { now }) => dueFailoverKey(topology, now),
    limitMs: promotionWaitMs,
    reason: 'failover',
    awaitsPromotion: true,
  },
  // A sentinel reports another master with a higher config epoch.
  announced: {
    when: ({ configEpoch }, { successor }) =>
      successor &&
      successor.configEpoch > configEpoch &&
      `${addressKey(successor.address)} ${successor.configEpoch}`,
    limitMs: holdTimeout,
    reason: 'announced',
    awaitsPromotion: true,
  },
  // The candidate has been promoted, and traffic waits for the announcement.
  promoted: {
    when: (topology, { successor }) => awaitsAnnouncement(topology, successor),
    limitMs: noLimit,
    reason: 'failover',
    awaitsPromotion: true,
  },
  // The wait for the promotion has expired, and the candidate is polled once more.
  expired: {
    when: (topology, { now }) => awaitsLastPoll(topology, now),
    limitMs: noLimit,
    reason: 'failover',
    awaitsPromotion: true,
  },
  // The master reports that it is a replica.
  demoted: {
    when: (topology, { master }) => isDemoted(topology) && addressKey(master),
    limitMs: holdTimeout,
    reason: 'demoted',
    awaitsPromotion: false,
  },
  // The master would reject writes until a replica has synchronized.
  'few-replicas': {
    when: ({ lacksReplicas, shortage }) => lacksReplicas && shortage?.since.toString(),
    limitMs: () => fewReplicasMs,
    since: ({ shortage }) => shortage?.since,
    reason: 'few-replicas',
    awaitsPromotion: false,
    followsFailover: true,
  },
  // The master is back from an outage, and the sentinels have not confirmed it.
  returned: {
    when: ({ returnedAt }) => returnedAt?.toString(),
    limitMs: holdTimeout,
    reason: 'failover',
    awaitsPromotion: false,
  },
  // A majority has reported another master, which has not confirmed its role.
  replaced: {
    when: (topology, { successor }) => isReplaced(topology, successor),
    limitMs: noLimit,
    reason: 'announced',
    awaitsPromotion: true,
    isRequired: true,
  },
};

const holdKinds = Object.keys(holdRules) as HoldKind[];

/** The causes for a hold, in order of precedence. */
export function currentHoldCauses(topology: Topology, master: NodeAddress, now: number): HoldCause[] {
  const situation = { master, successor: announced(topology, now), now };
  const causes: HoldCause[] = [];
  for (const kind of holdKinds) {
    const rule = holdRules[kind];
    const key = (rule.isRequired ?? areHoldsEnabled(topology)) && rule.when(topology, situation);
    if (!key) continue;
    const id = key === true ? kind : `${kind} ${key}`;
    const since = topology.holdCauses.find((one) => one.id === id)?.since ?? rule.since?.(topology) ?? now;
    causes.push({ kind, id, since, until: since + rule.limitMs(topology) });
  }
  return causes;
}
