import { nodeOptionsBrand } from '../cross-copy.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** The current credentials and TLS options with which a resolver connects to nodes. Empty for a custom resolver. */
export async function nodeConnectionOptions(
  resolver: Resolver & { [nodeOptionsBrand]?: () => Promise<NodeConnectionOptions> },
): Promise<NodeConnectionOptions> {
  return (await resolver[nodeOptionsBrand]?.()) ?? {};
}
