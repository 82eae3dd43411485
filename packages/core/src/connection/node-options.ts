import type { NodeAddress } from '../address.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import { internalsOf } from '../resolver/internals.ts';
import type { Resolver } from '../resolver/resolver.ts';

/** The current credentials and TLS options with which a resolver connects to a node, by default the master. */
export function nodeConnectionOptions(
  resolver: Resolver,
  node?: NodeAddress,
): Promise<NodeConnectionOptions> {
  return internalsOf(resolver).nodeOptions(node);
}
