import { sameAddress } from '@switchmaster/core';
import { type Row, toNumber } from '../replies.ts';
import type { Need } from './advice.ts';
import {
  hasFlag,
  isReached,
  isRowOf,
  isSilent,
  masterOf,
  type NodeFacts,
  type Survey,
  watching,
} from './survey.ts';

/**
 * How the master is that the sentinels name:
 *
 * - `well`: it says that it is the master. Whether it takes every write is the matter of a rule.
 * - `dead`: nothing listens there. `gone`: there is no way to its machine. `hung`: it takes connections, and answers nothing.
 * - `busy`: it runs a script. `loading`: it reads its data from the disk. `full`: it takes no more connections.
 * - `replica`: it says that it is a replica.
 * - `unseen`: the sentinels hear it, and we do not, or are not let in.
 */
export type MasterState =
  | 'well'
  | 'dead'
  | 'gone'
  | 'hung'
  | 'busy'
  | 'loading'
  | 'full'
  | 'replica'
  | 'unseen'
  | 'unnamed';

export function stateOfMaster(survey: Survey): MasterState {
  const master = masterOf(survey);
  if (!master) return 'unnamed';
  const { trouble, info, role } = master;
  if (!trouble) {
    if (info.get('loading') === '1') return 'loading';
    return role === 'replica' ? 'replica' : 'well';
  }
  if (trouble.reason === 'busy' || trouble.reason === 'full') return trouble.reason;
  if (!isSilent(master) || isHeard(survey, master)) return 'unseen';
  if (trouble.reason === 'silent') return 'hung';
  return isEnded(master) ? 'dead' : 'gone';
}

/** Whether the machine is there, and no process listens. */
export function isEnded({ trouble }: Pick<NodeFacts, 'trouble'>): boolean {
  return trouble?.reason === 'unreachable' && /ECONNREFUSED|ECONNRESET|EPIPE|closed/.test(trouble.message);
}

/** Sentinels ask once a second. */
const freshMs = 2000;

/** Whether a sentinel had an answer from a node in the last two seconds. */
export function isHeard(survey: Survey, { address }: NodeFacts): boolean {
  const rows = watching(survey).flatMap(({ master, replicas }) => [master, ...replicas]);
  return rows.filter((row) => isRowOf(row, address)).some(isFresh);
}

function isFresh(row: Row): boolean {
  return (
    !hasFlag(row, 's_down', 'o_down', 'disconnected') &&
    (toNumber(row.get('last-ok-ping-reply')) ?? 0) < freshMs
  );
}

export function isFailingOver(survey: Survey): boolean {
  return watching(survey).some(({ master }) => hasFlag(master, 'failover_in_progress'));
}

/** The precondition of most advice: a change during an outage may prolong the outage. */
export const writesGoOn: Need = (survey) => {
  if (isFailingOver(survey)) return 'Wait until the failover is over, and run this again.';
  const state = stateOfMaster(survey);
  if (state === 'well') return undefined;
  return state === 'unseen'
    ? 'First run this where the master answers.'
    : 'Leave it as it is until the outage is over, and run this again then.';
};

/** The sentinels forget every node that is down, and an old master that comes back after that is not demoted. */
export function othersAreUp(gone: readonly NodeFacts[]): Need {
  return (survey) =>
    survey.nodes.every((node) => gone.includes(node) || isReached(node))
      ? undefined
      : 'First bring back the other nodes that do not answer: the sentinels would forget them.';
}

/** How much of the data a node has. */
export function offsetOf({ info, role }: NodeFacts): number {
  const field = role === 'replica' ? 'slave_repl_offset' : 'master_repl_offset';
  return toNumber(info.get(field)) ?? 0;
}

/** How many keys a node has; `undefined` where it does not tell. */
export function keysOf({ info }: NodeFacts): number | undefined {
  if (info.size === 0) return undefined;
  const databases = [...info].filter(([field]) => /^db\d+$/.test(field));
  return databases.reduce((sum, [, text]) => sum + (toNumber(/keys=(\d+)/.exec(text)?.[1]) ?? 0), 0);
}

/** Whether a master got its data from an earlier master. False for a node that started without its configuration. */
export function wasReplica({ info }: NodeFacts): boolean {
  return /[1-9a-f]/.test(info.get('master_replid2') ?? '');
}

/** Whether two nodes share a replication id. A replica takes its master's id, and keeps it as a second id when promoted. */
export function isKin(one: NodeFacts, other: NodeFacts): boolean {
  const [own, its] = [one, other].map(({ info }) =>
    ['master_replid', 'master_replid2']
      .flatMap((field) => info.get(field) ?? [])
      .filter((id) => /[1-9a-f]/.test(id)),
  );
  const follows = (a: NodeFacts, b: NodeFacts): boolean =>
    a.replicates !== undefined && sameAddress(a.replicates, b.address);
  return (own ?? []).some((id) => its?.includes(id)) || follows(one, other) || follows(other, one);
}
