import { formatAddress, type HoldReason } from '@switchmaster/core';
import type { WatchEvent } from '../../terminal/event.ts';

/** The phases of a failover, in display order. */
export const phases = [
  'down',
  'elected',
  'selected',
  'hold',
  'promoted',
  'moved',
  'announced',
  'demoted',
] as const;

export type Phase = (typeof phases)[number];

/** What has been observed of one failover. */
export interface Failover {
  readonly from: string;
  readonly to: string | undefined;
  /** When it was first seen, in milliseconds since the epoch. */
  readonly startedAt: number;
  readonly times: Readonly<Partial<Record<Phase, number>>>;
  readonly state: 'under-way' | 'done' | 'called-off';
  /** Why it was aborted, if a sentinel reported a reason. */
  readonly reason?: string;
}

/** Updates the current failover of the master `name` with an event. */
export function followFailover(
  failover: Failover | undefined,
  event: WatchEvent,
  name: string,
): Failover | undefined {
  const { at } = event;
  switch (event.type) {
    case 'event':
      return followEvent(failover, event, name);
    case 'hold':
      return followHold(failover, event);
    case 'release':
      return endHold(failover);
    case 'switch':
      return followSwitch(failover, event);
    case 'demoted':
      return failover && { ...failover, times: { ...failover.times, demoted: at } };
    case 'loss':
    case 'headline':
    case 'topology':
    case 'trouble':
      return failover;
  }
}

type SentinelEvent = Extract<WatchEvent, { type: 'event' }>;

function followEvent(
  failover: Failover | undefined,
  { channel, payload, at }: SentinelEvent,
  name: string,
): Failover | undefined {
  const args = payload.split(' ');
  if (channel === '+switch-master') {
    const [masterName, fromHost, fromPort, toHost, toPort] = args;
    if (masterName !== name) return failover;
    return recordPhases(failover, at, { announced: at }, `${fromHost}:${fromPort}`, `${toHost}:${toPort}`);
  }
  const { master, isMaster, node } = readInstance(args, name);
  if (master === undefined) return failover;
  switch (channel) {
    case '+sdown':
    case '+odown':
      // Other sentinels may report the master down after the leader has given up.
      if (failover?.state === 'called-off' && failover.from === master && failover.reason) return failover;
      return isMaster ? recordPhases(failover, at, { down: at }, master) : failover;
    case '-sdown':
      return isMaster && failover?.times.elected === undefined ? markAborted(failover) : failover;
    case '+elected-leader':
      return recordPhases(failover, at, { elected: at }, master);
    case '+selected-slave':
      return recordPhases(failover, at, { selected: at }, master, node);
    case '-failover-abort-not-elected':
    case '-failover-abort-no-good-slave':
    case '-failover-abort-slave-timeout':
    case '-failover-abort-master-timeout':
      return markAborted(failover, abortReasons[channel]);
    default:
      return failover;
  }
}

/** The hold reasons that mean the master is about to change. */
const failoverHoldReasons: ReadonlySet<HoldReason> = new Set<HoldReason>([
  'failover',
  'announced',
  'demoted',
]);

function followHold(
  failover: Failover | undefined,
  { reason, master, candidate, at }: Extract<WatchEvent, { type: 'hold' }>,
): Failover | undefined {
  // A master that returns from an outage is held with the same reason, even if no failover follows.
  if (reason === 'failover' && !candidate && failover?.state !== 'under-way') return failover;
  return failoverHoldReasons.has(reason)
    ? recordPhases(failover, at, { hold: at }, formatAddress(master))
    : failover;
}

function followSwitch(
  failover: Failover | undefined,
  { from, to, phases: seen, at }: Extract<WatchEvent, { type: 'switch' }>,
): Failover | undefined {
  if (!from) return failover;
  const times = {
    ...(seen.downAt !== undefined && { down: seen.downAt }),
    ...(seen.heldAt !== undefined && { hold: seen.heldAt }),
    ...(seen.promotedAt !== undefined && { promoted: seen.promotedAt }),
    moved: at,
  };
  return recordPhases(failover, at, times, formatAddress(from), formatAddress(to));
}

/**
 * Adds phases to this master's failover, or starts a new one. If a phase is reported more than once, the time of the
 * first report is kept.
 */
function recordPhases(
  failover: Failover | undefined,
  at: number,
  times: Failover['times'],
  from: string,
  to?: string,
): Failover {
  const known = failover?.from === from ? failover : undefined;
  // Each sentinel announces the switch, the leader about a second after the others.
  if (known?.state === 'done' && known.to === to) return known;
  const before = known?.state === 'under-way' ? known : undefined;
  const merged = { ...times, ...before?.times };
  const startedAt = Math.min(before?.startedAt ?? at, ...Object.values(merged));
  const isDone = merged.moved !== undefined && merged.announced !== undefined;
  return { from, to: to ?? before?.to, startedAt, times: merged, state: isDone ? 'done' : 'under-way' };
}

/**
 * Handles the release of held commands. Without a promotion or an announcement, the failover was aborted. An
 * announcement alone means that `watch` started in the middle of a failover that succeeded.
 */
function endHold(failover: Failover | undefined): Failover | undefined {
  if (failover?.times.promoted !== undefined) return failover;
  if (failover?.times.announced === undefined) return markAborted(failover);
  return { ...failover, state: 'done' };
}

const abortReasons = {
  '-failover-abort-not-elected': 'the sentinels did not agree on a leader',
  '-failover-abort-no-good-slave': 'no replica is eligible for promotion',
  '-failover-abort-slave-timeout': 'the replica did not become a master',
  '-failover-abort-master-timeout': 'the master did not respond',
} as const;

function markAborted(failover: Failover | undefined, reason?: string): Failover | undefined {
  if (failover?.state !== 'under-way') return failover;
  return { ...failover, state: 'called-off', ...(reason && { reason }) };
}

interface Instance {
  /** The master that the message is about, or `undefined` if it is about another master name. */
  readonly master: string | undefined;
  readonly isMaster: boolean;
  readonly node: string;
}

/** Parses Sentinel's instance format: `<type> <name> <host> <port>[ @ <master name> <host> <port>]`. */
function readInstance(args: readonly string[], name: string): Instance {
  const [type, ownName, host, port, , masterName, masterHost, masterPort] = args;
  const isMaster = type === 'master';
  const node = `${host}:${port}`;
  const monitoredName = isMaster ? ownName : masterName;
  const master = isMaster ? node : `${masterHost}:${masterPort}`;
  return { isMaster, node, master: monitoredName === name ? master : undefined };
}
