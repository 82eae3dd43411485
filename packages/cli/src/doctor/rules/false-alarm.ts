import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  hasFlag,
  isLoading,
  isQueryable,
  isRowOf,
  masterOf,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
  monitoringSentinels,
} from '../snapshot.ts';
import { groupBy, list, plural } from '../format.ts';

export const falseAlarm: Rule = {
  name: 'false-alarm',
  summary: 'Nodes that respond but that sentinels mark as down.',
  check(snapshot) {
    const marked = snapshot.nodes
      .filter((node) => isQueryable(node) && !hasKnownCause(snapshot, node))
      .map((node) => ({ node, by: monitoringSentinels(snapshot).filter((one) => marksAsDown(one, node)) }))
      .filter(({ by }) => by.length > 0);
    const groups = groupBy(marked, ({ by }) => list(addressesOf(by)));
    return [...groups.values()].flatMap((group) => {
      const by = group[0]?.by ?? [];
      return describe(
        snapshot,
        by,
        group.map(({ node }) => node),
      );
    });
  },
};

function marksAsDown({ master, replicas }: SentinelSnapshot, { address }: NodeSnapshot): boolean {
  return [master, ...replicas].some((row) => isRowOf(row, address) && hasFlag(row, 's_down', 'o_down'));
}

/** Sentinels rightly mark such nodes as down, and other rules report the cause. */
function hasKnownCause(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (node.pingError === 'MISCONF' || node.writesPaused || isLoading(node)) return true;
  return node === masterOf(snapshot) && node.role !== 'master';
}

function describe(
  snapshot: Snapshot,
  by: readonly SentinelSnapshot[],
  nodes: readonly NodeSnapshot[],
): Finding[] {
  const master = masterOf(snapshot);
  const isMajority = by.length > monitoringSentinels(snapshot).length / 2;
  const requiresAuth = snapshot.nodes.some(({ allowsAnonymous }) => allowsAnonymous === false);
  const credentials = `SENTINEL SET ${snapshot.name} auth-pass <password>, and auth-user for any user but the default`;
  return [
    {
      severity: isMajority && nodes.some((node) => node === master) ? 'problem' : 'warning',
      what: `${plural(by, 'Sentinel', 'Sentinels')} ${list(addressesOf(by))} ${plural(by, 'marks', 'mark')} ${list(addressesOf(nodes))} as down, but ${plural(nodes, 'it responds', 'they respond')} from here.`,
      why: 'Such a sentinel votes to replace a healthy master, and cannot promote a replica that it considers down.',
      todo: requiresAuth
        ? `Set the password of the nodes there: ${credentials}. If it is already correct, check firewalls and tls-replication.`
        : 'Check firewalls and tls-replication between the sentinels and the nodes. If a node has just restarted, run the doctor again.',
      about: addressesOf(by),
    },
  ];
}
