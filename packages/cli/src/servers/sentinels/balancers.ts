import { setMaxListeners } from 'node:events';
import { addressKey, sameAddress, type Servers } from '@switchmaster/core';
import type { ConnectionOptions } from '../connection-options.ts';
import { toNumber, toRow } from '../replies.ts';
import { announcedAddress, type Opener, openSentinel, type Sentinel, usesAlias } from './discovery.ts';
import { findAtSameIp } from './host-names.ts';
import { queryId } from './report.ts';

/*
 * Output and advice name a sentinel by its address, which must not be that of a load balancer. Scripts rely on the
 * configured addresses, however, so one is replaced only if it has been seen to lead to a second sentinel.
 */

/** With three sentinels and random routing, all probes reach the same one once in about 60,000 times. */
const probes = 10;

/** Whether an address is load-balanced, by address key. A command shares this map to probe each address once. */
export type ProbedAddresses = Map<string, Promise<boolean>>;

interface Probing extends Opener {
  readonly options: ConnectionOptions;
  readonly servers: Servers;
  readonly probed: ProbedAddresses;
}

/** Replaces each load-balanced address with the announced one, if that reaches the same process. */
export async function bypassBalancers(
  sentinels: readonly Sentinel[],
  probing: Probing,
): Promise<readonly Sentinel[]> {
  if (areListedOneByOne(sentinels, probing.servers)) return sentinels;
  const bypass = async (sentinel: Sentinel): Promise<Sentinel> => {
    if (!usesAlias(sentinel, sentinels) || !(await isBalanced(sentinel, sentinels, probing))) return sentinel;
    const announced = announcedAddress(sentinel, sentinels);
    const direct = announced && (await openSentinel(probing, announced));
    if (direct && direct.process === sentinel.process) return direct;
    return { ...sentinel, isBalanced: true, announcedError: direct?.error };
  };
  return await Promise.all(sentinels.map(bypass));
}

function areListedOneByOne(sentinels: readonly Sentinel[], { sentinels: configured }: Servers): boolean {
  const counts = sentinels.map(
    ({ peers, replies }) => toNumber(toRow(replies.master).get('num-other-sentinels')) ?? peers.length,
  );
  const areDistinct = configured.every((one) => sentinels.some(({ address }) => sameAddress(address, one)));
  return areDistinct && configured.length > Math.max(...counts);
}

function isBalanced(sentinel: Sentinel, all: readonly Sentinel[], probing: Probing): Promise<boolean> {
  const { options, servers, probed } = probing;
  const others = all.filter(({ id, connection }) => connection && id !== undefined && id !== sentinel.id);
  // The name of a headless Service resolves to all sentinels, but simultaneous connections share one lookup.
  const probe = async (): Promise<boolean> =>
    (await reachesAnother(sentinel, servers)) ||
    (await findAtSameIp(sentinel, others, options)) !== undefined;
  const key = addressKey(sentinel.address);
  const result = probed.get(key) ?? probe();
  probed.set(key, result);
  return result;
}

/** Ends at the first proof, so that a sentinel that hangs causes no delay. */
async function reachesAnother({ address, id }: Sentinel, servers: Servers): Promise<boolean> {
  const proof = new AbortController();
  const { signal } = proof;
  setMaxListeners(0, signal);
  const probe = async (): Promise<void> => {
    using connection = await servers.connect('sentinel', address, { signal });
    const reached = await queryId(connection);
    if (reached !== undefined && reached !== id) proof.abort();
  };
  await Promise.allSettled(Array.from({ length: probes }, probe));
  return signal.aborted;
}
