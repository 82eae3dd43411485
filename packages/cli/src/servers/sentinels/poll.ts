import type { NodeAddress } from '@switchmaster/core';
import type { Servers } from '@switchmaster/core/internal/cli';
import { openMember } from '../member.ts';
import { discoverSentinels, type Opener, type Sentinel } from './discovery.ts';
import { checkingIdentity } from './identity.ts';

export interface PolledSentinels {
  /** Their connections are closed. */
  readonly sentinels: readonly Sentinel[];
  /** Connects to these sentinels again. */
  readonly servers: Servers;
}

/**
 * Queries each sentinel once. A resolver's addresses alone would not do that, because a new connection to a load
 * balancer can reach another sentinel than the resolver's has.
 */
export async function pollSentinels(
  servers: Servers,
  addresses: readonly NodeAddress[],
  skipped: readonly NodeAddress[] = [],
): Promise<PolledSentinels> {
  const open: Opener['open'] = (kind, { host, port }) => openMember(servers, kind, { host, port });
  const sentinels = await discoverSentinels({ name: servers.name, open }, addresses, skipped);
  for (const { connection } of sentinels) connection?.close();
  return { sentinels, servers: checkingIdentity(servers, sentinels) };
}
