import type { NodeAddress } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import type { ServerKind } from '@switchmaster/core/internal/cli';
import type { Member } from '../member.ts';
import { emptyReport, type Peer, queryReport, type SentinelReport } from './report.ts';

/** Bounds discovery if a sentinel keeps reporting new servers. */
export const maxMembers = 256;

export interface Sentinel extends Member, SentinelReport {
  /** Set if its address is known to lead to other sentinels too. */
  readonly isBalanced?: boolean;
  /** Its announced address, if that differs from `address` and was seen to reach the same process. */
  readonly directAddress?: NodeAddress;
  /** Why its announced address is unreachable, if that was tried. */
  readonly announcedError?: Error | undefined;
}

/** Opens connections for one master name. Whoever provides it closes them. */
export interface Opener {
  readonly name: string;
  readonly open: (kind: ServerKind, address: NodeAddress) => Promise<Member>;
}

/**
 * Queries the sentinels at `first`, and then, in rounds, those that they report. A sentinel that responds at several
 * addresses is listed once, under the first.
 */
export async function discoverSentinels(
  opener: Opener,
  first: readonly NodeAddress[],
  skipped: readonly NodeAddress[] = [],
): Promise<Sentinel[]> {
  const sentinels: Sentinel[] = [];
  const visited = new Set(skipped.map(addressKey));
  for (let next = unique(first).filter((one) => !visited.has(addressKey(one))); next.length > 0;) {
    const found = await Promise.all(next.map((address) => openSentinel(opener, address)));
    for (const sentinel of found) {
      const { address, process, connection } = sentinel;
      visited.add(addressKey(address));
      if (process !== undefined && sentinels.some((one) => one.process === process)) connection?.close();
      else sentinels.push(sentinel);
    }
    const ids = new Set(sentinels.map(({ id }) => id));
    const unknown = peersOf(found).filter(
      ({ id, address }) => !ids.has(id) && !visited.has(addressKey(address)),
    );
    next = unique(unknown.map(({ address }) => address)).slice(0, Math.max(0, maxMembers - visited.size));
  }
  return sentinels;
}

export async function openSentinel({ name, open }: Opener, address: NodeAddress): Promise<Sentinel> {
  const member = await open('sentinel', address);
  try {
    return { ...member, ...(member.connection ? await queryReport(member.connection, name) : emptyReport) };
  } catch (error) {
    return { ...member, ...emptyReport, connection: undefined, error: error as Error };
  }
}

export function peersOf(sentinels: readonly Sentinel[]): Peer[] {
  return sentinels.flatMap(({ peers }) => peers);
}

export function announcedAddress({ id }: Sentinel, all: readonly Sentinel[]): NodeAddress | undefined {
  return peersOf(all).find((peer) => peer.id === id)?.address;
}

/** Whether a sentinel has identified itself at an address that the others do not report for it. */
export function usesAlias({ id, address, connection }: Sentinel, all: readonly Sentinel[]): boolean {
  if (!connection || id === undefined) return false;
  return !peersOf(all).some((peer) => peer.id === id && sameAddress(peer.address, address));
}

export function unique(addresses: readonly NodeAddress[]): NodeAddress[] {
  return [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
}
