import type { Rule, Severity } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';
import { count, plural } from '../../terminal/format.ts';

export const sentinelCount: Rule = {
  name: 'sentinel-count',
  summary: 'Fewer than three sentinels, or an even number of them.',
  evidence: [],
  blocksSwitchover: false,
  check({ sentinels }) {
    const number = sentinels.length;
    if (number >= 3 && number % 2 === 1) return [];
    const few = number < 3;
    const severity: Severity = few ? 'problem' : 'note';
    const tolerated = Math.ceil(number / 2) - 1;
    return [
      {
        severity,
        what: few
          ? `There ${plural(sentinels, 'is', 'are')} only ${count(number, 'sentinel')}.`
          : `There is an even number of sentinels: ${number}.`,
        why: few
          ? 'A failover needs a majority of all sentinels, so losing one prevents every failover.'
          : `${number} sentinels tolerate ${count(tolerated, 'failure')}, the same as ${number - 1}. In an even network split, neither side has a majority.`,
        todo: few ? 'Run at least three, on hosts that fail independently.' : 'Add or remove one.',
        about: addressesOf(sentinels),
      },
    ];
  },
};
