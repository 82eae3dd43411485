import { formatAddress } from '@switchmaster/core';
import { pauseOf, formatPause } from '../../pause/state.ts';
import type { Rule } from '../rule.ts';

export const paused: Rule = {
  name: 'paused',
  summary: 'Sentinels that replace no master for the time being (switchmaster pause).',
  check(snapshot) {
    const pause = pauseOf(snapshot);
    if (!pause) return [];
    return [
      {
        severity: 'warning',
        what: formatPause(pause),
        why: 'A crash of the master is an outage until then.',
        todo: 'When the maintenance is over, run switchmaster resume.',
        about: pause.changes.map(({ at }) => formatAddress(at)),
      },
    ];
  },
};
