import { resetSentinels } from '../sentinel-reset.ts';
import { formatAddress } from '@switchmaster/core';
import type { Rule } from '../rule.ts';
import { hasFlag, isUnresponsive, viewsOfSentinel, monitoringSentinels } from '../snapshot.ts';
import { count, failureReason } from '../format.ts';

export const leftoverSentinel: Rule = {
  name: 'leftover-sentinel',
  summary: 'Dead sentinels that still count, and given ones that no other sentinel knows.',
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
          ? `Sentinel ${address} is gone, and the others still count it: ${failureReason(one.failure)}.`
          : `Sentinel ${address} was given, does not answer, and no other sentinel knows it: ${failureReason(one.failure)}.`,
        why: counted
          ? `A failover needs ${Math.floor(known / 2) + 1} votes of ${count(known, 'known sentinel')}, of which this one can give none.`
          : 'Each client that has it in its list tries it in vain.',
        todo: counted
          ? resetSentinels('Start it again.', snapshot, 'Was it removed for good?')
          : "Start it, or take it out of the clients' lists.",
        about: [address],
      };
    });
  },
};
