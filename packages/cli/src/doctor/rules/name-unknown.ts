import { monitorCommands } from '../monitoring.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, isQueryable, masterOf } from '../snapshot.ts';
import { list, plural } from '../format.ts';

export const nameUnknown: Rule = {
  name: 'name-unknown',
  summary: 'Sentinels that do not watch this master.',
  check(snapshot) {
    const ignorant = snapshot.sentinels.filter(
      (one) => isQueryable(one) && !one.masterAddress && one.deniedCommands.length === 0,
    );
    const master = masterOf(snapshot);
    if (ignorant.length === 0) return [];
    return [
      {
        severity: 'problem',
        what: `${list(addressesOf(ignorant))} ${plural(ignorant, 'does', 'do')} not watch a master named '${snapshot.name}'.`,
        why: 'Such a sentinel has no vote on this master, and clients that ask it are told there is none.',
        todo: {
          text: "Have it watch the master as the others do, or take it out of the clients' lists.",
          commands: master ? monitorCommands(snapshot, ignorant, master.address) : [],
        },
        about: addressesOf(ignorant),
      },
    ];
  },
};
