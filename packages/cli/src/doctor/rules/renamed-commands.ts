import type { Rule } from '../rule.ts';
import { addressesOf } from '../snapshot.ts';
import { list, plural } from '../format.ts';

export const renamedCommands: Rule = {
  name: 'renamed-commands',
  summary: 'Nodes where a command that sentinels need has another name (rename-command).',
  check({ nodes }) {
    const changed = nodes.filter(({ renamed }) => renamed.length > 0);
    if (changed.length === 0) return [];
    const names = [...new Set(changed.flatMap(({ renamed }) => renamed))];
    return [
      {
        severity: 'problem',
        what: `${list(names)} ${plural(names, 'is an unknown command', 'are unknown commands')} at ${list(addressesOf(changed))}.`,
        why: 'Sentinels run it there in every failover. Unless they know its new name, no failover ever succeeds.',
        todo: `If they know it ("sentinel rename-command" in their configuration), leave this rule out with --ignore. Otherwise take rename-command out of the configuration of the nodes, and use ACL users in its place; or tell every sentinel: SENTINEL SET, the name of the master, rename-command, ${names[0]} and its new name.`,
        about: addressesOf(changed),
      },
    ];
  },
};
