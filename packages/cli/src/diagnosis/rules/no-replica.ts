import { masterState } from '../../snapshot/master-state.ts';
import { listedReplica } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, replicasOf } from '../../snapshot/snapshot.ts';
import { count } from '../../terminal/format.ts';

export const noReplica: Rule = {
  name: 'no-replica',
  summary: 'A master without replicas.',
  evidence: [listedReplica],
  blocksSwitchover: true,
  check(snapshot) {
    // During an outage, the advice that ends the outage is more useful.
    if (replicasOf(snapshot).length > 0 || masterState(snapshot) !== 'healthy') return [];
    const connected = masterOf(snapshot)?.replicas ?? [];
    return [
      {
        severity: 'problem',
        what:
          connected.length > 0
            ? `The sentinels know no replica, although the master has ${count(connected.length, 'replica')}.`
            : 'The sentinels know no replica.',
        why: 'No replica can be promoted, so a crash of the master is an outage until it restarts.',
        todo:
          connected.length > 0
            ? 'Sentinels look for replicas every 10 s, so run the doctor again. If they still know none, check that they can log in to the master.'
            : 'Add a replica with "replicaof <master>" in its config file. The sentinels find it within 10 s.',
        about: addressesOf(snapshot.nodes),
      },
    ];
  },
};
