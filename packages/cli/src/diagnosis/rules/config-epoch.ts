import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const configEpoch: Rule = {
  name: 'config-epoch',
  summary: 'Sentinels with different config epochs.',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: false,
  check(snapshot) {
    const groups = Map.groupBy(
      monitoringSentinels(snapshot),
      ({ master }) => master.get('config-epoch') ?? '',
    );
    if (groups.size < 2) return [];
    const descriptions = [...groups].map(
      ([epoch, sentinels]) => `${epoch} at ${list(addressesOf(sentinels))}`,
    );
    const newest = Math.max(...[...groups.keys()].map(Number));
    return [
      {
        severity: 'warning',
        what: `The sentinels have different config epochs: ${list(descriptions)}.`,
        why: 'A sentinel with a lower epoch has missed a failover, so it is not receiving updates from the others.',
        todo: 'Check that every sentinel can reach every node and every other sentinel. They normally exchange their configuration every 2 s.',
        about: addressesOf(
          [...groups].filter(([epoch]) => Number(epoch) !== newest).flatMap(([, group]) => group),
        ),
      },
    ];
  },
};
