import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { monitorMaster } from '../monitoring.ts';
import { stuckLeaderFirst } from '../recovery/stuck-leader.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const masterAddress: Rule = {
  name: 'master-address',
  summary: 'Sentinels that report different masters.',
  evidence: [],
  blocksSwitchover: true,
  check(snapshot) {
    const groups = Map.groupBy(monitoringSentinels(snapshot), (one) =>
      one.masterAddress ? formatAddress(one.masterAddress) : '',
    );
    if (groups.size < 2) return [];
    const descriptions = [...groups].map(
      ([master, sentinels]) => `${master} (according to ${list(addressesOf(sentinels))})`,
    );
    const master = masterOf(snapshot);
    const outdated = monitoringSentinels(snapshot).filter(
      (one) => !master || !one.masterAddress || !sameAddress(one.masterAddress, master.address),
    );
    const fix = master && monitorMaster(snapshot, outdated, master.address);
    return [
      {
        severity: 'problem',
        what: `The sentinels report ${groups.size} masters: ${list(descriptions)}.`,
        why: 'Clients write to different masters, depending on the sentinel they query. Only the writes to one of them will survive.',
        todo: stuckLeaderFirst(snapshot) ?? {
          text: `After a failover, the sentinels agree within seconds, so run the doctor again. If they still disagree, reconfigure the sentinels that report an outdated master.${fix?.text ?? ''}`,
          commands: fix?.commands ?? [],
        },
        about: addressesOf([...groups.values()].flat()),
      },
    ];
  },
};
