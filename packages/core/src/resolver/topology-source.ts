import type { SentinelSetOptions } from '../options/types.ts';
import { parseSetOptions } from '../options/deployment.ts';
import type { ParsedSetOptions, SentinelSet } from '../sentinels/types.ts';
import { SentinelLinks } from '../sentinels/sentinel-set.ts';
import type { Endpoint } from '../wire/dial.ts';
import { NodeSet, type ParsedNodeSetOptions } from '../standalone/node-set.ts';
import { joinPool } from './credentials-pool.ts';
import { sourceKey } from './sharing-key.ts';

/**
 * Connects to sentinels, to be shared by resolvers: one connection per sentinel and process, whatever the
 * number of master names and clients. A resolver that was given a set leaves it open when it is closed.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, at once.
 *
 * @example
 * const sentinels = createSentinelSet({ sentinels: ['s1:26379', 's2:26379', 's3:26379'] });
 * const orders = createResolver({ name: 'orders', sentinels });
 * const carts = createResolver({ name: 'carts', sentinels });
 */
export function createSentinelSet(options: SentinelSetOptions): SentinelSet {
  return new SentinelLinks(parseSetOptions(options));
}

/** The servers that say which node is the master: sentinels, or the nodes themselves. */
export interface TopologySource extends Pick<
  SentinelLinks,
  'unreachableAfterMs' | 'assertOpen' | 'join' | 'ask' | 'request' | 'on' | 'close'
> {
  /** Adds what is needed to dial a node. */
  adaptEndpoint?(endpoint: Endpoint): Endpoint;
}

/** A set that resolvers with the same addresses share. */
export interface SharedSource {
  readonly source: TopologySource;
  /** Closes the set if this was its last user. */
  release(): Promise<void>;
}

interface SourceEntry {
  /** Kept here, so that each user need not keep its own copy. */
  readonly key: string;
  readonly source: TopologySource;
  users: number;
}

/** By {@link sourceKey}. */
const sharedSources = new Map<string, SourceEntry>();

function createSource(options: ParsedSetOptions | ParsedNodeSetOptions): TopologySource {
  return options.kind === 'node' ? new NodeSet(options) : new SentinelLinks(options);
}

/** One connection per sentinel and process: resolvers that were given the same addresses and settings share them. */
export function acquireSource(options: ParsedSetOptions | ParsedNodeSetOptions): SharedSource {
  const key = sourceKey(options);
  const { server, leave } = joinPool(key, options.server);
  const shared: SourceEntry = sharedSources.get(key) ?? {
    key,
    source: createSource({ ...options, server }),
    users: 0,
  };
  sharedSources.set(key, shared);
  shared.users += 1;
  return {
    source: shared.source,
    release: async () => {
      leave();
      shared.users -= 1;
      if (shared.users > 0) return;
      sharedSources.delete(shared.key);
      await shared.source.close();
    },
  };
}
