import { isOnline, isSynchronized } from '../../servers/replica-rows.ts';
import { fromMaster, onlineReplica } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { masterOf } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const unconfirmedReplica: Rule = {
  name: 'unconfirmed-replica',
  summary: 'Replicas that are online but have not acknowledged any data yet.',
  evidence: [fromMaster('INFO'), onlineReplica],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    const unconfirmed =
      master?.replicas.filter((row) => isOnline(row) && !isSynchronized(row, master.info)) ?? [];
    if (unconfirmed.length === 0) return [];
    const addresses = unconfirmed.map((row) => `${row.get('ip')}:${row.get('port')}`);
    return [
      {
        severity: 'warning',
        what: `The master lists ${list(addresses)} as online, but has received no acknowledgement yet.`,
        why: 'After a diskless sync (repl-diskless-sync), a replica receives new writes only after its first acknowledgement, up to a second later. A failover before that loses those writes.',
        todo: 'Run the doctor again in a second, especially before a planned failover. If this persists, restart that replica: a replica that connected without the PSYNC permission never acknowledges.',
        about: addresses,
      },
    ];
  },
};
