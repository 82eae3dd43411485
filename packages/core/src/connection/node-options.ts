import type { NodeAddress } from '../address.ts';
import { nodeOptionsBrand, resolveMasterBrand } from '../cross-copy.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** The current credentials and TLS options with which a resolver connects to nodes. Empty for a custom resolver. */
export async function nodeConnectionOptions(
  resolver: Resolver & { [nodeOptionsBrand]?: () => Promise<NodeConnectionOptions> },
): Promise<NodeConnectionOptions> {
  return (await resolver[nodeOptionsBrand]?.()) ?? {};
}

/** Without Sentinel, the IP address to which the master's host name leads now. Otherwise `master` itself. */
export function resolveMaster(
  resolver: Resolver & { [resolveMasterBrand]?: (master: NodeAddress) => Promise<NodeAddress> | undefined },
  master: NodeAddress,
): Promise<NodeAddress> {
  return resolver[resolveMasterBrand]?.(master) ?? Promise.resolve(master);
}
