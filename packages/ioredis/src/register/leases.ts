import { isDeepStrictEqual } from 'node:util';
import { ResolverLease } from '@switchmaster/core/adapter';
import { pickHookOptions } from '@switchmaster/core/internal';
import { graceMs, type ResolverSource } from '../connector/source.ts';
import { SharedCredentials } from '../credentials.ts';
import { resolverOptions, sentinelAddresses, type SentinelOptions } from '../sentinel-options.ts';

let sources: readonly (ResolverSource & { readonly options: SentinelOptions })[] = [];

/**
 * The resolver for ioredis' own Sentinel options. Clients with equal options share one.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if the options cannot be translated.
 */
export function sourceFor(all: SentinelOptions): ResolverSource {
  const options = resolverRelevant(all);
  const same = sources.find((entry) => isDeepStrictEqual(entry.options, options));
  if (same) return same;
  const [node, sentinel] = [
    new SharedCredentials('node', options),
    new SharedCredentials('sentinel', options),
  ];
  const lease = new ResolverLease(
    resolverOptions(options, { node: node.provider, sentinel: sentinel.provider }),
    { graceMs },
  );
  const source = { options, lease, credentials: { node, sentinel } };
  sources = [...sources.filter((entry) => entry.lease.current?.topology.phase !== 'closed'), source];
  return source;
}

/**
 * Picks the options that determine the resolver. iovalkey changes `family` on each reconnect, so the user's original
 * value is read from `familyFallback`.
 */
function resolverRelevant(
  all: SentinelOptions & { readonly familyFallback?: { readonly _initialFamily?: number } | undefined },
): SentinelOptions {
  const { name, username, password, tls, enableTLSForSentinelMode } = all;
  // A comparison would not see the getters of an address.
  const sentinels = sentinelAddresses(all);
  const { sentinelUsername, sentinelPassword, sentinelTLS, natMap, familyFallback } = all;
  const family = familyFallback?.['_initialFamily'] ?? all.family;
  return {
    sentinels,
    name,
    username,
    password,
    tls,
    enableTLSForSentinelMode,
    sentinelUsername,
    sentinelPassword,
    sentinelTLS,
    natMap,
    family,
    ...pickHookOptions(all),
  };
}
