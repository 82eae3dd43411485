import { formatAddress } from '@switchmaster/core';
import { isSynchronized } from '../../replica-rows.ts';
import { masterState } from '../master-state.ts';
import { isMasterOutdated, replicasAheadOfMaster } from '../replication-history.ts';
import { outdatedMasterAdvice } from '../recovery/outdated-master.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isConnected,
  isDown,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
  viewsOf,
} from '../snapshot.ts';
import { list, plural } from '../format.ts';
import { canRead, versionOf } from './mixed-versions.ts';

export const replicaLink: Rule = {
  name: 'replica-link',
  summary: 'Replicas whose link to the master is down, or that have newer data than a restarted master.',
  check(snapshot) {
    // In an outage every replica has lost its link, and can still be promoted.
    if (masterState(snapshot) !== 'healthy') return [];
    const ahead = replicasAheadOfMaster(snapshot);
    if (ahead.length > 0) return [newerThanMaster(snapshot, ahead)];
    // Another rule reports replicas that are down.
    const replicas = replicasOf(snapshot).filter((node) => !isDown(snapshot, node));
    const disconnected = replicas.filter((node) => isLinkDown(snapshot, node));
    if (disconnected.length === 0) return [];
    const all = disconnected.length === replicas.length;
    return [
      {
        severity: all ? 'problem' : 'warning',
        what: `${all ? 'No replica is' : `${list(addressesOf(disconnected))} ${plural(disconnected, 'is', 'are')} not`} connected to the master.`,
        why: all
          ? 'New writes exist only on the master, so any failover loses data.'
          : 'A disconnected replica misses all new writes. Sentinel does not promote it once its link has been down too long.',
        todo: linkAdvice(disconnected, masterOf(snapshot)),
        about: addressesOf(disconnected),
      },
    ];
  },
};

const commonCauses =
  'Common causes: masterauth or masteruser is wrong, the master is unreachable from the replica, or the full resync keeps failing (client-output-buffer-limit replica).';

function linkAdvice(disconnected: readonly NodeSnapshot[], master: NodeSnapshot | undefined): string {
  const older = disconnected.filter((node) => master && !canRead(node, master));
  if (!master || older.length === 0 || !servesFullSync(master))
    return `Check the replica's log. ${commonCauses}`;
  const names = older.map((node) => `${formatAddress(node.address)} (${versionOf(node)})`);
  const upgrade = `Upgrade ${list(names)} now: a replica that cannot read the snapshot of the master (${versionOf(master)}) never synchronizes. Before you restart it, check that its configuration names this master.`;
  const others = disconnected.filter((node) => !older.includes(node));
  return others.length === 0
    ? `${upgrade} The replica's log shows whether there is another cause.`
    : `${upgrade} Check the log of ${list(addressesOf(others))}. ${commonCauses}`;
}

/**
 * A replica with a wrong password never gets as far as a full synchronization. One that cannot read the snapshot is not
 * listed between its attempts, but the master counts each of them.
 */
function servesFullSync({ replicas, info }: NodeSnapshot): boolean {
  return (
    replicas.some((row) => !isSynchronized(row, info)) || Number(info.get('sync_full')) > replicas.length
  );
}

function newerThanMaster(snapshot: Snapshot, ahead: readonly NodeSnapshot[]): Finding {
  return {
    severity: isMasterOutdated(snapshot) ? 'problem' : 'warning',
    what: `The master has restarted, and ${list(addressesOf(ahead))} may have writes that it lost.`,
    why: "A replica replaces its data with the master's when it synchronizes, usually within seconds.",
    todo: outdatedMasterAdvice(snapshot),
    about: addressesOf(ahead),
  };
}

function isLinkDown(snapshot: Snapshot, node: NodeSnapshot): boolean {
  if (!isQueryable(node) || node.deniedCommands.includes('INFO'))
    return (
      !isConnected(snapshot, node) &&
      viewsOf(snapshot, node).some((row) => row.get('master-link-status') === 'err')
    );
  return node.role === 'replica' && node.info.get('master_link_status') === 'down';
}
