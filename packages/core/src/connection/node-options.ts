import type { NodeAddress } from '../address.ts';
import { nodeOptionsBrand } from '../cross-copy.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** The current credentials and TLS options with which a resolver connects to a node, by default the master. Empty for a custom resolver. */
export async function nodeConnectionOptions(
  resolver: Resolver & { [nodeOptionsBrand]?: (node?: NodeAddress) => Promise<NodeConnectionOptions> },
  node?: NodeAddress,
): Promise<NodeConnectionOptions> {
  return (await resolver[nodeOptionsBrand]?.(node)) ?? {};
}
