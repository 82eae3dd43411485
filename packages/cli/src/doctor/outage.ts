import { sameAddress } from '@switchmaster/core';
import { type Row, toNumber } from '../replies.ts';
import type { Precondition } from './advice.ts';
import {
  hasFlag,
  isQueryable,
  isRowOf,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
  monitoringSentinels,
} from './snapshot.ts';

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

export function masterState(snapshot: Snapshot): MasterState {
  const master = masterOf(snapshot);
  if (!master) return 'unnamed';
  const { failure, info, role } = master;
  if (!failure) {
    if (info.get('loading') === '1') return 'loading';
    return role === 'replica' ? 'replica' : 'well';
  }
  if (failure.reason === 'busy' || failure.reason === 'full') return failure.reason;
  if (!isUnresponsive(master) || wasSeenRecently(snapshot, master)) return 'unseen';
  if (failure.reason === 'silent') return 'hung';
  return isProcessDown(master) ? 'dead' : 'gone';
}

/** Whether the machine is there, and no process listens. */
export function isProcessDown({ failure }: Pick<NodeSnapshot, 'failure'>): boolean {
  return failure?.reason === 'unreachable' && /ECONNREFUSED|ECONNRESET|EPIPE|closed/.test(failure.message);
}

/** Sentinels ask once a second. */
const freshMs = 2000;

/** Whether a sentinel had an answer from a node in the last two seconds. */
export function wasSeenRecently(snapshot: Snapshot, { address }: NodeSnapshot): boolean {
  const rows = monitoringSentinels(snapshot).flatMap(({ master, replicas }) => [master, ...replicas]);
  return rows.filter((row) => isRowOf(row, address)).some(isFresh);
}

function isFresh(row: Row): boolean {
  return (
    !hasFlag(row, 's_down', 'o_down', 'disconnected') &&
    (toNumber(row.get('last-ok-ping-reply')) ?? 0) < freshMs
  );
}

export function isFailingOver(snapshot: Snapshot): boolean {
  return monitoringSentinels(snapshot).some(({ master }) => hasFlag(master, 'failover_in_progress'));
}

/** The precondition of most advice: a change during an outage may prolong the outage. */
export const masterIsHealthy: Precondition = (snapshot) => {
  if (isFailingOver(snapshot)) return 'Wait until the failover is over, and run this again.';
  const state = masterState(snapshot);
  if (state === 'well') return undefined;
  return state === 'unseen'
    ? 'First run this where the master answers.'
    : 'Leave it as it is until the outage is over, and run this again then.';
};

/** The sentinels forget every node that is down, and an old master that comes back after that is not demoted. */
export function otherNodesAreUp(removed: readonly NodeSnapshot[]): Precondition {
  return (snapshot) =>
    snapshot.nodes.every((node) => removed.includes(node) || isQueryable(node))
      ? undefined
      : 'First bring back the other nodes that do not answer: the sentinels would forget them.';
}

/** How much of the data a node has. */
export function offsetOf({ info, role }: NodeSnapshot): number {
  const field = role === 'replica' ? 'slave_repl_offset' : 'master_repl_offset';
  return toNumber(info.get(field)) ?? 0;
}

/** How many keys a node has; `undefined` where it does not tell. */
export function keyCount({ info }: NodeSnapshot): number | undefined {
  if (info.size === 0) return undefined;
  const databases = [...info].filter(([field]) => /^db\d+$/.test(field));
  return databases.reduce((sum, [, text]) => sum + (toNumber(/keys=(\d+)/.exec(text)?.[1]) ?? 0), 0);
}

/** Whether a master got its data from an earlier master. False for a node that started without its configuration. */
export function wasReplica({ info }: NodeSnapshot): boolean {
  return /[1-9a-f]/.test(info.get('master_replid2') ?? '');
}

/** Whether two nodes share a replication id. A replica takes its master's id, and keeps it as a second id when promoted. */
export function sharesReplicationId(one: NodeSnapshot, other: NodeSnapshot): boolean {
  const [own, its] = [one, other].map(({ info }) =>
    ['master_replid', 'master_replid2']
      .flatMap((field) => info.get(field) ?? [])
      .filter((id) => /[1-9a-f]/.test(id)),
  );
  const follows = (a: NodeSnapshot, b: NodeSnapshot): boolean =>
    a.replicates !== undefined && sameAddress(a.replicates, b.address);
  return (own ?? []).some((id) => its?.includes(id)) || follows(one, other) || follows(other, one);
}
