import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';

export const renamedCommands: Rule = {
  name: 'renamed-commands',
  summary: 'Nodes that hide a command that sentinels need (rename-command).',
  evidence: [fromNode('COMMAND INFO')],
  blocksSwitchover: true,
  check({ nodes }) {
    const changed = nodes.filter(({ renamed }) => renamed.length > 0);
    if (changed.length === 0) return [];
    const names = [...new Set(changed.flatMap(({ renamed }) => renamed))];
    return [
      {
        severity: 'problem',
        what: `${list(names)} ${plural(names, 'is an unknown command', 'are unknown commands')} at ${list(addressesOf(changed))}.`,
        why: 'Sentinels send these commands in every failover. Unless the sentinels know the new names, every failover fails.',
        todo: `If every sentinel.conf has a matching "sentinel rename-command", use "doctor --ignore renamed-commands" or "switchover --force". Otherwise replace rename-command on the nodes with ACL users, or run SENTINEL SET <master name> rename-command ${names[0]} <new name> on every sentinel.`,
        about: addressesOf(changed),
      },
    ];
  },
};
