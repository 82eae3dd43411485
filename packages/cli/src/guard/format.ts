import { formatAddress, type GuardEvent, type GuardReason } from '@switchmaster/core';

const reasons: Readonly<Record<GuardReason, string>> = {
  grace: 'its process is gone, and has time to be started again',
  silent: 'it does not answer, and nothing refuses a connection: it may be busy',
  'few-sentinels': 'too few sentinels have lost it',
  'replica-linked': 'a replica still hears from it',
  failover: 'a failover is under way',
  promoted: 'there is a new master already',
  turn: 'another sentinel has its turn',
  election: 'the sentinels are voting',
  'no-sentinel': 'no sentinel is left that could be told to fail over',
  'no-replica': 'there is no replica that may be promoted',
  'replica-behind': 'the sentinel would choose a replica that has less data than another',
  'replica-unseen': 'a replica does not tell how much data it has',
  'down-after':
    'down-after-milliseconds is below 1000, and the sentinels would soon take the new master for dead as well',
  paused: 'the sentinels wait: "switchmaster resume" ends that',
  'other-name':
    'the sentinels watch the same nodes under another name, too, and would fail over there as well',
  epoch: 'the epoch of the sentinels is too high for an election',
  'dry-run': 'it would be replaced now, without --dry-run',
  empty: 'it came back without its data, and its replicas delete theirs',
};

/** What the guard does, in one line. */
export function formatGuardEvent({ action, reason, sentinel, lostForMs }: Omit<GuardEvent, 'at'>): string {
  const after = `after ${Math.round(lostForMs)} ms`;
  const who = sentinel ? formatAddress(sentinel) : '';
  switch (action) {
    case 'elect':
      return `${after}: the sentinels are asked to elect ${who}`;
    case 'order':
      return `${after}: ${who} is told to fail over`;
    case 'end':
      return `${after}: over${reason ? `, but ${reasons[reason]}` : ''}`;
    case 'wait':
      return `${after}: waits, since ${reason ? reasons[reason] : ''}`;
    case 'leave':
      return `${after}: left to the sentinels, since ${reason ? reasons[reason] : ''}`;
  }
}
