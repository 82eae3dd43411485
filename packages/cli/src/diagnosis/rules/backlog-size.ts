import { bytes, list } from '../../terminal/format.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { addressesOf, type NodeSnapshot, usedMemory } from '../../snapshot/snapshot.ts';
import { canEvict } from './refuses-writes.ts';

export const backlogSize: Rule = {
  name: 'backlog-size',
  summary: 'A repl-backlog-size that leaves too little of maxmemory.',
  evidence: [fromNode('CONFIG GET')],
  blocksSwitchover: false,
  check({ nodes }) {
    return [...Map.groupBy(nodes.filter(isTooLarge), describeSizes)].map(([sizes, group]) => ({
      severity: 'warning',
      what: `repl-backlog-size takes ${sizes} at ${list(addressesOf(group))}.`,
      why: 'The backlog counts towards maxmemory. As it fills, the master evicts keys or rejects writes (OOM), even if the data does not grow.',
      todo: 'Lower repl-backlog-size to less than half of maxmemory, or raise maxmemory. The data and the backlog must fit together.',
      about: addressesOf(group),
    }));
  },
};

const backlogOf = ({ config }: NodeSnapshot): number => Number(config.get('repl-backlog-size') ?? 0);
const limitOf = ({ config }: NodeSnapshot): number => Number(config.get('maxmemory')) || Infinity;
const describeSizes = (node: NodeSnapshot): string =>
  `${bytes(backlogOf(node))} of the maxmemory of ${bytes(limitOf(node))}`;

/** A cache is expected to reach its limit, so only the backlog's share matters there. */
function isTooLarge(node: NodeSnapshot): boolean {
  const free = limitOf(node) - usedMemory(node) + Number(node.info.get('mem_replication_backlog') ?? 0);
  const causesOom = !canEvict(node) && free > 0 && backlogOf(node) > free;
  return causesOom || backlogOf(node) > limitOf(node) / 2;
}
