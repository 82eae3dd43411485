import { sameAddress, type NodeAddress } from '../../address.ts';
import { parseInfo } from '../../wire/resp/fields.ts';
import { reportingSentinels } from '../state/consensus.ts';
import type { Instance, NodeRole } from '../replies/node-role.ts';
import { isMaster } from '../state/selectors.ts';
import type { Change, Topology } from '../state/topology.ts';

/*
 * Checks that a connection reached the node that the sentinels monitor. A stale DNS record can lead to the master of
 * another deployment, which passes the `ROLE` check. Run IDs tell the two apart.
 */

const maxKnownRunIds = 8;

/** Parses the reply to `INFO server`. */
export function parseInstance(info: string, peer: string | undefined, now: number): Instance {
  const fields = parseInfo(info);
  // The uptime is a difference of whole seconds, so it can be up to a second too high.
  const uptimeMs = ((Number(fields.get('uptime_in_seconds')) || 0) - 1) * 1000;
  return { peer, runId: fields.get('run_id'), startedBy: now - uptimeMs };
}

/**
 * Whether the server that replied at `address` is not the node that the sentinels monitor there.
 *
 * A different run ID is not enough, because sentinels take up to 10 s to notice a restart. A process that started after
 * their last `INFO` is therefore accepted, unless they already report a restart that we have not connected to.
 */
export function isForeignNode(
  topology: Topology,
  address: NodeAddress,
  { kind, instance }: NodeRole,
): boolean {
  const runId = instance?.runId;
  if (instance === undefined || runId === undefined) return false;
  const all = reportedRunIds(topology);
  // `mapAddress` may send readers to a load balancer in front of all replicas.
  if (kind === 'replica' && all.some((one) => one.runId === runId)) return false;
  const known = isMaster(topology, address) ? topology.masterInstance?.knownRunIds : undefined;
  const isUnseenRestart = (id: string): boolean => known?.includes(id) === false && !known.includes(runId);
  const reported = all.filter((one) => sameAddress(one, address));
  // No sentinel reports a run ID. An unknown process that started before the current master was first seen cannot be a
  // restart of that master.
  if (reported.length === 0)
    return known?.includes(runId) === false && instance.startedBy < (topology.masterInstance?.since ?? 0);
  const matching = reported.filter((one) => one.runId === runId);
  const conflicting = reported.filter(
    (one) => one.runId !== runId && (instance.startedBy < one.readAt || isUnseenRestart(one.runId)),
  );
  return conflicting.length > matching.length;
}

/**
 * Records the process that reported the role `master` at the master's address. If it is a different one than before,
 * clients must reconnect: a host that vanished never closes its connections.
 */
export function recordMasterInstance(
  topology: Topology,
  address: NodeAddress,
  { kind, instance }: NodeRole,
  now: number,
  emit: (change: Change) => void,
): Topology {
  const previous = topology.masterInstance;
  if (kind !== 'master' || instance === undefined || !isNewInstance(topology, instance)) return topology;
  if (previous) emit({ type: 'reconnect', master: address, hasMoved: previous.peer !== instance.peer });
  const reported = reportedRunIds(topology).filter((one) => sameAddress(one, address));
  const ids = [instance, ...reported].flatMap(({ runId }) => runId ?? []);
  const knownRunIds = [...new Set([...ids, ...(previous?.knownRunIds ?? [])])].slice(0, maxKnownRunIds);
  return { ...topology, masterInstance: { ...instance, since: now, knownRunIds } };
}

/** Compares run IDs if there are any, since one process can have several IP addresses. */
export function isNewInstance({ masterInstance: known }: Topology, { peer, runId }: Instance): boolean {
  if (known === undefined) return true;
  return runId !== undefined && known.runId !== undefined ? runId !== known.runId : peer !== known.peer;
}

function reportedRunIds(topology: Topology): (NodeAddress & { runId: string; readAt: number })[] {
  return reportingSentinels(topology.sentinels).flatMap(([, { runIds = [], askedAt }]) =>
    runIds.map((one) => ({ ...one, readAt: askedAt - one.infoAgeMs })),
  );
}
