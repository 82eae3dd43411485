import type { Row } from '../servers/replies.ts';
import { hasFlag } from './snapshot.ts';

/**
 * Finds the nodes that a sentinel lists under several addresses, such as a host name and an IP address. When it promotes
 * such a node under one address, it sends `REPLICAOF` to the other, which makes the node a replica of itself.
 *
 * @param rows Entries of one sentinel's replies to `SENTINEL MASTER` and `SENTINEL REPLICAS`.
 * @returns The entries of each such node. An address that is marked as down does not count, because it gets no commands.
 */
export function listedTwice(rows: readonly Row[]): Row[][] {
  const runIdOf = (row: Row): string => row.get('runid') ?? '';
  const identified = rows.filter((row) => runIdOf(row) !== '' && !hasFlag(row, 's_down'));
  return [...Map.groupBy(identified, runIdOf).values()].filter((entries) => entries.length > 1);
}

/** The addresses under which the entries were added. Their `ip` can be equal if `announce-hostnames` has changed since. */
export function listedNames(entries: readonly Row[]): string[] {
  return entries.flatMap((row) => row.get('name') ?? []).toSorted();
}
