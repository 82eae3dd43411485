import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { stateOfMaster } from '../outage.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  hasFlag,
  isConnected,
  isSilent,
  masterOf,
  type NodeFacts,
  type Survey,
  type Trouble,
  viewsOf,
  viewsOfSentinel,
} from '../survey.ts';
import type { Row } from '../../replies.ts';
import { reasonOf } from '../words.ts';

export const unreachableAddress: Rule = {
  name: 'unreachable-address',
  summary: 'Announced addresses that nobody reaches, or only the sentinels (NAT, containers).',
  check(survey) {
    const sentinels = survey.sentinels.flatMap((sentinel) => {
      const { announced, announcedTrouble, trouble, address } = sentinel;
      if (announced && announcedTrouble) return [finding('sentinel', announced, announcedTrouble, 'warning')];
      return trouble && isSilent(sentinel) && isUp(viewsOfSentinel(survey, sentinel))
        ? [finding('sentinel', address, trouble, 'warning')]
        : [];
    });
    return [...nodes(survey), ...sentinels];
  },
};

function nodes(survey: Survey): Finding[] {
  return survey.nodes.filter(isSilent).flatMap((node) => {
    if (!node.trouble) return [];
    if (node === masterOf(survey) && stateOfMaster(survey) !== 'unseen') return [];
    if (!isUp(viewsOf(survey, node)))
      return isConnected(survey, node) ? [reachedByNobody(node, node.trouble)] : [];
    return [finding('node', node.address, node.trouble, node === masterOf(survey) ? 'problem' : 'warning')];
  });
}

/** The replica runs, since it is connected to the master. */
function reachedByNobody({ address }: NodeFacts, trouble: Trouble): Finding {
  return {
    severity: 'warning',
    what: `A replica of the master announces itself as ${formatAddress(address)}, and neither the sentinels nor we reach it there: ${reasonOf(trouble)}.`,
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
  trouble: Trouble,
  severity: Finding['severity'],
): Finding {
  const own =
    kind === 'node'
      ? 'replica-announce-ip and replica-announce-port'
      : 'sentinel announce-ip and announce-port';
  return {
    severity,
    what: `The sentinels reach ${kind} ${formatAddress(address)}, and from here it cannot be reached: ${reasonOf(trouble)}.`,
    why: 'Clients that are where this was run are told that address, too, and fail at it.',
    todo: `Make it reachable, announce one that is (${own}), or give clients mapAddress and this command --map-address. If it has gone only now, the sentinels will see it soon.`,
    about: [formatAddress(address)],
  };
}
