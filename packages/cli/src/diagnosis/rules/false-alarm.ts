import { withCertificateAdvice } from '../certificate-names.ts';
import { fromSentinel, queryableNode } from '../evidence.ts';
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
} from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';
import { quote } from '../../terminal/quote.ts';

export const falseAlarm: Rule = {
  name: 'false-alarm',
  summary: 'Nodes that respond but that sentinels mark as down.',
  evidence: [fromSentinel('SENTINEL MASTER'), queryableNode],
  blocksSwitchover: true,
  check(snapshot) {
    const marked = snapshot.nodes
      .filter((node) => isQueryable(node) && !hasKnownCause(snapshot, node))
      .map((node) => ({
        node,
        reporters: monitoringSentinels(snapshot).filter((one) => marksAsDown(one, node)),
      }))
      .filter(({ reporters }) => reporters.length > 0);
    const groups = Map.groupBy(marked, ({ reporters }) => list(addressesOf(reporters)));
    return [...groups.values()].flatMap((group) => {
      const reporters = group[0]?.reporters ?? [];
      return describe(
        snapshot,
        reporters,
        group.map(({ node }) => node),
      );
    });
  },
};

function marksAsDown({ master, replicas }: SentinelSnapshot, { address }: NodeSnapshot): boolean {
  return [master, ...replicas].some((row) => isRowOf(row, address) && hasFlag(row, 's_down', 'o_down'));
}

/** Whether the sentinels have a valid reason to mark a responding node as down. Other rules report those reasons. */
function hasKnownCause(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (node.pingError === 'MISCONF' || node.writesPaused || isLoading(node)) return true;
  return node === masterOf(snapshot) && node.role !== 'master';
}

function describe(
  snapshot: Snapshot,
  reporters: readonly SentinelSnapshot[],
  nodes: readonly NodeSnapshot[],
): Finding[] {
  const master = masterOf(snapshot);
  const isMajority = reporters.length > monitoringSentinels(snapshot).length / 2;
  const requiresAuth = snapshot.nodes.some(({ allowsAnonymous }) => allowsAnonymous === false);
  const credentials = `SENTINEL SET ${quote(snapshot.name, 'redis-cli')} auth-pass <password> (also set auth-user if the sentinels do not log in as the default user)`;
  const advice = requiresAuth
    ? `Give each of these sentinels the password of the nodes: ${credentials}. If the password is already correct, check firewalls and tls-replication.`
    : 'Check firewalls and tls-replication between the sentinels and the nodes. If a node has just restarted, run the doctor again.';
  return [
    {
      severity: isMajority && nodes.some((node) => node === master) ? 'problem' : 'warning',
      what: `${plural(reporters, 'Sentinel', 'Sentinels')} ${list(addressesOf(reporters))} ${plural(reporters, 'marks', 'mark')} ${list(addressesOf(nodes))} as down, but ${plural(nodes, 'it responds', 'they respond')} from here.`,
      why: 'A sentinel that wrongly marks the master as down votes for a needless failover. A sentinel that wrongly marks a replica as down cannot promote that replica.',
      todo: withCertificateAdvice(reporters, nodes, advice),
      about: addressesOf(reporters),
    },
  ];
}
