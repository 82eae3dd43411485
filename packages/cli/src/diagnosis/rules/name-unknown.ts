import { monitorMaster } from '../monitoring.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, isQueryable, masterOf } from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';

export const nameUnknown: Rule = {
  name: 'name-unknown',
  summary: 'Sentinels that do not monitor this master.',
  evidence: [],
  blocksSwitchover: false,
  check(snapshot) {
    const affected = snapshot.sentinels.filter(
      (one) =>
        isQueryable(one) &&
        !one.masterAddress &&
        !one.deniedCommands.includes('SENTINEL GET-MASTER-ADDR-BY-NAME'),
    );
    const master = masterOf(snapshot);
    if (affected.length === 0) return [];
    const fix = master && monitorMaster(snapshot, affected, master.address);
    return [
      {
        severity: 'problem',
        what: `${list(addressesOf(affected))} ${plural(affected, 'does', 'do')} not monitor a master named '${snapshot.name}'.`,
        why: 'A sentinel that does not monitor the master cannot vote in a failover, and tells clients that there is no such master.',
        todo: {
          text: `Add the master to each of these sentinels, or remove them from the clients' configuration.${fix?.text ?? ''}`,
          commands: fix?.commands ?? [],
        },
        about: addressesOf(affected),
      },
    ];
  },
};
