import { formatAddress } from '@switchmaster/core';
import { fromNode } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  masterOf,
  type NodeSnapshot,
  replicasOf,
  type SentinelSnapshot,
} from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

type ServerInfo = Pick<NodeSnapshot, 'info'>;

export const mixedVersions: Rule = {
  name: 'mixed-versions',
  summary: 'Different server versions, especially replicas that are older than their master.',
  evidence: [fromNode('INFO')],
  blocksSwitchover: false,
  check(snapshot) {
    const master = masterOf(snapshot);
    const older = master ? replicasOf(snapshot).filter((one) => !canRead(one, master)) : [];
    return [
      ...(master && older.length > 0 ? [cannotRead(older, master)] : []),
      ...[snapshot.nodes, snapshot.sentinels].flatMap((servers) => differentVersions(servers)),
    ];
  },
};

function differentVersions(servers: readonly (NodeSnapshot | SentinelSnapshot)[]): Finding[] {
  const groups = Map.groupBy(
    servers.filter((one) => versionOf(one) !== ''),
    versionOf,
  );
  if (groups.size < 2) return [];
  return [
    {
      severity: 'note',
      what: `The ${servers[0]?.kind}s run ${groups.size} versions: ${list([...groups].map(([version, group]) => `${version} at ${list(addressesOf(group))}`))}.`,
      why: 'Behavior may change with each failover, so versions should differ only during an upgrade.',
      todo: 'Finish the upgrade: first the replicas and sentinels, then a switchover, then the old master.',
      about: addressesOf([...groups.values()].flat()),
    },
  ];
}

function cannotRead(older: readonly NodeSnapshot[], master: NodeSnapshot): Finding {
  return {
    severity: 'warning',
    what: `${list(older.map((one) => `${formatAddress(one.address)} (${versionOf(one)})`))} may not be able to read what the master (${versionOf(master)}) writes.`,
    why: 'A server cannot always read data from a newer version, or from the other project (Redis or Valkey). A full resync can fail, and commands that the replica does not know are dropped.',
    todo: 'Upgrade before the next failover.',
    about: addressesOf(older),
  };
}

/** For example `7.0.15` or `Valkey 8.1.1`. */
export function versionOf({ info }: ServerInfo): string {
  const valkey = info.get('valkey_version');
  return valkey === undefined ? (info.get('redis_version') ?? '') : `Valkey ${valkey}`;
}

/**
 * Whether a node can replicate `master`. Patch versions are compatible, and unknown versions are assumed to be. Valkey
 * reads the data of Redis up to 7.2. Redis 7.2 and later read the data of Valkey before 9.
 */
export function canRead(one: ServerInfo, master: ServerInfo): boolean {
  const release = releaseOf(one);
  const masterRelease = releaseOf(master);
  if (release === undefined || masterRelease === undefined) return true;
  if (isValkey(one) === isValkey(master)) return release >= masterRelease;
  return isValkey(one) ? masterRelease <= 7.02 : release >= 7.02 && masterRelease < 9;
}

function isValkey({ info }: ServerInfo): boolean {
  return info.has('valkey_version');
}

/** A comparable number: 7.02 for version 7.2, and 6.1 for 6.10. */
function releaseOf({ info }: ServerInfo): number | undefined {
  const [major, minor = 0] = (info.get('valkey_version') ?? info.get('redis_version') ?? '')
    .split('.')
    .map(Number);
  return major ? major + minor / 100 : undefined;
}
