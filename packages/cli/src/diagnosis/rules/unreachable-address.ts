import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { masterState } from '../../snapshot/master-state.ts';
import { fromSentinel } from '../evidence.ts';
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
} from '../../snapshot/snapshot.ts';
import type { Row } from '../../servers/replies.ts';
import { failureReason } from '../../terminal/format.ts';

export const unreachableAddress: Rule = {
  name: 'unreachable-address',
  summary: 'Announced addresses that are unreachable from here (NAT, containers).',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: false,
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
    if (node === masterOf(snapshot) && masterState(snapshot) !== 'unknown') return [];
    if (!isUp(viewsOf(snapshot, node)))
      return isConnected(snapshot, node) ? [unreachableForAll(node, node.failure)] : [];
    return [finding('node', node.address, node.failure, node === masterOf(snapshot) ? 'problem' : 'warning')];
  });
}

/**
 * For a replica that is connected to the master, and therefore running, but whose announced address nobody can reach.
 */
function unreachableForAll({ address }: NodeSnapshot, failure: ConnectionFailure): Finding {
  return {
    severity: 'warning',
    what: `A connected replica announces ${formatAddress(address)}, which is unreachable from here and for the sentinels: ${failureReason(failure)}.`,
    why: 'It cannot be promoted, and clients cannot read from it.',
    todo: 'CLIENT LIST TYPE replica on the master shows its real address. Run CONFIG SET replica-announce-ip and replica-announce-port on the replica with a reachable address, then CONFIG REWRITE and CLIENT KILL TYPE master. To remove the old address afterwards, see the rule node-down.',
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
  const directives =
    kind === 'node'
      ? 'replica-announce-ip and replica-announce-port'
      : 'sentinel announce-ip and announce-port';
  return {
    severity,
    what: `The sentinels reach ${kind} ${formatAddress(address)}, but it is unreachable from here: ${failureReason(failure)}.`,
    why: 'Clients on this host get the same address from the sentinels, and cannot connect either.',
    todo: `Make the address reachable, announce another one (${directives}), or map it with the client option mapAddress and with --map-address. If the server has only just failed, the sentinels will notice soon.`,
    about: [formatAddress(address)],
  };
}
