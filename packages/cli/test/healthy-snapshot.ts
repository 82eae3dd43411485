import type { AclUser, NodeSnapshot, SentinelSnapshot, Snapshot } from '../src/snapshot/snapshot.ts';
import { parseInfo, type Row } from '../src/servers/replies.ts';

const hosts = { master: '10.0.0.1', replicas: ['10.0.0.2', '10.0.0.3'] };

export function row(fields: Readonly<Record<string, string | number>>): Row {
  return new Map(Object.entries(fields).map(([field, value]) => [field, String(value)]));
}

/** A reply to `INFO`, as the parser returns it. */
export function infoRow(fields: Readonly<Record<string, string | number>>): Row {
  return parseInfo(
    Object.entries(fields)
      .map(([field, value]) => `${field}:${value}\r\n`)
      .join(''),
  );
}

/** The users `default` and `app`, with changes to `app`. `null` leaves it out. */
export function users(app: Partial<AclUser> | null): NodeSnapshot['users'] {
  const user = { isEnabled: true, passwords: new Set(['2bb80d']), permissions: new Set(['+@all', '~*']) };
  return new Map([['default', user], ...(app ? [['app', { ...user, ...app }] as const] : [])]);
}

/** A healthy node. */
export function aNode(host: string, more: Partial<NodeSnapshot> = {}): NodeSnapshot {
  const isMaster = host === hosts.master;
  return {
    kind: 'node',
    address: { host, port: 6379 },
    failure: undefined,
    deniedCommands: [],
    certificate: undefined,
    role: isMaster ? 'master' : 'replica',
    replicates: isMaster ? undefined : { host: hosts.master, port: 6379 },
    replicas: isMaster
      ? hosts.replicas.map((ip) => row({ ip, port: 6379, state: 'online', offset: 5000, lag: 0 }))
      : [],
    info: infoRow({
      redis_version: '7.0.15',
      master_repl_offset: 5000,
      ...(isMaster ? {} : { master_link_status: 'up', slave_priority: 100 }),
    }),
    config: row({
      appendonly: 'yes',
      save: '',
      masteruser: '',
      maxmemory: 0,
      'notify-keyspace-events': '',
      'min-replicas-to-write': 1,
      'protected-mode': 'no',
      'replica-priority': 100,
    }),
    hasMasterAuth: true,
    allowsAnonymous: false,
    missingPermissions: [],
    renamed: [],
    sentinelUsers: ['default'],
    clientUsers: ['default', 'app'],
    users: users({}),
    pingError: undefined,
    writesPaused: false,
    ...more,
  };
}

/** Healthy sentinel `number` of `total`. */
export function aSentinel(number: number, more: Partial<SentinelSnapshot> = {}, total = 3): SentinelSnapshot {
  const others = Array.from({ length: total }, (_, i) => i + 1).filter((i) => i !== number);
  return {
    kind: 'sentinel',
    address: { host: `10.0.1.${number}`, port: 26_379 },
    failure: undefined,
    deniedCommands: [],
    certificate: undefined,
    info: infoRow({ redis_version: '7.0.15', sentinel_tilt: 0 }),
    id: `id-${number}`,
    announced: { host: `10.0.1.${number}`, port: 26_379 },
    announcedFailure: undefined,
    missingPermissions: [],
    masterAddress: { host: hosts.master, port: 6379 },
    master: masterRow(),
    replicas: hosts.replicas.map((ip) => replicaRow(ip)),
    peers: others.map((i) => row({ ip: `10.0.1.${i}`, port: 26_379, runid: `id-${i}`, flags: 'sentinel' })),
    quorumError: undefined,
    ...more,
  };
}

export function masterRow(more: Readonly<Record<string, string | number>> = {}): Row {
  return row({
    ...{ ip: hosts.master, port: 6379, flags: 'master', 'config-epoch': 3, quorum: 2 },
    ...{ 'down-after-milliseconds': 5000, 'failover-timeout': 30_000, 'parallel-syncs': 50 },
    ...more,
  });
}

export function replicaRow(ip: string, more: Readonly<Record<string, string | number>> = {}): Row {
  return row({ ip, port: 6379, flags: 'slave', 'master-link-status': 'ok', 'slave-priority': 100, ...more });
}

/** A reply to `SENTINEL REPLICAS` that lists 10.0.0.2 under its host name too. */
export function withSecondAddress(more: Readonly<Record<string, string | number>> = {}): Row[] {
  const entries = ['10.0.0.2', 'redis-2'].map((ip) =>
    replicaRow(ip, { name: `${ip}:6379`, runid: 'same', ...more }),
  );
  return [...entries, replicaRow('10.0.0.3')];
}

/** A healthy deployment with one master, two replicas and three sentinels. */
export function healthySnapshot(more: Partial<Snapshot> = {}): Snapshot {
  return {
    name: 'mymaster',
    at: Date.UTC(2030, 0, 1),
    nodes: [hosts.master, ...hosts.replicas].map((host) => aNode(host)),
    sentinels: [1, 2, 3].map((number) => aSentinel(number)),
    unmonitored: [],
    ...more,
  };
}

/** The healthy nodes, with changes by host. */
export function nodes(changes: Readonly<Record<string, Partial<NodeSnapshot>>>): Partial<Snapshot> {
  return { nodes: healthySnapshot().nodes.map((node) => ({ ...node, ...changes[node.address.host] })) };
}

/** The healthy sentinels, with changes by number. */
export function sentinels(changes: Readonly<Record<number, Partial<SentinelSnapshot>>>): Partial<Snapshot> {
  return { sentinels: [1, 2, 3].map((number) => aSentinel(number, changes[number])) };
}

/** All sentinels with the same settings. */
export function settings(fields: Readonly<Record<string, string | number>>): Partial<Snapshot> {
  const master = masterRow(fields);
  return sentinels({ 1: { master }, 2: { master }, 3: { master } });
}

/** The `INFO` of a healthy node, with some fields overridden. */
export const info = (host: string, fields: Readonly<Record<string, string | number>>): Row =>
  infoRow({ ...Object.fromEntries(aNode(host).info), ...fields });

export const config = (fields: Readonly<Record<string, string | number>>): Row =>
  row({ ...Object.fromEntries(aNode('10.0.0.2').config), ...fields });
