import { formatAddress, type GuardEvent, type GuardReason } from '@switchmaster/core';

/** Explains each of the guard's reason codes. In these phrases, "it" is the master, which the log line names first. */
const reasons: Readonly<Record<GuardReason, string>> = {
  grace: 'it refuses connections and may be restarting',
  silent: 'it neither replies nor refuses connections, and may just be busy',
  'few-sentinels': 'too few sentinels have lost their connection to it',
  'replica-linked': 'a replica is still connected to it',
  failover: 'a failover is in progress',
  promoted: 'a replica has been promoted',
  turn: 'a sentinel may be starting a failover',
  election: 'the sentinels are electing a leader',
  'no-sentinel': 'no sentinel is left that could lead a failover',
  'no-replica': 'no replica is eligible for promotion',
  'replica-behind': 'Sentinel would promote a replica that has less data than another',
  'replica-unseen': 'the replication offset of a replica is unknown',
  'down-after': 'with down-after-milliseconds below 1000, the new master would be marked as down too',
  paused: 'the sentinels are paused until "switchmaster resume" runs or the pause expires',
  'other-name': 'the sentinels also monitor these nodes under another name, and would fail over twice',
  epoch: "the sentinels' epoch is too high for another election",
  'dry-run': 'the guard would start a failover now without --dry-run',
  empty: 'it restarted without data, so its replicas will delete theirs',
};

/** One log line for a decision of the guard. */
export function formatGuardEvent(event: Omit<GuardEvent, 'at'>): string {
  const { master, action, reason, sentinel, lostForMs } = event;
  const outage = `Master ${formatAddress(master)} unreachable for ${Math.round(lostForMs)} ms.`;
  const leader = sentinel ? formatAddress(sentinel) : '';
  const why = reason ? reasons[reason] : '';
  switch (action) {
    case 'elect':
      return `${outage} Asking the sentinels to elect ${leader} as the leader.`;
    case 'order':
      return `${outage} Sending SENTINEL FAILOVER to ${leader}.`;
    case 'wait':
      return `${outage} Waiting: ${why}.`;
    case 'leave':
      return `${outage} Taking no action: ${why}.`;
    case 'end':
      return `The outage of ${formatAddress(master)} ended after ${Math.round(lostForMs)} ms${why && `, but ${why}`}.`;
  }
}
