import type { Rule } from '../rule.ts';
import { addressesOf, hasFlag, monitoringSentinels } from '../snapshot.ts';
import { list } from '../format.ts';

export const failoverUnderWay: Rule = {
  name: 'failover-under-way',
  summary: 'A failover in progress.',
  check(snapshot) {
    const leaders = monitoringSentinels(snapshot).filter(({ master }) =>
      hasFlag(master, 'failover_in_progress'),
    );
    if (leaders.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `A failover is under way, led by ${list(addressesOf(leaders))}.`,
        why: 'Other findings may be nothing but its passing traces.',
        todo: 'Run this again when it is over. Until then no SENTINEL RESET: its leader might name the old master for good.',
        about: addressesOf(leaders),
      },
    ];
  },
};
