import { addressKey, type NodeAddress } from '../address.ts';
import { now, sleep } from '../clock.ts';
import { asSwitchmasterError } from '../errors.ts';
import { readCandidates } from '../topology/replicas/replicas.ts';
import { reportedMasters } from '../topology/state/consensus.ts';
import type { Topology } from '../topology/state/topology.ts';
import type { ReplicaSelector } from './replica-selector.ts';
import { selectPreferredReplica } from './select-preferred-replica.ts';
import { queryRole } from './node.ts';
import {
  dialAndCheckRole,
  dialMaster,
  type DialSuccess,
  type DialFailure,
  type DialContext,
} from './dial-context.ts';

/** How long to wait for a replica that is about to connect to a new master. */
const syncWait = { forMs: 500, eachMs: 10 } as const;

/** Connects to a node for reads. In order of preference: a fit replica, the master, any reachable replica. */
export async function selectReadNode(
  context: DialContext,
  prefer: ReplicaSelector | undefined,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  if (!knowsReplicas(context)) {
    const master = await context.master(signal);
    // The report that named the master may also have listed replicas.
    if (!knowsReplicas(context)) return await dialMaster(context, master, signal, 'replica');
  }
  const { healthy, others } = context.readCandidates();
  const preferred = prefer && (await selectPreferredReplica(context, shuffled(healthy), prefer, signal));
  if (preferred?.connection ?? preferred?.error) return preferred;
  const replica = await findReplica(context, [...shuffled(healthy), ...others], signal);
  if (replica.connection && context.fitnessOf(replica) === 'fit') return replica;
  const master = context.usableMaster();
  const result = master ? await dialMaster(context, master, signal, 'replica') : replica;
  if (!result.connection) return replica;
  if (result !== replica) replica.connection?.destroy();
  return result;
}

/**
 * The reported master, if a reader need not wait for it: it has failed, and a replica is known. The master of a reader
 * endpoint may never be reachable.
 */
export function masterToSkip(topology: Topology): NodeAddress | undefined {
  if (!topology.settings.standalone) return undefined;
  const address = reportedMasters(topology.sentinels)[0]?.address;
  const hasFailed = address && topology.roles.get(addressKey(address))?.kind === 'unreachable';
  return hasFailed && readCandidates(topology).healthy.length > 0 ? address : undefined;
}

function knowsReplicas(context: DialContext): boolean {
  const { healthy, others } = context.readCandidates();
  return healthy.length + others.length > 0;
}

/** The first replica that is fit, or else the first one that replies. */
async function findReplica(
  context: DialContext,
  addresses: readonly NodeAddress[],
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  let best: DialSuccess | DialFailure = {};
  for (const address of addresses) {
    const result = await dialAndCheckRole(context, address, signal);
    if (!result.connection) best = best.connection ? best : result;
    else if (context.fitnessOf(result) === 'fit') {
      best.connection?.destroy();
      return result;
    } else if (best.connection || result.role.kind === 'master') result.connection.destroy();
    else best = result;
  }
  return best.connection ? await waitForSync(context, best, signal) : best;
}

/** Waits briefly for a replica to link to the master. Returns at once if there is no master. */
async function waitForSync(
  context: DialContext,
  result: DialSuccess,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  const until = now() + syncWait.forMs;
  let { role } = result;
  while (context.fitnessOf({ ...result, role }) === 'unlinked' && context.usableMaster() && now() < until) {
    await sleep(syncWait.eachMs, signal);
    try {
      role = await queryRole(result.connection, result.endpoint);
    } catch (error) {
      result.connection.destroy();
      return { error: asSwitchmasterError(error, 'MASTER_UNREACHABLE') };
    }
  }
  return { ...result, role };
}

function shuffled<T>(list: readonly T[]): T[] {
  return list
    .map((value) => ({ value, order: Math.random() }))
    .toSorted((a, b) => a.order - b.order)
    .map(({ value }) => value);
}
