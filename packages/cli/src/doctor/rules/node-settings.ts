import { formatAddress } from '@switchmaster/core';
import { quote } from '../../quote.ts';
import { persist } from '../advice.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, type NodeSnapshot, replicasOf } from '../snapshot.ts';
import { list } from '../format.ts';

/** Settings that affect clients, and that no other rule checks. */
const parameters = [
  'databases',
  'maxclients',
  'maxmemory',
  'maxmemory-policy',
  'notify-keyspace-events',
  'timeout',
];
/** Set in the configuration file only. */
const fixed = new Set(['databases']);

export const nodeSettings: Rule = {
  name: 'node-settings',
  summary: 'Settings of the master that replicas do not have, and that would be gone after a failover.',
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    return parameters.flatMap((parameter) => {
      const wanted = master.config.get(parameter);
      const others = replicasOf(snapshot).filter(({ config }) => {
        return wanted !== undefined && config.has(parameter) && config.get(parameter) !== wanted;
      });
      if (wanted === undefined || others.length === 0) return [];
      const where = list(addressesOf(others));
      const value = quote(wanted, 'config');
      return [
        {
          severity: 'warning',
          what: `${parameter} is ${value} at the master ${formatAddress(master.address)}, and ${list(others.map((node) => describe(node, parameter)))}.`,
          why: 'Settings are not replicated: after a failover clients get those of the new master.',
          todo: fixed.has(parameter)
            ? `Set ${parameter} ${value} in the configuration file of ${where}, and start the nodes there again, one after the other.`
            : {
                text: 'Give them the same.',
                question: 'Is the master right?',
                commands: [...persist(others, ['CONFIG', 'SET', parameter, wanted]), ...persist([master])],
              },
          about: addressesOf(others),
        },
      ];
    });
  },
};

function describe({ config, address }: NodeSnapshot, parameter: string): string {
  return `${quote(config.get(parameter) ?? '', 'config')} at ${formatAddress(address)}`;
}
