import { persist } from '../advice.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';

export const writableReplica: Rule = {
  name: 'writable-replica',
  summary: 'Replicas that accept writes (replica-read-only no).',
  evidence: [fromNode('CONFIG GET')],
  blocksSwitchover: false,
  check({ nodes }) {
    const writable = nodes.filter(({ config }) => config.get('replica-read-only') === 'no');
    if (writable.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `${list(addressesOf(writable))} ${plural(writable, 'accepts', 'accept')} writes as a replica (replica-read-only no).`,
        why: 'A client that writes to a replica by mistake gets OK, but the write exists only on that replica and is lost at the next full resync.',
        todo: {
          text: 'Make the replicas read-only.',
          commands: persist(writable, ['CONFIG', 'SET', 'replica-read-only', 'yes']),
        },
        about: addressesOf(writable),
      },
    ];
  },
};
