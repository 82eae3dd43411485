import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { addressKey, sameAddress } from '@switchmaster/core/internal';
import { list } from '../../terminal/format.ts';
import { isProcessDown } from '../../snapshot/master-state.ts';
import { isLoading, isQueryable, type NodeSnapshot, type Snapshot } from '../../snapshot/snapshot.ts';
import { quote } from '../../terminal/quote.ts';

/**
 * Warnings for a manual failover to `newMaster`. Sentinels demote only nodes that they know, so an old master that they
 * do not know restarts as a second master. A sentinel that is down now restarts with the old master's address and a
 * higher config epoch, and the other sentinels then adopt that address. The returned `text` is appended to another
 * sentence, so it is either empty or starts with a space.
 *
 * @param reconfiguresSentinels Whether `SENTINEL REMOVE` is used, which drops every node that is down from the
 * sentinels' lists.
 */
export function oldMasterWarnings(
  snapshot: Snapshot,
  { address: newMaster }: NodeSnapshot,
  reconfiguresSentinels: boolean,
): { readonly text: string; readonly question: string | undefined } {
  const { nodes, sentinels } = snapshot;
  const downNodes = reconfiguresSentinels
    ? nodes.filter((node) => !isQueryable(node) || isLoading(node))
    : [];
  const downSentinels = reconfiguresSentinels ? sentinels.filter((sentinel) => !isQueryable(sentinel)) : [];
  const nodeAddresses = [...downNodes.map(({ address }) => address), ...unknownMasters(snapshot)];
  const sentinelAddresses = downSentinels.map(({ address }) => address);
  const stopped = [...downNodes, ...downSentinels].filter(isProcessDown);
  const maybeRunning = [...nodeAddresses, ...sentinelAddresses].filter(
    (one) => !stopped.some(({ address }) => sameAddress(address, one)),
  );
  const addReplicaOf = `add "replicaof ${quote(newMaster.host, 'config')} ${newMaster.port}" to the config file, or an old master returns as a second master.`;
  const deleteLines =
    'delete all lines about this master from sentinel.conf, or the other sentinels switch back to the old master.';
  return {
    text: beforeRestart(nodeAddresses, addReplicaOf) + beforeRestart(sentinelAddresses, deleteLines),
    question: maybeRunning.length > 0 ? `Have you stopped ${format(maybeRunning)}?` : undefined,
  };
}

function beforeRestart(addresses: readonly NodeAddress[], action: string): string {
  return addresses.length > 0 ? ` Before you restart ${format(addresses)}, ${action}` : '';
}

function format(addresses: readonly NodeAddress[]): string {
  return list(addresses.map(formatAddress));
}

/** Masters that a replica follows, but that are unreachable and unknown to the sentinels. */
function unknownMasters({ nodes, unmonitored }: Snapshot): NodeAddress[] {
  const known = [...nodes, ...unmonitored];
  const unknown = known
    .flatMap(({ replicates }) => replicates ?? [])
    .filter((one) => !known.some(({ address }) => sameAddress(address, one)));
  return [...new Map(unknown.map((address) => [addressKey(address), address])).values()];
}
