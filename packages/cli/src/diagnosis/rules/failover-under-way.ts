import { stuckLeaderFirst } from '../recovery/stuck-leader.ts';
import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, hasFlag, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const failoverUnderWay: Rule = {
  name: 'failover-under-way',
  summary: 'A failover in progress.',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: false,
  check(snapshot) {
    const leaders = monitoringSentinels(snapshot).filter(({ master }) =>
      hasFlag(master, 'failover_in_progress'),
    );
    if (leaders.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `A failover is in progress, led by ${list(addressesOf(leaders))}.`,
        why: 'Other findings may be temporary effects of it.',
        todo:
          stuckLeaderFirst(snapshot) ??
          'Run the doctor again when it has finished. Do not run SENTINEL RESET before then, or the leader may keep reporting the old master.',
        about: addressesOf(leaders),
      },
    ];
  },
};
