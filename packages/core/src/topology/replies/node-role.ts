import type { NodeAddress } from '../../address.ts';
import { parseInfo, toAddress, toNumber } from '../../wire/resp/fields.ts';
import { asArray, asMap, type Reply } from '../../wire/resp/reply.ts';
import { missingAddress, type Replication } from './replication.ts';
import { maxRows } from './sentinel-messages.ts';

/** The server process at the other end of a connection. */
export interface Instance {
  /** The remote IP address and port. */
  readonly peer: string | undefined;
  /** `undefined` if the user may not run `INFO`. */
  readonly runId: string | undefined;
  /** The latest possible start time of the process. */
  readonly startedBy: number;
}

/** A replica in its master's list, with the last offset that it has acknowledged. Its port is 0 if it has no address. */
export interface OnlineReplica extends NodeAddress {
  readonly offset?: number;
}

/**
 * The role that a node reports. A replica that has caught up has the same `offset` as its master. For `runId`, see
 * `withRunIdOnly()`.
 */
export type NodeRole =
  | ({
      readonly kind: 'master';
      readonly offset: number;
      /** The number of connected replicas. */
      readonly replicas?: number;
      readonly online?: readonly OnlineReplica[];
      readonly detail?: RoleDetail;
      readonly instance?: Instance;
      readonly runId?: string | undefined;
    } & Replication)
  | ({
      readonly kind: 'replica';
      readonly of: NodeAddress | undefined;
      readonly linkUp: boolean;
      readonly offset: number;
      readonly detail?: RoleDetail;
      readonly instance?: Instance;
      readonly runId?: string | undefined;
    } & Replication);

/**
 * How much is known about a node that denies `ROLE` and `INFO`.
 *
 * - `role`: only whether it is a master or a replica, from `HELLO`.
 * - `nothing`: it counts as a master if the sentinels report it, or if there are no sentinels.
 */
export type RoleDetail = 'role' | 'nothing';

/** Dragonfly says `replica`. */
const replicaRoles: ReadonlySet<unknown> = new Set(['slave', 'replica']);
/** Dragonfly says `online` or `stable_sync`. */
const linkUpStates: ReadonlySet<unknown> = new Set(['connected', 'online', 'stable_sync']);

/** Parses the reply to `ROLE` or `INFO replication`. Returns `undefined` for a sentinel or an unknown role. */
export function parseRole(reply: Reply): NodeRole | undefined {
  if (typeof reply === 'string' && reply.includes('role:')) return parseReplicationInfo(reply);
  const [kind, ...rest] = asArray(reply);
  // KeyDB with several masters replies with one array for each.
  if (Array.isArray(kind)) return parseRole(kind);
  // An active replica of KeyDB accepts writes.
  if (kind === 'active-replica') return masterRole(toNumber(rest[3]), []);
  // Dragonfly leaves out the offset.
  const replicas = rest.find((field) => Array.isArray(field)) ?? [];
  if (kind === 'master') return masterRole(toNumber(rest[0]), replicas.map(replicaInRow));
  if (!replicaRoles.has(kind)) return undefined;
  const [, , link, offset] = rest;
  return {
    kind: 'replica',
    of: addressInRow(rest),
    linkUp: linkUpStates.has(link),
    offset: toNumber(offset),
  };
}

function addressInRow(row: Reply): NodeAddress | undefined {
  const [host, port] = Array.isArray(row) ? row : [];
  const isPort = typeof port === 'string' || typeof port === 'number';
  return typeof host === 'string' && isPort ? toAddress(host, `${port}`) : undefined;
}

function replicaInRow(row: Reply): OnlineReplica | undefined {
  const offset = Array.isArray(row) ? toNumber(row[2]) : 0;
  const address = addressInRow(row) ?? missingAddress(offset);
  return address && { ...address, offset };
}

function masterRole(offset: number, replicas: readonly (OnlineReplica | undefined)[]): NodeRole {
  const online = replicas.slice(0, maxRows).filter((address) => address !== undefined);
  return { kind: 'master', offset, replicas: replicas.length, online };
}

/** Parses the reply to `HELLO`, which is `undefined` if that command failed too. Returns `undefined` for a sentinel. */
export function parseHello(reply: Reply | undefined): NodeRole | undefined {
  const fields = reply === undefined ? new Map<string, string>() : asMap(reply);
  if (fields.get('mode') === 'sentinel') return undefined;
  if (replicaRoles.has(fields.get('role')))
    return { kind: 'replica', of: undefined, linkUp: true, offset: 0, detail: 'role' };
  return { kind: 'master', offset: 0, detail: fields.has('role') ? 'role' : 'nothing' };
}

function parseReplicationInfo(info: string): NodeRole {
  const fields = parseInfo(info);
  if (!replicaRoles.has(fields.get('role'))) {
    const replicas = [...fields].filter(
      ([field, value]) => /^slave\d+$/.test(field) && /state=online/.test(value),
    );
    const rows = replicas.map(([, value]) =>
      [/\bip=([^,]*)/, /\bport=(\d+)/, /\boffset=(\d+)/].map((field) => field.exec(value)?.[1] ?? null),
    );
    return masterRole(toNumber(fields.get('master_repl_offset')), rows.map(replicaInRow));
  }
  return {
    kind: 'replica',
    of: toAddress(fields.get('master_host'), fields.get('master_port')),
    linkUp: fields.get('master_link_status') === 'up',
    offset: toNumber(fields.get('slave_repl_offset')),
  };
}
