import { resetSentinels } from '../sentinel-reset.ts';
import { formatAddress } from '@switchmaster/core';
import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { hasFlag, isUnresponsive, viewsOfSentinel, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { count, failureReason } from '../../terminal/format.ts';

export const leftoverSentinel: Rule = {
  name: 'leftover-sentinel',
  summary: 'Sentinels that are down but still counted, or that no other sentinel knows.',
  evidence: [fromSentinel('SENTINEL SENTINELS')],
  blocksSwitchover: false,
  check(snapshot) {
    const gone = snapshot.sentinels.filter((one) => {
      const views = viewsOfSentinel(snapshot, one);
      return isUnresponsive(one) && views.every((row) => hasFlag(row, 's_down', 'disconnected'));
    });
    const known = Math.max(0, ...monitoringSentinels(snapshot).map(({ peers }) => peers.length + 1));
    return gone.map((one) => {
      const counted = viewsOfSentinel(snapshot, one).length > 0;
      const address = formatAddress(one.address);
      return {
        severity: 'warning',
        what: counted
          ? `Sentinel ${address} is down, but the others still count it: ${failureReason(one.failure)}.`
          : `Sentinel ${address} is in your list, but it does not respond and no other sentinel knows it: ${failureReason(one.failure)}.`,
        why: counted
          ? `A failover needs ${Math.floor(known / 2) + 1} votes from ${count(known, 'known sentinel')}, and this one cannot vote.`
          : 'Every client that lists it wastes a connection attempt on it.',
        todo: counted
          ? resetSentinels('Restart it, or make the others forget it.', snapshot, 'Was it decommissioned?')
          : "Start it, or remove it from the clients' configuration.",
        about: [address],
      };
    });
  },
};
