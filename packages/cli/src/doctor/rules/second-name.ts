import { formatAddress } from '@switchmaster/core';
import { otherNames, monitoringSentinels } from '../snapshot.ts';
import { runAt } from '../advice.ts';
import type { Rule } from '../rule.ts';
import { list } from '../format.ts';

export const secondName: Rule = {
  name: 'second-name',
  summary: 'Masters that the sentinels watch under another name as well.',
  check(snapshot) {
    const others = otherNames(snapshot);
    const [first] = others;
    if (!first) return [];
    const names = others.map(({ name }) => `'${name}'`);
    return [
      {
        severity: 'problem',
        what: `The sentinels watch ${formatAddress(first.address)} under ${others.length === 1 ? 'the name' : `${others.length} more names:`} ${list(names)}${others.length === 1 ? ', too' : ''}.`,
        why: 'They fail over by each name for itself. After a failover by one name the others have no master, more failovers follow, and each loses writes.',
        todo: {
          text: 'Have the sentinels forget all names but one.',
          question: `Do all applications use '${snapshot.name}'?`,
          commands: runAt(
            monitoringSentinels(snapshot),
            ...others.map(({ name }) => ['SENTINEL', 'REMOVE', name]),
          ),
        },
        about: [formatAddress(first.address)],
      },
    ];
  },
};
