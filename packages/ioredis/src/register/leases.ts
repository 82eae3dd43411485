import { isDeepStrictEqual } from 'node:util';
import { ResolverLease } from '@switchmaster/core/adapter';
import { graceMs, type ResolverSource } from '../connector.ts';
import { SharedCredentials } from '../credentials.ts';
import { resolverOptions, type SentinelOptions } from '../sentinel-options.ts';

let known: readonly (ResolverSource & { readonly options: SentinelOptions })[] = [];

/**
 * The resolver for ioredis' own Sentinel options. Clients with equal options share one.
 *
 * @throws SwitchmasterError `INVALID_OPTION` if the options cannot be translated.
 */
export function sourceFor(all: SentinelOptions): ResolverSource {
  const options = resolverRelevant(all);
  const same = known.find((one) => isDeepStrictEqual(one.options, options));
  if (same) return same;
  const [node, sentinel] = [
    new SharedCredentials('node', options),
    new SharedCredentials('sentinel', options),
  ];
  const lease = new ResolverLease(
    resolverOptions(options, { node: node.provider, sentinel: sentinel.provider }),
    { graceMs },
  );
  const source = { options, lease, credentials: [node, sentinel] as const };
  known = [...known.filter((one) => one.lease.current?.topology.phase !== 'closed'), source];
  return source;
}

/** iovalkey changes `family` at each reconnect, and duplicates inherit that. The user's value is in `familyFallback`. */
function resolverRelevant(
  all: SentinelOptions & { readonly familyFallback?: object | undefined },
): SentinelOptions {
  const { sentinels, name, username, password, tls, enableTLSForSentinelMode } = all;
  const { sentinelUsername, sentinelPassword, sentinelTLS, natMap, familyFallback } = all;
  const family = (Reflect.get({ ...familyFallback }, '_initialFamily') as number | undefined) ?? all.family;
  return {
    ...{ sentinels, name, username, password, tls, enableTLSForSentinelMode },
    ...{ sentinelUsername, sentinelPassword, sentinelTLS, natMap, family },
  };
}
