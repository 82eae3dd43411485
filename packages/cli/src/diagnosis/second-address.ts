import type { NodeAddress } from '@switchmaster/core';
import { list } from '../terminal/format.ts';
import { listedNames, listedTwice } from '../snapshot/listed-twice.ts';
import { secondAddress } from './rules/second-address.ts';
import { isRowOf, type Snapshot } from '../snapshot/snapshot.ts';
import type { Row } from '../servers/replies.ts';

/**
 * Why a replica must not be promoted, if a sentinel lists it twice.
 *
 * @param views Each sentinel's reply to `SENTINEL REPLICAS`.
 */
export function secondAddressProblem(
  views: readonly (readonly Row[])[],
  replica: NodeAddress,
): string | undefined {
  const entries = views
    .flatMap((rows) => listedTwice(rows))
    .find((rows) => rows.some((row) => isRowOf(row, replica)));
  if (!entries) return undefined;
  return `is listed as ${list(listedNames(entries))}, so Sentinel would make it a replica of itself. Run "switchmaster doctor --rule second-address"`;
}

/** The doctor's findings on second addresses. They are no reason to refuse, because it advises a switchover for one of them. */
export function secondAddressWarnings(snapshot: Snapshot): string[] {
  return secondAddress
    .check(snapshot)
    .filter(({ severity }) => severity !== 'note')
    .map(({ what, why }) => `${what} ${why} Run "switchmaster doctor --rule second-address".`);
}
