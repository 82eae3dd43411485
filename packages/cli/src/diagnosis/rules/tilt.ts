import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const tilt: Rule = {
  name: 'tilt',
  summary: 'Sentinels in TILT mode.',
  evidence: [fromSentinel('INFO')],
  blocksSwitchover: true,
  check({ sentinels }) {
    const tilted = sentinels.filter(({ info }) => info.get('sentinel_tilt') === '1');
    if (tilted.length === 0) return [];
    return [
      {
        severity: 'problem',
        what: `In TILT mode: ${list(addressesOf(tilted))}.`,
        why: 'A sentinel enters TILT mode when its clock jumps or its process stalls for 2 s. It takes no part in failovers until it has run normally for 30 s.',
        todo: 'If this recurs, check for an overloaded host, a virtual machine that is paused or migrated, or clock steps.',
        about: addressesOf(tilted),
      },
    ];
  },
};
