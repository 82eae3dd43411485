import { persist } from '../advice.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../snapshot.ts';
import { list } from '../format.ts';

export const persistence: Rule = {
  name: 'persistence',
  summary: 'Nodes without persistence, which restart empty.',
  check({ nodes }) {
    const volatile = nodes.filter(
      ({ config }) => config.get('appendonly') === 'no' && config.get('save') === '',
    );
    if (volatile.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `Persistence is off at ${list(addressesOf(volatile))} (appendonly no, save "").`,
        why: 'A master that restarts before the sentinels fail over comes back empty, and its replicas then delete their data too.',
        todo: {
          text: 'Turn on the append-only file. Without it, never restart a crashed master automatically before the failover.',
          commands: persist(volatile, ['CONFIG', 'SET', 'appendonly', 'yes']),
        },
        about: addressesOf(volatile),
      },
    ];
  },
};
