import type { NodeAddress } from '@switchmaster/core';
import { toNumber } from '../replies.ts';
import { type Command, nodePassword, runAt, type Word } from './advice.ts';
import { type SentinelFacts, type Survey, watching } from './survey.ts';

const settings = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

/**
 * Has sentinels watch a node as the master, with the settings of the other sentinels. All forget the old master first,
 * since one that remembers it would tell the rest.
 */
export function monitorCommands(
  survey: Survey,
  sentinels: readonly SentinelFacts[],
  { host, port }: NodeAddress,
): Command[] {
  const { name } = survey;
  const rows = watching(survey).map(({ master }) => master);
  const known = Math.max(1, ...watching(survey).map(({ peers }) => peers.length + 1));
  const numberOf = (field: string): number | undefined =>
    rows.flatMap((row) => toNumber(row.get(field)) ?? [])[0];
  const quorum = numberOf('quorum') ?? Math.floor(known / 2) + 1;
  const numbers = settings.flatMap((setting): Word[] => {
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
      ['SENTINEL', 'SET', name, ...numbers, ...login(survey)],
    ),
  ];
}

function login({ nodes, others }: Survey): Word[] {
  const all = [...nodes, ...others];
  if (!all.some(({ open }) => open === false)) return [];
  const user = all.flatMap(({ sentinelUsers }) => sentinelUsers).find((one) => one !== 'default');
  return [...(user === undefined ? [] : ['auth-user', user]), 'auth-pass', nodePassword];
}
