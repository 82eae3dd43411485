import type { NodeSnapshot, SentinelSnapshot, Snapshot } from '../src/snapshot/snapshot.ts';
import {
  aNode,
  aSentinel,
  healthySnapshot,
  infoRow,
  masterRow,
  replicaRow,
  row,
} from './healthy-snapshot.ts';

/* Sentinel 1 has promoted 10.0.0.2 in place of 10.0.0.1, and 10.0.0.2 has died before 10.0.0.3 followed it. */

type Fields = Readonly<Record<string, string | number>>;

const at = (host: string) => ({ host, port: 6379 });
const refused = { reason: 'unreachable', detail: 'closed', message: 'ECONNREFUSED' } as const;

export const deadNode = (host: string): NodeSnapshot =>
  aNode(host, {
    failure: refused,
    role: undefined,
    replicates: undefined,
    info: infoRow({}),
    config: row({}),
  });

/** Sentinel 1, which still monitors the old master. */
export function aLeader(fields: Fields = {}, promotedFlags = 's_down,slave,promoted'): SentinelSnapshot {
  return aSentinel(1, {
    masterAddress: at('10.0.0.2'),
    master: masterRow({ flags: 'master,failover_in_progress', 'failover-state': 'reconf_slaves', ...fields }),
    replicas: [replicaRow('10.0.0.2', { flags: promotedFlags }), replicaRow('10.0.0.3')],
  });
}

/** A sentinel that monitors `host`, and marks 10.0.0.2 as down. */
export function reporting(
  number: number,
  host: string,
  fields: Fields = {},
  replicaFields: Fields = {},
): SentinelSnapshot {
  const down = (ip: string, role: string): Fields => (ip === '10.0.0.2' ? { flags: `s_down,${role}` } : {});
  const replicas = ['10.0.0.1', '10.0.0.2', '10.0.0.3'].filter((ip) => ip !== host);
  return aSentinel(number, {
    masterAddress: at(host),
    master: masterRow({ ip: host, ...down(host, 'master'), ...fields }),
    replicas: replicas.map((ip) => replicaRow(ip, { ...down(ip, 'slave'), ...replicaFields })),
  });
}

export function deadSentinel(
  number: number,
  failure: SentinelSnapshot['failure'] = refused,
): SentinelSnapshot {
  const nothing = { masterAddress: undefined, master: row({}), replicas: [], peers: [], id: undefined };
  return aSentinel(number, { ...nothing, failure });
}

/** Sentinels that cannot be queried are marked as down by the others. */
export function afterPromotion(
  sentinels: readonly SentinelSnapshot[],
  oldRole: 'master' | 'replica' = 'replica',
  promoted: NodeSnapshot = deadNode('10.0.0.2'),
): Snapshot {
  const down = new Set(sentinels.filter(({ failure }) => failure).map(({ address }) => address.host));
  const withPeers = (one: SentinelSnapshot): SentinelSnapshot => ({
    ...one,
    peers: one.peers.map((peer) =>
      down.has(peer.get('ip') ?? '') ? new Map(peer).set('flags', 's_down,sentinel') : peer,
    ),
  });
  const replicates = oldRole === 'replica' ? at('10.0.0.2') : undefined;
  const old = aNode('10.0.0.1', { role: oldRole, replicates, replicas: [] });
  const other = aNode('10.0.0.3', { replicates: at('10.0.0.2') });
  return healthySnapshot({ sentinels: sentinels.map(withPeers), nodes: [old, promoted, other] });
}

export const withoutQuorum: Snapshot = afterPromotion([aLeader(), reporting(2, '10.0.0.2'), deadSentinel(3)]);

export const superseded: Snapshot = afterPromotion(
  [aLeader(), reporting(2, '10.0.0.1'), reporting(3, '10.0.0.1')],
  'master',
);
