import { type Row, toNumber } from '../servers/replies.ts';
import {
  hasFlag,
  isRowOf,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
  monitoringSentinels,
} from './snapshot.ts';

/**
 * The state of the node that the sentinels report as the master:
 *
 * - `healthy`: it responds as a master. Rules check whether it accepts every write.
 * - `dead`: its host refuses connections. `unreachable`: its host is unreachable. `hung`: it accepts connections but does not
 * reply.
 * - `busy`: it runs a script. `loading`: it loads its data from disk. `full`: it has reached `maxclients`.
 * - `replica`: it responds as a replica.
 * - `unknown`: it cannot be queried from here, but may be fine.
 * - `none`: the sentinels report no master.
 */
export type MasterState =
  | 'healthy'
  | 'dead'
  | 'unreachable'
  | 'hung'
  | 'busy'
  | 'loading'
  | 'full'
  | 'replica'
  | 'unknown'
  | 'none';

export function masterState(snapshot: Snapshot): MasterState {
  const master = masterOf(snapshot);
  if (!master) return 'none';
  const { failure, info, role } = master;
  if (!failure) {
    if (info.get('loading') === '1') return 'loading';
    return role === 'replica' ? 'replica' : 'healthy';
  }
  if (failure.reason === 'busy' || failure.reason === 'full') return failure.reason;
  if (!isUnresponsive(master) || wasSeenRecently(snapshot, master)) return 'unknown';
  if (failure.reason === 'silent') return 'hung';
  return isProcessDown(master) ? 'dead' : 'unreachable';
}

/** Whether the host is up but nothing listens on the port. */
export function isProcessDown({ failure }: Pick<NodeSnapshot, 'failure'>): boolean {
  return failure?.reason === 'unreachable' && failure.detail === 'closed';
}

/** The maximum age of a reply that counts as recent. Sentinels send `PING` every second. */
const freshMs = 2000;

/** Whether any sentinel got a reply from the node in the last two seconds. */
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
