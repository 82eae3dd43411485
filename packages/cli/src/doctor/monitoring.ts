import type { NodeAddress } from '@switchmaster/core';
import { toNumber } from '../replies.ts';
import { type Command, nodePassword, runAt, type Arg } from './advice.ts';
import { type SentinelSnapshot, type Snapshot, monitoringSentinels } from './snapshot.ts';

const settings = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

/**
 * Has sentinels watch a node as the master, with the settings of the other sentinels. All forget the old master first,
 * since one that remembers it would tell the rest.
 */
export function monitorCommands(
  snapshot: Snapshot,
  sentinels: readonly SentinelSnapshot[],
  { host, port }: NodeAddress,
): Command[] {
  const { name } = snapshot;
  const rows = monitoringSentinels(snapshot).map(({ master }) => master);
  const known = Math.max(1, ...monitoringSentinels(snapshot).map(({ peers }) => peers.length + 1));
  const numberOf = (field: string): number | undefined =>
    rows.flatMap((row) => toNumber(row.get(field)) ?? [])[0];
  const quorum = numberOf('quorum') ?? Math.floor(known / 2) + 1;
  const numbers = settings.flatMap((setting): Arg[] => {
    const value = numberOf(setting);
    return value === undefined ? [] : [setting, value];
  });
  return [
    ...runAt(
      sentinels.filter(({ masterAddress }) => masterAddress),
      ['SENTINEL', 'REMOVE', name],
    ),
    ...runAt(
      sentinels,
      ['SENTINEL', 'MONITOR', name, host, port, quorum],
      ['SENTINEL', 'SET', name, ...numbers, ...authOptions(snapshot)],
    ),
  ];
}

function authOptions({ nodes, unmonitored: others }: Snapshot): Arg[] {
  const all = [...nodes, ...others];
  if (!all.some(({ allowsAnonymous }) => allowsAnonymous === false)) return [];
  const user = all.flatMap(({ sentinelUsers }) => sentinelUsers).find((one) => one !== 'default');
  return [...(user === undefined ? [] : ['auth-user', user]), 'auth-pass', nodePassword];
}
