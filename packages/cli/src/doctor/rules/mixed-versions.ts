import { formatAddress } from '@switchmaster/core';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, masterOf, type NodeSnapshot, replicasOf, type SentinelSnapshot } from '../snapshot.ts';
import { groupBy, list } from '../format.ts';

export const mixedVersions: Rule = {
  name: 'mixed-versions',
  summary: 'Servers of different versions, above all replicas that may not read what their master writes.',
  check(snapshot) {
    const master = masterOf(snapshot);
    const older = master ? replicasOf(snapshot).filter((one) => !canRead(one, master)) : [];
    return [
      ...(master && older.length > 0 ? [cannotRead(older, master)] : []),
      ...[snapshot.nodes, snapshot.sentinels].flatMap((servers) => mixture(servers)),
    ];
  },
};

function mixture(servers: readonly (NodeSnapshot | SentinelSnapshot)[]): Finding[] {
  const groups = groupBy(
    servers.filter((one) => versionOf(one) !== ''),
    versionOf,
  );
  if (groups.size < 2) return [];
  return [
    {
      severity: 'note',
      what: `There are ${groups.size} versions of ${servers[0]?.kind}s: ${list([...groups].map(([version, group]) => `${version} at ${list(addressesOf(group))}`))}.`,
      why: 'That is meant for the time of an upgrade only: behaviour may change with each failover.',
      todo: 'Finish the upgrade: replicas and sentinels first, then a failover, then the old master.',
      about: addressesOf([...groups.values()].flat()),
    },
  ];
}

function cannotRead(older: readonly NodeSnapshot[], master: NodeSnapshot): Finding {
  return {
    severity: 'warning',
    what: `${list(older.map((one) => `${formatAddress(one.address)} (${versionOf(one)})`))} may not be able to read what the master (${versionOf(master)}) writes.`,
    why: 'A server reads the data of older versions, and not always that of newer ones or of the other project: a full synchronization can fail, and commands that it does not know are lost.',
    todo: 'Upgrade before the next failover.',
    about: addressesOf(older),
  };
}

/** `7.0.15`, or Valkey's own. */
export function versionOf({ info }: NodeSnapshot | SentinelSnapshot): string {
  const valkey = info.get('valkey_version');
  return valkey === undefined ? (info.get('redis_version') ?? '') : `Valkey ${valkey}`;
}

/**
 * By major and minor: patches read each other. Where a version is not known, nothing is wrong. Valkey reads the data of
 * Redis up to 7.2, and Redis from 7.2 on reads that of Valkey before 9.
 */
export function canRead(one: NodeSnapshot, master: NodeSnapshot): boolean {
  const own = releaseOf(one);
  const its = releaseOf(master);
  if (own === undefined || its === undefined) return true;
  if (isValkey(one) === isValkey(master)) return own >= its;
  return isValkey(one) ? its <= 7.02 : own >= 7.02 && its < 9;
}

function isValkey({ info }: NodeSnapshot): boolean {
  return info.has('valkey_version');
}

/** 7.2 as 7.02, and 6.10 as 6.1. */
function releaseOf({ info }: NodeSnapshot): number | undefined {
  const [major, minor = 0] = (info.get('valkey_version') ?? info.get('redis_version') ?? '')
    .split('.')
    .map(Number);
  return major ? major + minor / 100 : undefined;
}
