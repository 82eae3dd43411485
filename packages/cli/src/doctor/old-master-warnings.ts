import { addressKey, formatAddress, type NodeAddress, sameAddress } from '@switchmaster/core';
import { isProcessDown } from './outage.ts';
import { isQueryable, type NodeSnapshot, type Snapshot } from './snapshot.ts';
import { list } from './format.ts';

/**
 * The warnings for a change of the master by hand. Sentinels demote only nodes that they know, so an unknown old master
 * returns as a second master. An absent sentinel returns with the old master and a higher config epoch, so the other
 * sentinels believe it.
 *
 * @param reconfiguresSentinels Whether the sentinels are told. They forget all nodes that do not follow the new master.
 */
export function oldMasterWarnings(
  snapshot: Snapshot,
  { address: { host, port } }: NodeSnapshot,
  reconfiguresSentinels: boolean,
): { readonly text: string; readonly question: string | undefined } {
  const { nodes, sentinels } = snapshot;
  const down = reconfiguresSentinels
    ? nodes.filter((node) => !isQueryable(node) || node.info.get('loading') === '1')
    : [];
  const masters = [...down.map(({ address }) => address), ...unknownMasters(snapshot)];
  const absentSentinels = reconfiguresSentinels ? sentinels.filter((sentinel) => !isQueryable(sentinel)) : [];
  const stopped = [...down, ...absentSentinels].filter(isProcessDown);
  const running = [...masters, ...absentSentinels.map(({ address }) => address)].filter(
    (one) => !stopped.some(({ address }) => sameAddress(address, one)),
  );
  const before = (those: readonly NodeAddress[], todo: string): string =>
    those.length > 0 ? ` Before the next start of ${where(those)}, ${todo}` : '';
  return {
    text: [
      before(
        masters,
        `put "replicaof ${host} ${port}" into the configuration there: an old master would come back as a second one.`,
      ),
      before(
        absentSentinels.map(({ address }) => address),
        'delete all lines about this master from the configuration there: such a sentinel would make the others name the old one again.',
      ),
    ].join(''),
    question:
      running.length > 0 ? `Is the process of ${where(running)} ended, or the machine off?` : undefined,
  };
}

function where(addresses: readonly NodeAddress[]): string {
  return list(addresses.map(formatAddress));
}

/** Masters that replicas follow, and that neither the sentinels name nor we reach. */
function unknownMasters({ nodes, unmonitored: others }: Snapshot): NodeAddress[] {
  const seen = [...nodes, ...others];
  const strays = seen
    .flatMap(({ replicates }) => replicates ?? [])
    .filter((one) => !seen.some(({ address }) => sameAddress(address, one)));
  return [...new Map(strays.map((address) => [addressKey(address), address])).values()];
}
