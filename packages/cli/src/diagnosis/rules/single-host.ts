import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type NodeSnapshot, type SentinelSnapshot } from '../../snapshot/snapshot.ts';
import { count } from '../../terminal/format.ts';

export const singleHost: Rule = {
  name: 'single-host',
  summary: 'A majority of the sentinels, or all nodes, on one host.',
  evidence: [fromSentinel('SENTINEL REPLICAS')],
  blocksSwitchover: false,
  check: ({ sentinels, nodes }) => [...majorityOfSentinels(sentinels), ...allNodes(nodes)],
};

function majorityOfSentinels(sentinels: readonly SentinelSnapshot[]): Finding[] {
  const hosts = Map.groupBy(sentinels, ({ announced, address }) => (announced ?? address).host);
  const [host, together = []] = [...hosts].find(([, group]) => group.length > sentinels.length / 2) ?? [];
  if (host === undefined || together.length < 2) return [];
  const share = together.length === sentinels.length ? 'All' : `${together.length} of`;
  return [
    {
      severity: 'warning',
      what: `${share} ${count(sentinels.length, 'sentinel')} run on one host, ${host}.`,
      why: 'If that host fails, too few sentinels are left for a failover.',
      todo: 'Spread them over hosts, or better over racks or zones, so that none holds a majority.',
      about: addressesOf(together),
    },
  ];
}

function allNodes(nodes: readonly NodeSnapshot[]): Finding[] {
  const hosts = new Set(nodes.map(({ address }) => address.host));
  if (nodes.length < 2 || hosts.size > 1) return [];
  return [
    {
      severity: 'warning',
      what: `All ${count(nodes.length, 'node')} run on one host, ${[...hosts].join('')}.`,
      why: 'If that host fails, the master and all replicas fail together.',
      todo: 'Run at least one replica on another host.',
      about: addressesOf(nodes),
    },
  ];
}
