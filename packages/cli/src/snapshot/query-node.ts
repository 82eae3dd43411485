import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import type { Member } from '../servers/member.ts';
import { parseReplicaRows } from '../servers/replica-rows.ts';
import { parseInfo, type Row, toRow, toStrings } from '../servers/replies.ts';
import { type ClientList, emptyClientList } from './client-list.ts';
import { certificateOf, QueryRunner } from './query-runner.ts';
import { missingPermissionsAtNode } from './missing-permissions.ts';
import type { NodeSnapshot } from './snapshot.ts';

const parameters = [
  'aclfile',
  'appendonly',
  'bind',
  'databases',
  'masteruser',
  'maxclients',
  'maxmemory',
  'maxmemory-policy',
  'min-replicas-max-lag',
  'min-replicas-to-write',
  'notify-keyspace-events',
  'protected-mode',
  'repl-backlog-size',
  'repl-diskless-sync',
  'repl-diskless-sync-delay',
  'repl-ping-replica-period',
  'repl-timeout',
  'replica-announce-ip',
  'replica-priority',
  'replica-read-only',
  'save',
  'stop-writes-on-bgsave-error',
  'timeout',
] as const;

/** Collects everything that the rules need from one node. */
export async function queryNode(
  member: Member,
  readClients: (member: Member) => Promise<ClientList>,
): Promise<NodeSnapshot> {
  const queries = new QueryRunner(member);
  const [ping, role, info, defaultUser, commandInfo, masterAuth, ...settings] = await queries.run([
    ['PING'],
    ['ROLE'],
    ['INFO'],
    ['ACL', 'GETUSER', 'default'],
    commandInfoQuery,
    ['CONFIG', 'GET', 'masterauth'],
    ...parameters.map((parameter) => ['CONFIG', 'GET', parameter] as const),
  ]);
  const fields = parseInfo(info ?? null);
  const config: Row = new Map(settings.flatMap((setting) => [...toRow(setting)]));
  const clients = queries.failure ? emptyClientList : await readClients(member);
  const missingPermissions = await missingPermissionsAtNode(queries, clients.sentinelUsers, config);
  return {
    kind: 'node',
    address: member.address,
    failure: queries.failure,
    deniedCommands: [...new Set([...queries.deniedCommands, ...clients.deniedCommands])],
    clientListFailure: clients.failure,
    certificate: certificateOf(member),
    info: fields,
    config,
    ...roleOf(role ?? null, fields),
    replicas: parseReplicaRows(fields),
    hasMasterAuth: hasPassword(masterAuth ?? null),
    allowsAnonymous: allowsAnonymous(defaultUser ?? null),
    missingPermissions,
    renamed: parseRenamed(commandInfo ?? null),
    sentinelUsers: clients.sentinelUsers,
    clientUsers: clients.users,
    users: new Map(),
    pingError: ping instanceof ReplyError ? ping.code : undefined,
    writesPaused: areWritesPaused(fields, clients),
  };
}

export function roleOf(role: Reply, info: Row): Pick<NodeSnapshot, 'role' | 'replicates'> {
  const [kind = info.get('role'), host = info.get('master_host'), port = info.get('master_port')] =
    toStrings(role);
  if (kind === 'master' || kind === 'active-replica') return { role: 'master', replicates: undefined };
  return {
    role: kind === 'slave' || kind === 'replica' ? 'replica' : undefined,
    // `REPLICAOF` accepts any host, such as `[127.0.0.1]`, and the doctor must be able to name it.
    replicates: host && Number(port) > 0 ? { host, port: Number(port) } : undefined,
  };
}

/**
 * Whether `CLIENT PAUSE` blocks writes. Only Valkey 8.1 and later report this in `INFO`. On other servers, a pause is
 * detected by a sentinel's blocked `PUBLISH` in `CLIENT LIST`, which appears within 2 s.
 */
function areWritesPaused(info: Row, { hasBlockedPublish }: ClientList): boolean {
  const actions = info.get('paused_actions');
  return actions === undefined ? hasBlockedPublish : actions !== 'none';
}

/** Whether `masterauth` is set. Returns only a boolean, to keep the password out of the snapshot. */
function hasPassword(reply: Reply): boolean | undefined {
  const value = toRow(reply).get('masterauth');
  return value === undefined ? undefined : value !== '';
}

/** Whether the default user needs no password. `undefined` if `ACL GETUSER` is denied, or before Redis 6. */
export function allowsAnonymous(reply: Reply): boolean | undefined {
  if (reply === null || reply instanceof ReplyError || !Array.isArray(reply)) return undefined;
  const flags = toStrings(reply[reply.indexOf('flags') + 1] ?? null);
  return flags.includes('nopass') && flags.includes('on');
}

/** The commands that sentinels send to a node in a failover. */
const failoverCommands = ['SLAVEOF', 'CONFIG', 'CLIENT', 'MULTI', 'EXEC', 'PUBLISH', 'SUBSCRIBE'] as const;

const commandInfoQuery: readonly [string, ...string[]] = ['COMMAND', 'INFO', ...failoverCommands];

function parseRenamed(reply: Reply): string[] {
  return Array.isArray(reply) && reply.length === failoverCommands.length
    ? failoverCommands.filter((_, i) => reply[i] === null)
    : [];
}
