import type { SentinelSetOptions } from '../options/contract.ts';
import { checkSetOptions } from '../options/deployment.ts';
import type { CheckedSetOptions, SentinelSet } from '../sentinels/contract.ts';
import { SentinelLinks } from '../sentinels/sentinel-set.ts';
import type { Endpoint } from '../wire/dial.ts';
import { NodeSet, type CheckedNodes } from '../without-sentinel/node-set.ts';
import { setKey } from './same-options.ts';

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
  return new SentinelLinks(checkSetOptions(options));
}

/** The servers that say which node is the master: sentinels, or the nodes themselves. */
export interface Authority extends Pick<
  SentinelLinks,
  'outOfSightAfterMs' | 'assertOpen' | 'join' | 'ask' | 'request' | 'on' | 'close'
> {
  /** Adds what is needed to dial a node. */
  complete?(endpoint: Endpoint): Endpoint;
}

/** A set that resolvers with the same addresses share. */
export interface SharedAuthority {
  readonly authority: Authority;
  /** Closes the set if this was its last user. */
  release(): Promise<void>;
}

interface Shared {
  /** Kept here, so that each user need not keep its own copy. */
  readonly key: string;
  readonly authority: Authority;
  users: number;
}

/** By {@link setKey}. */
const inUse = new Map<string, Shared>();

function authorityBy(options: CheckedSetOptions | CheckedNodes): Authority {
  return options.kind === 'node' ? new NodeSet(options) : new SentinelLinks(options);
}

/** One connection per sentinel and process: resolvers that were given the same addresses and settings share them. */
export function shareAuthority(options: CheckedSetOptions | CheckedNodes): SharedAuthority {
  const key = setKey(options);
  const shared: Shared = inUse.get(key) ?? { key, authority: authorityBy(options), users: 0 };
  inUse.set(key, shared);
  shared.users += 1;
  return {
    authority: shared.authority,
    release: async () => {
      shared.users -= 1;
      if (shared.users > 0) return;
      inUse.delete(shared.key);
      await shared.authority.close();
    },
  };
}
