import { persist } from '../advice.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../snapshot.ts';
import { list, plural } from '../format.ts';

export const writableReplica: Rule = {
  name: 'writable-replica',
  summary: 'Replicas that take writes (replica-read-only no).',
  check({ nodes }) {
    const writable = nodes.filter(({ config }) => config.get('replica-read-only') === 'no');
    if (writable.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `${list(addressesOf(writable))} ${plural(writable, 'takes', 'take')} writes as a replica (replica-read-only no).`,
        why: 'A client that is led there by mistake is told OK, and its writes are on that node alone until the next synchronization drops them.',
        todo: {
          text: 'Have it refuse them.',
          commands: persist(writable, ['CONFIG', 'SET', 'replica-read-only', 'yes']),
        },
        about: addressesOf(writable),
      },
    ];
  },
};
