import { randomUUID } from 'node:crypto';
import type { NodeAddress } from '../address.ts';
import { addressIn, flagsOf, toRows } from '../topology/sentinel-messages.ts';
import type { Command } from '../wire/auth-errors.ts';
import { parseInfo, toNumber, toAddress } from '../wire/resp/fields.ts';
import { asArray, asMap, ReplyError, type Reply } from '../wire/resp/reply.ts';

/** Whom a sentinel voted for, and in which epoch. */
export interface Vote {
  readonly id: string;
  readonly epoch: number;
}

/** A replica, as a sentinel lists it. */
export interface ListedReplica {
  readonly address: NodeAddress;
  readonly runId: string;
  readonly priority: number;
  readonly offset: number;
  /** The age of the `INFO` that gave `priority` and `offset`. */
  readonly infoAgeMs: number;
  readonly linkDownMs: number;
  /** Up, connected and answering, as far as this sentinel knows. */
  readonly isUp: boolean;
}

/**
 * What a fresh connection to the master shows.
 *
 * - `answers`: its process is there, be it one that loads its data or lets nobody in.
 * - `refused`: its host is there, and takes no connection.
 * - `silent`: neither.
 */
export type Liveness = 'answers' | 'refused' | 'silent';

/** What one sentinel says of the master when the guard asks. */
export interface SentinelState {
  readonly askedAt: number;
  readonly at: number;
  readonly master: NodeAddress | undefined;
  readonly configEpoch: number;
  readonly quorum: number;
  /** How many sentinels this sentinel has ever seen, itself included. An election needs their majority. */
  readonly known: number;
  /** Whether the sentinel is connected to the master. */
  readonly hasLink: boolean;
  /** For how long the master has not answered its pings. */
  readonly silentMs: number;
  /** How long the sentinel has taken the master for down; `undefined` if it does not. */
  readonly downMs: number | undefined;
  readonly isFailingOver: boolean;
  /** In TILT a sentinel distrusts its clock. It accepts orders, but acts only when TILT is over. */
  readonly isTilted: boolean;
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
  readonly vote: Vote | undefined;
  readonly replicas: readonly ListedReplica[];
  /** How many replicas the sentinel may promote but does not list (`replica-announced no`). */
  readonly hidden: number;
  /** The masters that it watches under other names. */
  readonly others: readonly NodeAddress[];
}

/** What a replica says of itself. */
export interface ReplicaState {
  readonly askedAt: number;
  readonly isMaster: boolean;
  readonly hasLink: boolean;
  /** For how long its master has sent nothing; 0 where there is no link. */
  readonly masterIdleMs: number;
  readonly priority: number;
  /** `undefined` after an unfinished full synchronization: the replica has no usable data. */
  readonly offset: number | undefined;
  readonly hasKeys: boolean;
}

/** A sentinel never votes in epoch 0. It answers with its last vote instead. */
export function sentinelQueries(name: string, { host, port }: NodeAddress): Command[] {
  return [
    ['SENTINEL', 'MASTER', name],
    ['SENTINEL', 'REPLICAS', name],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, 0, 'guard'],
    ['INFO', 'sentinel'],
  ];
}

/** Commands that need the same rights as a failover and do nothing, since no master has such a name or address. */
export function permissionProbes(): Command[] {
  return [
    ['SENTINEL', 'FAILOVER', randomUUID()],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', 1, 0, '*'],
    ['INFO', 'sentinel'],
  ];
}

export function parseSentinelState(replies: readonly Reply[], askedAt: number, at: number): SentinelState {
  const errorReply = replies.find((reply) => reply instanceof ReplyError);
  if (errorReply) throw errorReply;
  const [master = null, replicas, vote = null, info] = replies;
  const row = asMap(master);
  const flags = flagsOf(row);
  const number = (field: string): number => toNumber(row.get(field));
  const rows = toRows(replicas);
  return {
    ...{ askedAt, at, master: addressIn(row), configEpoch: number('config-epoch') },
    quorum: number('quorum'),
    known: number('num-other-sentinels') + 1,
    hasLink: !flags.has('disconnected'),
    silentMs: number('last-ok-ping-reply'),
    downMs: flags.has('s_down') ? number('s-down-time') : undefined,
    isFailingOver: flags.has('failover_in_progress'),
    isTilted: typeof info !== 'string' || /^sentinel_tilt:1/m.test(info),
    downAfterMs: number('down-after-milliseconds'),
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

/** The answer to `IS-MASTER-DOWN-BY-ADDR`: `*` stands for nobody. */
export function parseVote(reply: Reply): Vote | undefined {
  const [, id, epoch] = asArray(reply);
  return typeof id === 'string' && id !== '*' ? { id, epoch: toNumber(epoch) } : undefined;
}

/** `sentinelSelectSlave()` leaves out replicas that have not answered for five pings. */
const maxPingAgeMs = 5000;

function parseListedReplica(row: Map<string, string>): ListedReplica[] {
  const address = addressIn(row);
  const flags = flagsOf(row);
  const isDown = ['s_down', 'o_down', 'disconnected'].some((flag) => flags.has(flag));
  const number = (field: string): number => toNumber(row.get(field));
  const listed = {
    runId: row.get('runid') ?? '',
    priority: number('slave-priority'),
    offset: number('slave-repl-offset'),
    infoAgeMs: number('info-refresh'),
    linkDownMs: number('master-link-down-time'),
    isUp: !isDown && number('last-ok-ping-reply') < maxPingAgeMs,
  };
  return address ? [{ address, ...listed }] : [];
}

/** The offset that a replica tells when a full synchronization has deleted its data and did not end. */
const noOffset = 1;

/** `ROLE` does not do: it has no offset while the link to the master is down. */
export const replicaQueries: readonly Command[] = [
  ['INFO', 'replication'],
  ['INFO', 'keyspace'],
];

export function parseReplicaState([replication, keyspace]: readonly Reply[], askedAt: number): ReplicaState {
  const fields = parseInfo(infoText(replication));
  const number = (field: string): number => toNumber(fields.get(field));
  const offset = number('slave_repl_offset');
  const hasLink = fields.get('master_link_status') === 'up';
  return {
    askedAt,
    isMaster: fields.get('role') === 'master',
    hasLink,
    masterIdleMs: hasLink ? number('master_last_io_seconds_ago') * 1000 : 0,
    priority: number('slave_priority'),
    offset: offset === noOffset ? undefined : offset,
    hasKeys: hasKeys(infoText(keyspace)),
  };
}

/** A node that is loading its data does not count as empty. */
export const emptinessQueries: readonly Command[] = [
  ['INFO', 'keyspace'],
  ['INFO', 'persistence'],
];

export function hasNoData([keyspace, persistence]: readonly Reply[]): boolean {
  return !hasKeys(infoText(keyspace)) && parseInfo(infoText(persistence)).get('loading') === '0';
}

function hasKeys(keyspace: string): boolean {
  return /^db\d+:keys=/m.test(keyspace);
}

function infoText(reply: Reply | undefined): string {
  if (reply instanceof ReplyError) throw reply;
  if (typeof reply === 'string') return reply;
  throw new TypeError('expected a text in the reply to INFO');
}

/** Whether the host refused the connection: it is up, and the process that listened there is gone. */
export function isConnectionRefused(error: unknown): boolean {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    // Where a name has several addresses, each of them has to refuse.
    if (cause instanceof AggregateError)
      return cause.errors.length > 0 && cause.errors.every(isConnectionRefused);
    if ((cause as NodeJS.ErrnoException).code === 'ECONNREFUSED') return true;
  }
  return false;
}

/** A master that a sentinel watches. */
export interface MonitoredMaster {
  readonly name: string;
  readonly address: NodeAddress;
}

/** Reads `master0`, `master1` and so on of a sentinel's `INFO`: each is a name that it watches. */
export function parseMonitoredMaster(value: string): MonitoredMaster | undefined {
  const [, name, host, port] = /^name=(.*),status=\w+,address=(.*):(\d+),slaves=/.exec(value) ?? [];
  const address = toAddress(host, port);
  return name !== undefined && address ? { name, address } : undefined;
}
