import { addressKey, sameAddress } from '../../address.ts';
import { isPlaceholder } from '../identity/placeholders.ts';
import { unknownLeader } from '../master/unannounced-promotion.ts';
import { isMajorityOfVoters, reportedMasters, type ReportedMaster } from '../state/consensus.ts';
import {
  areHoldsEnabled,
  activeFailover,
  isGone,
  isKnownOnlyToLeader,
  isMaster,
  isReachable,
  isReportedByMajority,
  promotionSeenAt,
} from '../state/selectors.ts';
import type { Topology } from '../state/topology.ts';
import { isHandedOver, isOwnReplica } from './handover.ts';

/* The causes for a hold that arise when another node is the master too, or may be. */

/** Without a sentinel and without a second master, a provisional master is the only node that traffic can use. */
export function mayBeUndone({ sentinels, formerMasters, roles }: Topology): boolean {
  return (
    [...sentinels.values()].some(isReachable) ||
    formerMasters.some(({ address }) => roles.get(addressKey(address))?.kind === 'master')
  );
}

/** Whether a promotion has happened that the sentinels have neither announced nor abandoned. */
export function awaitsAnnouncement(topology: Topology, successor: ReportedMaster | undefined): boolean {
  if (isReplaced(topology, successor)) return false;
  if (successor && isKnownOnlyToLeader(topology, successor) && !isGone(topology, successor.address))
    return true;
  const failover = activeFailover(topology);
  if (!failover || promotionSeenAt(topology, failover) === undefined) return false;
  if (isGone(topology, failover.candidate)) return false;
  // A leader that is lost can return, and announce the promotion; see `announcementDueAt()`.
  if (failover.leader !== unknownLeader) return true;
  // Only a node's role suggests a failover, so traffic waits only while there may be two masters.
  const [isMasterUp, isCandidateUp] = [topology.master, failover.candidate].map(
    (node) => node !== undefined && topology.roles.get(addressKey(node))?.kind === 'master',
  );
  // Without any sentinel, an unreachable candidate may only be on the other side of a partition.
  const mayTakeOver = isCandidateUp === true || reportedMasters(topology.sentinels).length === 0;
  return isMasterUp === true && mayTakeOver;
}

/** Whether a majority has replaced our master, so that writes to it would be lost. */
export function isReplaced(topology: Topology, successor: ReportedMaster | undefined): boolean {
  if (topology.settings.standalone || (successor && isOwnReplica(topology, successor))) return false;
  // This ends only when most reporting sentinels name the master again, and not when they are lost or disagree.
  const { master } = topology;
  const wasReplaced = topology.holdCauses.some(({ kind }) => kind === 'replaced');
  if (wasReplaced && master && !isReportedByMajority(topology, master)) return true;
  const isOutvoted = reportedMasters(topology.sentinels).some(
    ({ address, configEpoch }) =>
      configEpoch > topology.configEpoch &&
      !isMaster(topology, address) &&
      isReportedByMajority(topology, address),
  );
  if (isOutvoted && areHoldsEnabled(topology)) return true;
  if (successor === undefined || !(isOutvoted || hasMajorityWithoutEpoch(topology, successor))) return false;
  // Hold only if the new master has failed its role check. Normally the check passes, and clients move within one round
  // trip.
  const role = topology.roles.get(addressKey(successor.address));
  if (role?.kind === 'unreachable' && isPlaceholder(topology, successor)) return false;
  return (role !== undefined && role.kind !== 'master') || topology.hold !== undefined;
}

/**
 * Whether a majority reports this master, regardless of config epochs. Epochs are unusable if `SENTINEL MASTER` is
 * denied, or after the sentinels were recreated.
 */
function hasMajorityWithoutEpoch(topology: Topology, named: ReportedMaster): boolean {
  // Sentinels that have lost their state can name a former master indefinitely.
  const isAbandoned = topology.abandoned && sameAddress(topology.abandoned, named.address);
  if (isAbandoned && !isHandedOver(topology, named)) return false;
  return isMajorityOfVoters(topology.sentinels, named.supporters.length);
}
