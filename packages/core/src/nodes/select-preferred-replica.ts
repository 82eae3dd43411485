import type { NodeAddress } from '../address.ts';
import { messageOf, SwitchmasterError } from '../errors.ts';
import { sortReplicas, type ReplicaSelector, type ReadableReplica } from './replica-selector.ts';
import { asMap, ReplyError } from '../wire/resp/reply.ts';
import { dialAndCheckRole, type DialSuccess, type DialFailure, type DialContext } from './dial-context.ts';

interface ProbedReplica extends Omit<ReadableReplica, 'lagBytes'> {
  readonly dialed: DialSuccess;
  readonly offset: number;
}

/**
 * Connects to all replicas in parallel to get their current state, and keeps the connection to the preferred one.
 * Returns no connection if none of them is fit.
 */
export async function selectPreferredReplica(
  context: DialContext,
  addresses: readonly NodeAddress[],
  prefer: ReplicaSelector,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  const probed = (
    await Promise.all(addresses.map((address) => probeReplica(context, address, signal)))
  ).flat();
  if (probed.length === 0) return {};
  const maxOffset = Math.max(...probed.map(({ offset }) => offset));
  const readable = probed.map(({ offset, ...one }) => ({ ...one, lagBytes: maxOffset - offset }));
  let chosen: DialSuccess | undefined;
  try {
    chosen = sortReplicas(readable, prefer)[0]?.dialed;
    return chosen ?? {};
  } catch (cause) {
    const message = `The \`prefer\` function threw: ${messageOf(cause)}`;
    return { error: new SwitchmasterError('INVALID_OPTION', message, { cause }) };
  } finally {
    for (const { dialed } of probed) if (dialed !== chosen) dialed.connection.destroy();
  }
}

async function probeReplica(
  context: DialContext,
  address: NodeAddress,
  signal: AbortSignal,
): Promise<ProbedReplica[]> {
  const dialed = await dialAndCheckRole(context, address, signal);
  if (!dialed.connection) return [];
  const { connection, role } = dialed;
  if (context.fitnessOf(dialed) === 'fit') {
    const [hello = null] = await connection.requestAll([['HELLO']]).catch(() => [undefined]);
    const zone =
      hello === null || hello instanceof ReplyError ? undefined : asMap(hello).get('availability_zone');
    return [{ ...dialed.address, zone: zone || undefined, offset: role.offset, dialed }];
  }
  connection.destroy();
  return [];
}
