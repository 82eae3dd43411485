import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { addressKey } from '@switchmaster/core/internal';
import type { ServerConnection, Servers } from '@switchmaster/core/internal/cli';
import { announcedAddress, peersOf, type Sentinel, usesAlias } from './discovery.ts';
import { queryId } from './report.ts';

/*
 * A command that is meant for one sentinel reaches that sentinel, or fails and says so.
 *
 * An address that a sentinel does not announce may be that of a load balancer, such as a Kubernetes Service. So each new
 * connection to it is checked with `SENTINEL MYID`. Whatever changes a sentinel must connect through the `Servers` that
 * `checkingIdentity()` has returned for the same discovery.
 */

/** With three sentinels and random routing, all attempts miss once in about 200,000 times. */
const maxAttempts = 30;

interface Identified {
  readonly connection: ServerConnection;
  readonly id: string | undefined;
}

/** Makes the address of each of `sentinels` lead to the sentinel that was discovered there. */
export function checkingIdentity(servers: Servers, sentinels: readonly Sentinel[]): Servers {
  const aliased = sentinels.filter((one) => usesAlias(one, sentinels));
  const byAddress = new Map(aliased.map((one) => [addressKey(one.address), one]));
  return {
    ...servers,
    connect(kind, address, options) {
      const sentinel = byAddress.get(addressKey(address));
      if (!sentinel) return servers.connect(kind, address, options);
      return connectTo(sentinel, sentinels, async (at) => {
        const connection = await servers.connect(kind, at, options);
        return { connection, id: await queryId(connection) };
      });
    },
  };
}

async function connectTo(
  sentinel: Sentinel,
  all: readonly Sentinel[],
  dial: (address: NodeAddress) => Promise<Identified>,
): Promise<ServerConnection> {
  const accept = ({ connection, id }: Identified): ServerConnection | undefined => {
    if (id === sentinel.id) return connection;
    connection.close();
    return undefined;
  };
  const first = await dial(sentinel.directAddress ?? sentinel.address);
  // At a direct address, an ID that no sentinel had before means that this one has restarted.
  if (!sentinel.isBalanced && !isKnownId(first.id, all)) return first.connection;
  let connection = accept(first);
  const announced = announcedAddress(sentinel, all);
  if (announced && !sentinel.announcedError)
    connection ??= await dial(announced).then(accept, () => undefined);
  for (let attempts = 1; !connection && attempts < maxAttempts; attempts++)
    connection = accept(await dial(sentinel.address));
  if (connection) return connection;
  throw new Error(
    `${formatAddress(sentinel.address)} now leads to another sentinel. Pass each sentinel's own address with --sentinel`,
  );
}

function isKnownId(id: string | undefined, all: readonly Sentinel[]): boolean {
  return id !== undefined && [...all, ...peersOf(all)].some((one) => one.id === id);
}
