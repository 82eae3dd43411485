import { addressKey, formatAddress, type NodeAddress, sameAddress } from '@switchmaster/core';
import { isEnded } from './outage.ts';
import { isReached, type NodeFacts, type Survey } from './survey.ts';
import { list } from './words.ts';

/**
 * The warnings for a change of the master by hand. Sentinels demote only nodes that they know, so an unknown old master
 * returns as a second master. An absent sentinel returns with the old master and a higher config epoch, so the other
 * sentinels believe it.
 *
 * @param isTold Whether the sentinels are told. They forget all nodes that do not follow the new master.
 */
export function againstComeback(
  survey: Survey,
  { address: { host, port } }: NodeFacts,
  isTold: boolean,
): { readonly say: string; readonly ask: string | undefined } {
  const { nodes, sentinels } = survey;
  const down = isTold ? nodes.filter((node) => !isReached(node) || node.info.get('loading') === '1') : [];
  const masters = [...down.map(({ address }) => address), ...strayMasters(survey)];
  const deaf = isTold ? sentinels.filter((sentinel) => !isReached(sentinel)) : [];
  const ended = [...down, ...deaf].filter(isEnded);
  const running = [...masters, ...deaf.map(({ address }) => address)].filter(
    (one) => !ended.some(({ address }) => sameAddress(address, one)),
  );
  const before = (those: readonly NodeAddress[], todo: string): string =>
    those.length > 0 ? ` Before the next start of ${where(those)}, ${todo}` : '';
  return {
    say: [
      before(
        masters,
        `put "replicaof ${host} ${port}" into the configuration there: an old master would come back as a second one.`,
      ),
      before(
        deaf.map(({ address }) => address),
        'delete all lines about this master from the configuration there: such a sentinel would make the others name the old one again.',
      ),
    ].join(''),
    ask: running.length > 0 ? `Is the process of ${where(running)} ended, or the machine off?` : undefined,
  };
}

function where(addresses: readonly NodeAddress[]): string {
  return list(addresses.map(formatAddress));
}

/** Masters that replicas follow, and that neither the sentinels name nor we reach. */
function strayMasters({ nodes, others }: Survey): NodeAddress[] {
  const seen = [...nodes, ...others];
  const strays = seen
    .flatMap(({ replicates }) => replicates ?? [])
    .filter((one) => !seen.some(({ address }) => sameAddress(address, one)));
  return [...new Map(strays.map((address) => [addressKey(address), address])).values()];
}
