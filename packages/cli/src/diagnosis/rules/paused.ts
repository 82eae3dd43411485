import { formatAddress } from '@switchmaster/core';
import { pauseOf, formatPause } from '../../temporary-settings/pause/state.ts';
import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';

export const paused: Rule = {
  name: 'paused',
  summary: 'Automatic failover is paused (switchmaster pause).',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: false,
  check(snapshot) {
    const pause = pauseOf(snapshot);
    if (!pause) return [];
    return [
      {
        severity: 'warning',
        what: formatPause(pause),
        why: 'If the master crashes, the sentinels do not replace it during the pause.',
        todo: 'Run "switchmaster resume" when the maintenance is over.',
        about: pause.changes.map(({ at }) => formatAddress(at)),
      },
    ];
  },
};
