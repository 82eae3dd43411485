import { addressKey, sameAddress, type NodeAddress } from '../../address.ts';
import type { Report } from '../replies/sentinel-messages.ts';
import type { Topology } from '../state/topology.ts';

/*
 * Sentinels may report one node both by host name and by IP address. If connections to two addresses have the same
 * remote IP address and port, one address becomes an alias of the other.
 */

/** Updates the aliases after the node at `address` has replied. */
export function learnAlias(topology: Topology, address: NodeAddress): Topology {
  // Without Sentinel, the master must keep the address under which it is reported and monitored.
  if (topology.settings.standalone) return topology;
  const report = topology.roles.get(addressKey(address));
  // The host name or IP address may be reassigned to another node.
  if (report?.kind !== 'master') return removeAliases(topology, address);
  const duplicate = [...topology.roles.values()].find(
    (one) => one !== report && one.kind === 'master' && one.peer !== undefined && one.peer === report.peer,
  );
  if (duplicate === undefined) return topology;
  const isInUse = topology.master !== undefined && sameAddress(topology.master, address);
  const [alias, canonical] = isInUse ? [duplicate.address, address] : [address, duplicate.address];
  const aliases = new Map(topology.aliases).set(addressKey(alias), canonical);
  const sentinels = [...topology.sentinels].map(
    ([key, view]) => [key, { ...view, report: view.report && resolveAliases(aliases, view.report) }] as const,
  );
  return { ...topology, aliases, sentinels: new Map(sentinels) };
}

/** Replaces each alias in a report with the node's canonical address. */
export function resolveAliases<R extends Report>(aliases: Topology['aliases'], report: R): R {
  if (aliases.size === 0) return report;
  const canonical = <Node extends NodeAddress>(node: Node): Node => {
    const { host, port } = aliases.get(addressKey(node)) ?? node;
    return { ...node, host, port };
  };
  const { master, failover, replicas, undemoted, runIds = [] } = report;
  return {
    ...report,
    master: master && canonical(master),
    failover: failover && { ...failover, candidate: canonical(failover.candidate) },
    replicas: replicas.map(canonical),
    undemoted: undemoted.map(canonical),
    runIds: runIds.map(canonical),
  };
}

function removeAliases(topology: Topology, address: NodeAddress): Topology {
  const involves = ([alias, canonical]: readonly [string, NodeAddress]): boolean =>
    alias === addressKey(address) || sameAddress(canonical, address);
  const kept = [...topology.aliases].filter((one) => !involves(one));
  return kept.length === topology.aliases.size ? topology : { ...topology, aliases: new Map(kept) };
}
