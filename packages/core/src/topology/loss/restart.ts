import { addressKey, type NodeAddress } from '../../address.ts';
import { replicasToPoll } from '../master/discovery.ts';
import type { NodeRole } from '../replies/node-role.ts';
import { isReportedDown } from '../replicas/replicas.ts';
import type { ReplicationPosition, Replication } from '../replies/replication.ts';
import { isMaster } from '../state/selectors.ts';
import type { Change, Restart, RoleReport, Topology } from '../state/topology.ts';

/*
 * A master that restarts before the sentinels replace it keeps its role, and overwrites its replicas with what it had on
 * disk. Every restart is therefore reported as a loss, unless the master has loaded a snapshot from exactly the position
 * at which its replication stream ended. The size is never known: the missing part of the stream also has pings and
 * Sentinel's hello messages, and may have nothing else.
 */

/** How long the report waits for the replication positions of the nodes. */
const proofTimeoutMs = 1000;

/** The restart that a reply from the master's address reveals. `topology` does not include that reply yet. */
export function detectRestart(
  topology: Topology,
  address: NodeAddress,
  { kind, instance }: NodeRole,
  now: number,
): Restart | undefined {
  const [known, runId] = [topology.masterInstance?.runId, instance?.runId];
  if (kind !== 'master' || known === undefined || runId === undefined || runId === known) return undefined;
  const lastOffset = Math.max(0, ...topology.offsets.samples.map(({ offset }) => offset));
  // The positions after a second restart prove nothing about the first.
  return { address, since: now, lastOffset: topology.restart ? Infinity : lastOffset };
}

export function reportRestart(topology: Topology, now: number, emit: (change: Change) => void): Topology {
  const { restart } = topology;
  if (restart === undefined) return topology;
  const isIntact = isMaster(topology, restart.address) && hasKeptAllWrites(topology, restart);
  if (isIntact === undefined && now < restartReportDueAt(topology)) return topology;
  const { address } = restart;
  if (!isIntact)
    emit({ type: 'loss', from: address, to: address, loss: { bytes: undefined, isFinal: true } });
  return { ...topology, restart: undefined };
}

export function restartReportDueAt({ restart }: Topology): number {
  return restart ? restart.since + proofTimeoutMs : Infinity;
}

/** The replicas that can show where the stream ended, once the master is known to have loaded a snapshot. */
export function replicasToCompare(topology: Topology): NodeAddress[] {
  const master = topology.restart && topology.roles.get(addressKey(topology.restart.address));
  if (master?.kind !== 'master' || master.before === undefined) return [];
  return replicasToPoll(topology).filter((replica) => !isReportedDown(topology, replica));
}

/** `undefined` while a position is missing. */
function hasKeptAllWrites(topology: Topology, { address, since, lastOffset }: Restart): boolean | undefined {
  const master = replicationSince(topology.roles.get(addressKey(address)), since);
  if (master === undefined) return undefined;
  // The position of the snapshot. An append-only file has none.
  const loaded = master.before;
  if (loaded === undefined || loaded.offset < lastOffset) return false;
  const replicas = replicasToCompare(topology).map((one) =>
    replicationSince(topology.roles.get(addressKey(one)), since),
  );
  if (!replicas.every((replica) => replica !== undefined)) return undefined;
  const ends = replicas.map((replica) => positionAtRestart(replica, master));
  return Math.max(...ends.map((end) => (end?.id === loaded.id ? end.offset : Infinity))) === loaded.offset;
}

function replicationSince(role: RoleReport | undefined, since: number): Replication | undefined {
  return role && role.kind !== 'unreachable' && role.history && role.askedAt >= since ? role : undefined;
}

/** A partial resynchronization keeps that position as the replica's second one. A full one erases it. */
function positionAtRestart(replica: Replication, master: Replication): ReplicationPosition | undefined {
  return replica.history?.id === master.history?.id ? replica.before : replica.history;
}
