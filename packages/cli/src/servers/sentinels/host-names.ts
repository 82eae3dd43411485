import dns from 'node:dns';
import { isSwitchmasterError } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import type { ConnectionOptions } from '../connection-options.ts';
import { peersOf, type Sentinel } from './discovery.ts';

/**
 * Lists a stopped sentinel once, under its configured address, if that resolves to its announced one. The sentinel cannot
 * report its ID, so discovery has listed both.
 */
export async function mergeStopped(
  sentinels: readonly Sentinel[],
  options: ConnectionOptions,
): Promise<Sentinel[]> {
  const peers = peersOf(sentinels);
  const idOf = ({ address }: Sentinel): string | undefined =>
    peers.find((peer) => sameAddress(peer.address, address))?.id;
  const stopped = sentinels.filter(({ connection }) => !connection);
  const announced = stopped.filter((one) => idOf(one) !== undefined);
  const matches = await Promise.all(
    sentinels.map(async (one) =>
      one.connection || announced.includes(one) ? undefined : await findAtSameIp(one, announced, options),
    ),
  );
  return sentinels.flatMap((one, i) => {
    const match = matches[i];
    if (match) return { ...one, id: idOf(match) };
    return matches.includes(one) ? [] : one;
  });
}

/** The first of `others` that is dialed at one of the IP addresses of `sentinel`, and at the same port. */
export async function findAtSameIp(
  sentinel: Sentinel,
  others: readonly Sentinel[],
  options: ConnectionOptions,
): Promise<Sentinel | undefined> {
  if (others.length === 0) return undefined;
  const [own = [], ...theirs] = await Promise.all([sentinel, ...others].map((one) => lookUp(one, options)));
  return others.find((_, i) => theirs[i]?.some((key) => own.includes(key)));
}

/** Returns address keys. A lookup that has just failed is not repeated, because it can take seconds. */
async function lookUp({ address, error }: Sentinel, { mapAddress }: ConnectionOptions): Promise<string[]> {
  if (isSwitchmasterError(error) && error.reason === 'dns') return [];
  const { host, port } = mapAddress(address);
  return await new Promise((resolve) => {
    dns.lookup(host, { all: true }, (failure, found) =>
      resolve(failure ? [] : found.map((one) => addressKey({ host: one.address, port }))),
    );
  });
}
