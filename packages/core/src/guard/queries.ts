import { randomUUID } from 'node:crypto';
import type { NodeAddress } from '../address.ts';
import { addressIn, flagsOf, toRows } from '../topology/replies/sentinel-messages.ts';
import type { Command } from '../wire/command.ts';
import {
  parseMasterView,
  parseReplicaView,
  type SentinelMasterView,
  type SentinelReplicaView,
} from '../replica-selection.ts';
import { parseInfo, toNumber, toAddress } from '../wire/resp/fields.ts';
import { asArray, asMap, ReplyError, type Reply } from '../wire/resp/reply.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { hasKeys, type InfoFields } from './restarted-master.ts';

/** The leader that a sentinel voted for, and the epoch of that vote. */
export interface Vote {
  readonly id: string;
  readonly epoch: number;
}

/** An entry of `SENTINEL REPLICAS`. */
export interface ListedReplica extends SentinelReplicaView {
  readonly address: NodeAddress;
}

/**
 * The result of opening a new connection to the master.
 *
 * - `responds`: the process is running, even if it is loading data or rejects the login.
 * - `refused`: the host is up, but nothing listens on the port.
 * - `silent`: no response at all.
 */
export type Liveness = 'responds' | 'refused' | 'silent';

/** One sentinel's view of the master. */
export interface SentinelState extends SentinelMasterView {
  readonly queriedAt: number;
  readonly at: number;
  readonly master: NodeAddress | undefined;
  readonly configEpoch: number;
  readonly quorum: number;
  /** The number of sentinels that this one knows, including itself. An election needs a majority of them. */
  readonly known: number;
  /** Whether the sentinel is connected to the master. */
  readonly hasLink: boolean;
  /** The time since the master last replied to its `PING`. */
  readonly silentMs: number;
  readonly isFailingOver: boolean;
  /** In TILT mode, a sentinel accepts `SENTINEL FAILOVER` but does not act until the mode ends. */
  readonly isTilted: boolean;
  readonly failoverTimeoutMs: number;
  readonly vote: Vote | undefined;
  readonly replicas: readonly ListedReplica[];
  /** The number of replicas that the sentinel may promote but does not list (`replica-announced no`). */
  readonly hidden: number;
  /** The masters that it monitors under other names. */
  readonly others: readonly NodeAddress[];
}

/** A replica's own `INFO`. */
export interface ReplicaState {
  readonly queriedAt: number;
  readonly isMaster: boolean;
  readonly hasLink: boolean;
  /** The time since its master last sent data, or 0 if it is disconnected. */
  readonly masterIdleMs: number;
  readonly priority: number;
  /** `undefined` after an unfinished full synchronization: the replica has no usable data. */
  readonly offset: number | undefined;
  readonly hasKeys: boolean;
  readonly info?: InfoFields;
}

/**
 * The commands that read a sentinel's state. `IS-MASTER-DOWN-BY-ADDR` uses epoch 0, so it returns the last vote without
 * casting a new one.
 */
export function sentinelQueries(name: string, { host, port }: NodeAddress): Command[] {
  return [
    ['SENTINEL', 'MASTER', name],
    ['SENTINEL', 'REPLICAS', name],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, 0, 'guard'],
    ['INFO', 'sentinel'],
  ];
}

/** Commands that need the same permissions as a failover but have no effect: no master has that name or address. */
export function permissionProbes(): Command[] {
  return [
    ['SENTINEL', 'FAILOVER', randomUUID()],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', 1, 0, '*'],
    ['INFO', 'sentinel'],
  ];
}

export function parseSentinelState(replies: readonly Reply[], queriedAt: number, at: number): SentinelState {
  const errorReply = replies.find((reply) => reply instanceof ReplyError);
  if (errorReply) throw errorReply;
  const [master = null, replicas, vote = null, info] = replies;
  const row = asMap(master);
  const flags = flagsOf(row);
  const number = (field: string): number => toNumber(row.get(field));
  const rows = toRows(replicas);
  return {
    queriedAt,
    at,
    master: addressIn(row),
    configEpoch: number('config-epoch'),
    quorum: number('quorum'),
    known: number('num-other-sentinels') + 1,
    hasLink: !flags.has('disconnected'),
    silentMs: number('last-ok-ping-reply'),
    ...parseMasterView(row),
    isFailingOver: flags.has('failover_in_progress'),
    isTilted: typeof info !== 'string' || /^sentinel_tilt:1/m.test(info),
    failoverTimeoutMs: number('failover-timeout'),
    vote: parseVote(vote),
    replicas: rows.flatMap(parseListedReplica),
    hidden: Math.max(0, number('num-slaves') - rows.length),
    others: typeof info === 'string' ? otherMasters(info, row.get('name')) : [],
  };
}

function otherMasters(info: string, own: string | undefined): NodeAddress[] {
  const monitored = [...info.matchAll(/^master\d+:(.*)$/gm)].flatMap(
    ([, value = '']) => parseMonitoredMaster(value) ?? [],
  );
  return monitored.filter(({ name }) => name !== own).map(({ address }) => address);
}

/** Parses the reply to `IS-MASTER-DOWN-BY-ADDR`, in which `*` means no vote. */
export function parseVote(reply: Reply): Vote | undefined {
  const [, id, epoch] = asArray(reply);
  return typeof id === 'string' && id !== '*' ? { id, epoch: toNumber(epoch) } : undefined;
}

function parseListedReplica(row: Map<string, string>): ListedReplica[] {
  const address = addressIn(row);
  return address ? [{ address, ...parseReplicaView(row) }] : [];
}

/** The offset that a replica reports when an unfinished full synchronization has deleted its data. */
const noOffset = 1;

/** `ROLE` is not enough: it reports no offset while a replica is disconnected. */
export async function queryInfo(connection: RespConnection): Promise<InfoFields> {
  return parseInfo(infoText(await connection.request('INFO')));
}

export function parseReplicaState(fields: InfoFields, queriedAt: number): ReplicaState {
  const number = (field: string): number => toNumber(fields.get(field));
  const offset = number('slave_repl_offset');
  const hasLink = fields.get('master_link_status') === 'up';
  return {
    queriedAt,
    isMaster: fields.get('role') === 'master',
    hasLink,
    masterIdleMs: hasLink ? number('master_last_io_seconds_ago') * 1000 : 0,
    priority: number('slave_priority'),
    offset: offset === noOffset ? undefined : offset,
    hasKeys: hasKeys(fields),
    info: fields,
  };
}

function infoText(reply: Reply | undefined): string {
  if (reply instanceof ReplyError) throw reply;
  if (typeof reply === 'string') return reply;
  throw new TypeError('Expected a string in the reply to INFO.');
}

/** Whether the host refused the connection, which means that it is up and nothing listens on the port. */
export function isConnectionRefused(error: unknown): boolean {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    // If a hostname has several addresses, all of them must refuse.
    if (cause instanceof AggregateError)
      return cause.errors.length > 0 && cause.errors.every(isConnectionRefused);
    if ((cause as NodeJS.ErrnoException).code === 'ECONNREFUSED') return true;
  }
  return false;
}

/** A master that a sentinel monitors. */
export interface MonitoredMaster {
  readonly name: string;
  readonly address: NodeAddress;
}

/** Parses the value of a `master0`, `master1`, … field in a sentinel's `INFO`. */
export function parseMonitoredMaster(value: string): MonitoredMaster | undefined {
  const [, name, host, port] = /^name=(.*),status=\w+,address=(.*):(\d+),slaves=/.exec(value) ?? [];
  const address = toAddress(host, port);
  return name !== undefined && address ? { name, address } : undefined;
}
