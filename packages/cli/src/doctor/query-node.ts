import { type Reply, ReplyError } from '@switchmaster/core';
import type { Member } from '../deployment.ts';
import { parseFields, parseInfo, type Row, toAddress, toRow, toStrings } from '../replies.ts';
import { certificateOf, QueryRunner } from './query-runner.ts';
import { missingPermissionsAtNode, sentinelUsers } from './missing-permissions.ts';
import type { NodeSnapshot } from './snapshot.ts';
import { usersOf } from './users.ts';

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
  'replica-priority',
  'replica-read-only',
  'save',
  'stop-writes-on-bgsave-error',
  'timeout',
] as const;

/** Asks one node all that the rules want to know. */
export async function queryNode(member: Member): Promise<NodeSnapshot> {
  const queries = new QueryRunner(member);
  const [role, info, defaultUser, clients, names, masterAuth, ...settings] = await queries.run([
    ['ROLE'],
    ['INFO'],
    ['ACL', 'GETUSER', 'default'],
    ['CLIENT', 'LIST'],
    commandInfoQuery,
    ['CONFIG', 'GET', 'masterauth'],
    ...parameters.map((parameter) => ['CONFIG', 'GET', parameter] as const),
  ]);
  const fields = parseInfo(info ?? null);
  const config: Row = new Map(settings.flatMap((setting) => [...toRow(setting)]));
  const missingPermissions = await missingPermissionsAtNode(queries, clients ?? null, config);
  return {
    kind: 'node',
    address: member.address,
    failure: queries.failure,
    deniedCommands: [...new Set(queries.deniedCommands)],
    certificate: certificateOf(member),
    info: fields,
    config,
    ...roleOf(role ?? null, fields),
    replicas: [...fields].filter(([key]) => /^slave\d+$/.test(key)).map(([, value]) => parseFields(value)),
    hasMasterAuth: hasPassword(masterAuth ?? null),
    allowsAnonymous: allowsAnonymous(defaultUser ?? null),
    missingPermissions,
    renamed: parseRenamed(names ?? null),
    sentinelUsers: sentinelUsers(clients ?? null),
    clientUsers: usersOf(clients ?? null),
    users: new Map(),
  };
}

function roleOf(role: Reply, info: Row): Pick<NodeSnapshot, 'role' | 'replicates'> {
  const [kind = info.get('role'), host = info.get('master_host'), port = info.get('master_port')] =
    toStrings(role);
  if (kind === 'master') return { role: 'master', replicates: undefined };
  return { role: kind === 'slave' ? 'replica' : undefined, replicates: toAddress(host, port) };
}

/** The survey records only that a password is set. */
function hasPassword(reply: Reply): boolean | undefined {
  const value = toRow(reply).get('masterauth');
  return value === undefined ? undefined : value !== '';
}

/** The flags of the default user; before Redis 6 there are none to ask for. */
function allowsAnonymous(reply: Reply): boolean | undefined {
  if (reply === null || reply instanceof ReplyError || !Array.isArray(reply)) return undefined;
  const flags = toStrings(reply[reply.indexOf('flags') + 1] ?? null);
  return flags.includes('nopass') && flags.includes('on');
}

/** What sentinels run on a node in a failover. */
const needed = ['SLAVEOF', 'CONFIG', 'CLIENT', 'MULTI', 'EXEC', 'PUBLISH', 'SUBSCRIBE'] as const;

export const commandInfoQuery: readonly [string, ...string[]] = ['COMMAND', 'INFO', ...needed];

/** The needed commands that `rename-command` has hidden. */
export function parseRenamed(reply: Reply): string[] {
  return Array.isArray(reply) && reply.length === needed.length
    ? needed.filter((_, i) => reply[i] === null)
    : [];
}
