import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { masterState } from '../outage.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  hasFlag,
  isConnected,
  isUnresponsive,
  masterOf,
  type NodeSnapshot,
  type Snapshot,
  type ConnectionFailure,
  viewsOf,
  viewsOfSentinel,
} from '../snapshot.ts';
import type { Row } from '../../replies.ts';
import { failureReason } from '../format.ts';

export const unreachableAddress: Rule = {
  name: 'unreachable-address',
  summary: 'Announced addresses that nobody reaches, or only the sentinels (NAT, containers).',
  check(snapshot) {
    const sentinels = snapshot.sentinels.flatMap((sentinel) => {
      const { announced, announcedFailure, failure, address } = sentinel;
      if (announced && announcedFailure) return [finding('sentinel', announced, announcedFailure, 'warning')];
      return failure && isUnresponsive(sentinel) && isUp(viewsOfSentinel(snapshot, sentinel))
        ? [finding('sentinel', address, failure, 'warning')]
        : [];
    });
    return [...nodes(snapshot), ...sentinels];
  },
};

function nodes(snapshot: Snapshot): Finding[] {
  return snapshot.nodes.filter(isUnresponsive).flatMap((node) => {
    if (!node.failure) return [];
    if (node === masterOf(snapshot) && masterState(snapshot) !== 'unseen') return [];
    if (!isUp(viewsOf(snapshot, node)))
      return isConnected(snapshot, node) ? [reachedByNobody(node, node.failure)] : [];
    return [finding('node', node.address, node.failure, node === masterOf(snapshot) ? 'problem' : 'warning')];
  });
}

/** The replica runs, since it is connected to the master. */
function reachedByNobody({ address }: NodeSnapshot, failure: ConnectionFailure): Finding {
  return {
    severity: 'warning',
    what: `A replica of the master announces itself as ${formatAddress(address)}, and neither the sentinels nor we reach it there: ${failureReason(failure)}.`,
    why: 'It cannot be promoted, and clients that read from replicas fail at that address.',
    todo: `CLIENT LIST TYPE replica at the master shows where it connects from. Give it an address that everybody reaches: CONFIG SET replica-announce-ip and replica-announce-port there, then CONFIG REWRITE and CLIENT KILL TYPE master. The old address is then a replica that is down, and node-down says how to have it forgotten.`,
    about: [formatAddress(address)],
  };
}

function isUp(views: readonly Row[]): boolean {
  return views.some((row) => !hasFlag(row, 's_down', 'o_down', 'disconnected'));
}

function finding(
  kind: 'sentinel' | 'node',
  address: NodeAddress,
  failure: ConnectionFailure,
  severity: Finding['severity'],
): Finding {
  const own =
    kind === 'node'
      ? 'replica-announce-ip and replica-announce-port'
      : 'sentinel announce-ip and announce-port';
  return {
    severity,
    what: `The sentinels reach ${kind} ${formatAddress(address)}, and from here it cannot be reached: ${failureReason(failure)}.`,
    why: 'Clients that are where this was run are told that address, too, and fail at it.',
    todo: `Make it reachable, announce one that is (${own}), or give clients mapAddress and this command --map-address. If it has gone only now, the sentinels will see it soon.`,
    about: [formatAddress(address)],
  };
}
