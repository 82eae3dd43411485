import { formatAddress } from '@switchmaster/core';
import { otherNames, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { runAt } from '../advice.ts';
import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { list } from '../../terminal/format.ts';

export const secondName: Rule = {
  name: 'second-name',
  summary: 'Masters that are monitored under more than one name.',
  evidence: [fromSentinel('INFO')],
  blocksSwitchover: false,
  check(snapshot) {
    const others = otherNames(snapshot);
    const [first] = others;
    if (!first) return [];
    const names = others.map(({ name }) => `'${name}'`);
    return [
      {
        severity: 'problem',
        what: `The sentinels also monitor ${formatAddress(first.address)} as ${list(names)}.`,
        why: 'Each name fails over separately. A failover under one name triggers more under the others, and each loses writes.',
        todo: {
          text: 'Remove all names but one.',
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
