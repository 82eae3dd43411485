import { addressKey, sameAddress, type NodeAddress } from '../address.ts';
import type { Report } from './sentinel-messages.ts';
import type { Topology } from './topology.ts';

/**
 * Sentinels may name one node by its host name and by its IP address. If connections to both addresses lead to the same
 * place, the second address becomes an alias of the first.
 */

/** Learns from the answer that a node has just given at this address. */
export function learnAlias(t: Topology, address: NodeAddress): Topology {
  const report = t.roles.get(addressKey(address));
  // Another node may have the name or the place next time.
  if (report?.kind !== 'master') return forget(t, address);
  const duplicate = [...t.roles.values()].find(
    (one) => one !== report && one.kind === 'master' && one.peer !== undefined && one.peer === report.peer,
  );
  if (duplicate === undefined) return t;
  const isInUse = t.master !== undefined && sameAddress(t.master, address);
  const [alias, known] = isInUse ? [duplicate.address, address] : [address, duplicate.address];
  const aliases = new Map(t.aliases).set(addressKey(alias), known);
  const sentinels = [...t.sentinels].map(
    ([key, view]) => [key, { ...view, report: view.report && resolveAliases(aliases, view.report) }] as const,
  );
  return { ...t, aliases, sentinels: new Map(sentinels) };
}

/** A report in which each node has the address that it is known by. */
export function resolveAliases<Some extends Report>(aliases: Topology['aliases'], report: Some): Some {
  if (aliases.size === 0) return report;
  const known = <Node extends NodeAddress>(node: Node): Node => {
    const { host, port } = aliases.get(addressKey(node)) ?? node;
    return { ...node, host, port };
  };
  const { master, failover, replicas, undemoted, runIds = [] } = report;
  return {
    ...report,
    master: master && known(master),
    failover: failover && { ...failover, candidate: known(failover.candidate) },
    replicas: replicas.map(known),
    undemoted: undemoted.map(known),
    runIds: runIds.map(known),
  };
}

function forget(t: Topology, address: NodeAddress): Topology {
  const isOf = ([alias, known]: readonly [string, NodeAddress]): boolean =>
    alias === addressKey(address) || sameAddress(known, address);
  const kept = [...t.aliases].filter((one) => !isOf(one));
  return kept.length === t.aliases.size ? t : { ...t, aliases: new Map(kept) };
}
