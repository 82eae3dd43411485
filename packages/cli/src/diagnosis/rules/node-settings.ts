import { formatAddress } from '@switchmaster/core';
import { quote } from '../../terminal/quote.ts';
import { persist } from '../advice.ts';
import { fromMaster, fromReplica } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, type NodeSnapshot, replicasOf } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

/** Settings that affect clients, and that no other rule checks. */
const parameters = [
  'databases',
  'maxclients',
  'maxmemory',
  'maxmemory-policy',
  'notify-keyspace-events',
  'timeout',
];
/** These cannot be changed with `CONFIG SET`. */
const restartOnly = new Set(['databases']);

export const nodeSettings: Rule = {
  name: 'node-settings',
  summary: 'Settings that differ between the master and a replica.',
  evidence: [fromMaster('CONFIG GET'), fromReplica('CONFIG GET')],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    if (!master) return [];
    return parameters.flatMap((parameter) => {
      const wanted = master.config.get(parameter);
      const others = replicasOf(snapshot).filter(({ config }) => {
        return wanted !== undefined && config.has(parameter) && config.get(parameter) !== wanted;
      });
      if (wanted === undefined || others.length === 0) return [];
      const addresses = list(addressesOf(others));
      const value = quote(wanted, 'config');
      return [
        {
          severity: 'warning',
          what: `${parameter} is ${value} at the master ${formatAddress(master.address)}, and ${list(others.map((node) => describe(node, parameter)))}.`,
          why: 'Settings are not replicated, so after a failover, clients get the value of the promoted replica.',
          todo: restartOnly.has(parameter)
            ? `Set ${parameter} ${value} in the config file of ${addresses}, and restart those nodes one at a time.`
            : {
                text: 'Use the same value on every node.',
                question: "Is the master's value the right one?",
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
