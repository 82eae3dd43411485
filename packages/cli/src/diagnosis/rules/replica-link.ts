import { formatAddress } from '@switchmaster/core';
import { isSynchronized } from '../../servers/replica-rows.ts';
import { masterState } from '../../snapshot/master-state.ts';
import { isMasterOutdated, replicasAheadOfMaster } from '../../snapshot/replication-history.ts';
import { replicatesOtherNode } from '../../snapshot/upstream.ts';
import { outdatedMasterAdvice } from '../recovery/outdated-master.ts';
import { everyLink, fromMaster, onlineReplica, workingMaster } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isConnected,
  isDown,
  isQueryable,
  isRowOf,
  isSameProcess,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type Snapshot,
  viewsOf,
} from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';
import { canRead, versionOf } from './mixed-versions.ts';

export const replicaLink: Rule = {
  name: 'replica-link',
  summary: 'Replicas whose link to the master is down, or that have newer data than a restarted master.',
  evidence: [fromMaster('INFO'), workingMaster, everyLink, onlineReplica],
  blocksSwitchover: true,
  check(snapshot) {
    // In an outage every replica has lost its link, and can still be promoted.
    if (masterState(snapshot) !== 'healthy') return [];
    const ahead = replicasAheadOfMaster(snapshot);
    if (ahead.length > 0) return [newerThanMaster(snapshot, ahead)];
    // Another rule reports replicas that are down.
    const replicas = replicasOf(snapshot).filter((node) => !isDown(snapshot, node));
    const unlinked = replicas.filter((node) => isLinkDown(snapshot, node));
    const master = masterOf(snapshot);
    if (!master) return [];
    const syncing = unlinked.filter((node) => isInFullSync(snapshot, node, master));
    const disconnected = unlinked.filter((node) => !syncing.includes(node));
    const severity = unlinked.length === replicas.length ? 'problem' : 'warning';
    const findings = [
      {
        ...describeDisconnected(disconnected, disconnected.length === replicas.length),
        todo: howToReconnect(snapshot, disconnected, master),
      },
      describeFullSync(syncing, master),
    ];
    return findings.filter(({ about }) => about.length > 0).map((finding) => ({ severity, ...finding }));
  },
};

const commonCauses =
  'Common causes: masterauth or masteruser is wrong, the master is unreachable from the replica, or the full resync keeps failing (client-output-buffer-limit replica).';

function describeDisconnected(
  replicas: readonly NodeSnapshot[],
  isAll: boolean,
): Omit<Finding, 'severity' | 'todo'> {
  return {
    what: `${isAll ? 'No replica is' : `${list(addressesOf(replicas))} ${plural(replicas, 'is', 'are')} not`} connected to the master.`,
    why: isAll
      ? 'New writes exist only on the master, so any failover loses data.'
      : 'A disconnected replica misses all new writes. Sentinel does not promote it once its link has been down too long.',
    about: addressesOf(replicas),
  };
}

function howToReconnect(snapshot: Snapshot, replicas: readonly NodeSnapshot[], master: NodeSnapshot): string {
  const misdirected = replicas.filter((node) => replicatesOtherNode(snapshot, node));
  const others = replicas.filter((node) => !misdirected.includes(node));
  const steps = [
    misdirected.length > 0 &&
      `See the rule wrong-master: ${list(addressesOf(misdirected))} ${plural(misdirected, 'replicates', 'replicate')} another node.`,
    others.length > 0 && `Check the replica's log. ${commonCauses}${versionHint(others, master)}`,
  ];
  return steps.filter(Boolean).join(' ');
}

function describeFullSync(
  replicas: readonly NodeSnapshot[],
  master: NodeSnapshot,
): Omit<Finding, 'severity'> {
  return {
    what: `A full synchronization of ${list(addressesOf(replicas))} is running.`,
    why: 'Until it has finished, a failover to such a replica loses data.',
    todo: `Wait for it before you stop a node. If it keeps starting again, check the replica's log and client-output-buffer-limit replica.${versionHint(replicas, master)}`,
    about: addressesOf(replicas),
  };
}

/** Empty, or sentences with a leading space. An older minor version can often read the snapshot, so this is no proof. */
function versionHint(replicas: readonly NodeSnapshot[], master: NodeSnapshot): string {
  const older = replicas.filter((node) => !canRead(node, master));
  if (older.length === 0) return '';
  const names = older.map((node) => `${formatAddress(node.address)} (${versionOf(node)})`);
  return ` ${list(names)} may be unable to read the snapshot of the master (${versionOf(master)}). If the log says so, do not wait: check that the replica's configuration names this master, and upgrade it.`;
}

/** While the master delays its snapshot, only the master reports the synchronization. */
function isInFullSync({ nodes, unmonitored }: Snapshot, node: NodeSnapshot, master: NodeSnapshot): boolean {
  if (node.info.get('master_sync_in_progress') === '1') return true;
  const rows = master.replicas.filter((row) => !isSynchronized(row, master.info));
  // The master can list it under another address than the sentinels do.
  const aliases = [...nodes, ...unmonitored].filter((one) => isSameProcess(one, node));
  return aliases.some(({ address }) => rows.some((row) => isRowOf(row, address)));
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
