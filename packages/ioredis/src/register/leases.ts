import { isDeepStrictEqual } from 'node:util';
import { ResolverLease } from '@switchmaster/core/adapter';
import { graceMs } from '../connector.ts';
import { resolverOptions, type SentinelOptions } from '../sentinel-options.ts';

interface Known {
  readonly options: SentinelOptions;
  readonly lease: ResolverLease;
}

let known: readonly Known[] = [];

/**
 * The resolver for ioredis' own options for Sentinel: one for all clients that ask for the same.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, where the options cannot be translated.
 */
export function leaseFor(all: SentinelOptions): ResolverLease {
  const options = relevant(all);
  const same = known.find((one) => isDeepStrictEqual(one.options, options));
  if (same) return same.lease;
  const lease = new ResolverLease(resolverOptions(options), { graceMs });
  const inUse = known.filter((one) => one.lease.current?.topology.phase !== 'closed');
  known = [...inUse, { options, lease }];
  return lease;
}

/** iovalkey changes `family` at each reconnect, and duplicates have its options. This keeps the user's value. */
interface FamilyOptions {
  readonly familyFallback?: object | undefined;
}

/** What a resolver is made from. */
function relevant(all: SentinelOptions & FamilyOptions): SentinelOptions {
  const { sentinels, name, username, password, tls, enableTLSForSentinelMode } = all;
  const { sentinelUsername, sentinelPassword, sentinelTLS, natMap, familyFallback } = all;
  const given = Reflect.get({ ...familyFallback }, '_initialFamily') as number | undefined;
  const family = given ?? all.family;
  return {
    ...{ sentinels, name, username, password, tls, enableTLSForSentinelMode },
    ...{ sentinelUsername, sentinelPassword, sentinelTLS, natMap, family },
  };
}
