import { masterState } from '../outage.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, masterOf, replicasOf } from '../snapshot.ts';
import { count } from '../format.ts';

export const noReplica: Rule = {
  name: 'no-replica',
  summary: 'A master without replicas.',
  check(snapshot) {
    // During an outage, the advice that ends the outage is more useful.
    if (replicasOf(snapshot).length > 0 || masterState(snapshot) !== 'well') return [];
    const connected = masterOf(snapshot)?.replicas ?? [];
    return [
      {
        severity: 'problem',
        what:
          connected.length > 0
            ? `The sentinels know of no replica, and the master has ${count(connected.length, 'replica')}.`
            : 'The sentinels know of no replica.',
        why: 'There is nobody to promote: a crash of the master is an outage until it is started again.',
        todo:
          connected.length > 0
            ? 'They ask the master for its replicas every ten seconds: run this again then. If they still know of none, they are not let in there, and another finding says so.'
            : 'Add a replica: replicaof <master> in its configuration, and the sentinels find it within ten seconds.',
        about: addressesOf(snapshot.nodes),
      },
    ];
  },
};
