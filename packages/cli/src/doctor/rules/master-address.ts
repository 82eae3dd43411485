import { formatAddress, sameAddress } from '@switchmaster/core';
import { monitorCommands } from '../monitoring.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, monitoringSentinels } from '../snapshot.ts';
import { groupBy, list } from '../format.ts';

export const masterAddress: Rule = {
  name: 'master-address',
  summary: 'Sentinels that name different masters.',
  check(snapshot) {
    const groups = groupBy(monitoringSentinels(snapshot), (one) =>
      one.masterAddress ? formatAddress(one.masterAddress) : '',
    );
    if (groups.size < 2) return [];
    const views = [...groups].map(
      ([master, sentinels]) => `${master} (says ${list(addressesOf(sentinels))})`,
    );
    const master = masterOf(snapshot);
    const mistaken = monitoringSentinels(snapshot).filter(
      (one) => !master || !one.masterAddress || !sameAddress(one.masterAddress, master.address),
    );
    return [
      {
        severity: 'problem',
        what: `The sentinels name ${groups.size} masters: ${list(views)}.`,
        why: 'Which one a client writes to depends on the sentinel it asks, and all writes but those to one of them will be lost.',
        todo: {
          text: 'After a failover they agree within seconds: run this again. If they still differ, set right those that do not name the node that says it is the master.',
          commands: master ? monitorCommands(snapshot, mistaken, master.address) : [],
        },
        about: addressesOf([...groups.values()].flat()),
      },
    ];
  },
};
