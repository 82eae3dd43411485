import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  hasFlag,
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
  summary: 'Nodes that answer us, and that sentinels take for down.',
  check(snapshot) {
    const alarmed = snapshot.nodes
      .filter((node) => isQueryable(node) && !isDisputed(snapshot, node))
      .map((node) => ({ node, by: monitoringSentinels(snapshot).filter((one) => takesForDown(one, node)) }))
      .filter(({ by }) => by.length > 0);
    const groups = groupBy(alarmed, ({ by }) => list(addressesOf(by)));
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

function takesForDown({ master, replicas }: SentinelSnapshot, { address }: NodeSnapshot): boolean {
  return [master, ...replicas].some((row) => isRowOf(row, address) && hasFlag(row, 's_down', 'o_down'));
}

/** A master that says it is a replica is rightly taken for down. */
function isDisputed(snapshot: Snapshot, node: NodeSnapshot): boolean {
  return node === masterOf(snapshot) && node.role !== 'master';
}

function describe(
  snapshot: Snapshot,
  by: readonly SentinelSnapshot[],
  nodes: readonly NodeSnapshot[],
): Finding[] {
  const master = masterOf(snapshot);
  const isMost = by.length > monitoringSentinels(snapshot).length / 2;
  const asksForPassword = snapshot.nodes.some(({ allowsAnonymous }) => allowsAnonymous === false);
  const credentials = `SENTINEL SET ${snapshot.name} auth-pass <password>, and auth-user where it is not the default user`;
  return [
    {
      severity: isMost && nodes.some((node) => node === master) ? 'problem' : 'warning',
      what: `${plural(by, 'Sentinel', 'Sentinels')} ${list(addressesOf(by))} ${plural(by, 'takes', 'take')} ${list(addressesOf(nodes))} for down, and we get answers there.`,
      why: 'Such a sentinel votes for the replacement of a healthy master, and finds nobody to promote where it leads a failover.',
      todo: asksForPassword
        ? `Give ${plural(by, 'it', 'them')} the password of the nodes: ${credentials}. If that is right already, a firewall or TLS (tls-replication) is in the way.`
        : `See that ${plural(by, 'it reaches', 'they reach')} the nodes: a firewall or TLS (tls-replication) may be in the way. Where a node has just come back, run this again.`,
      about: addressesOf(by),
    },
  ];
}
