import { list, plural } from '../../terminal/format.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../../snapshot/snapshot.ts';

export const noConfigFile: Rule = {
  name: 'no-config-file',
  summary: 'Nodes without a config file, which cannot save a role change across a restart.',
  evidence: [fromNode('INFO')],
  blocksSwitchover: false,
  check({ nodes }) {
    const affected = nodes.filter(({ info }) => info.get('config_file') === '');
    if (affected.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `${list(addressesOf(affected))} ${plural(affected, 'runs', 'run')} without a config file.`,
        why: 'A node without a config file cannot save the role that Sentinel assigns to it. If the old master restarts after a failover, it starts as a master again. The writes that it accepts are lost when Sentinel demotes it.',
        todo: 'Start each node with a writable config file that survives a restart, and pass --replicaof only if the start script gets the master from the sentinels.',
        about: addressesOf(affected),
      },
    ];
  },
};
