import { list, plural } from '../format.ts';
import type { Rule } from '../rule.ts';
import { addressesOf } from '../snapshot.ts';

export const noConfigFile: Rule = {
  name: 'no-config-file',
  summary: 'Nodes without a config file, which forget their role at a restart.',
  check({ nodes }) {
    const affected = nodes.filter(({ info }) => info.get('config_file') === '');
    if (affected.length === 0) return [];
    return [
      {
        severity: 'warning',
        what: `${list(addressesOf(affected))} ${plural(affected, 'runs', 'run')} without a config file.`,
        why: 'Sentinel cannot save a role change. After a failover, the old master restarts as a master and accepts writes that are lost when it is demoted.',
        todo: 'Start each node with a writable config file that survives a restart, and keep replicaof out of its command line.',
        about: addressesOf(affected),
      },
    ];
  },
};
