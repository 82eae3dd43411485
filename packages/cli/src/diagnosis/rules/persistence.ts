import { persist } from '../advice.ts';
import { fromNode } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type NodeSnapshot } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const persistence: Rule = {
  name: 'persistence',
  summary: 'Nodes without an append-only file, which restart empty or with old data.',
  evidence: [fromNode('CONFIG GET')],
  blocksSwitchover: false,
  check({ nodes }) {
    const withoutAof = nodes.filter(({ config }) => config.get('appendonly') === 'no');
    const volatile = withoutAof.filter(({ config }) => config.get('save') === '');
    const snapshotsOnly = withoutAof.filter((node) => !volatile.includes(node));
    return [
      ...warning(volatile, {
        what: `Persistence is off at ${list(addressesOf(volatile))} (appendonly no, save "").`,
        why: 'A master that restarts before the sentinels fail over comes back empty, and its replicas then delete their data too. A cache that may start empty can ignore this.',
      }),
      ...warning(snapshotsOnly, {
        what: `Only snapshots are saved at ${list(addressesOf(snapshotsOnly))} (appendonly no).`,
        why: 'A master that restarts before the sentinels fail over loses every write since its last snapshot, and its replicas then delete those writes too. A cache can ignore this if deleted and overwritten entries may come back.',
      }),
    ];
  },
};

function warning(nodes: readonly NodeSnapshot[], text: Pick<Finding, 'what' | 'why'>): Finding[] {
  if (nodes.length === 0) return [];
  const todo = {
    text: 'Turn on the append-only file. Without it, never restart a crashed master automatically before the failover.',
    commands: persist(nodes, ['CONFIG', 'SET', 'appendonly', 'yes']),
  };
  return [{ severity: 'warning', ...text, todo, about: addressesOf(nodes) }];
}
