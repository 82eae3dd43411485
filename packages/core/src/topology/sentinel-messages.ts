import type { NodeAddress } from '../address.ts';
import { toAddress, toNumber } from '../wire/resp/fields.ts';
import { asArray, asMap, asString, ReplyError, type Reply } from '../wire/resp/reply.ts';

/**
 * How far the leader of a failover has come, in its own words:
 *
 * - `selected`: it has chosen the candidate;
 * - `promoting`: it is about to send `SLAVEOF NO ONE`;
 * - `waiting`: it has sent it, and waits for the candidate to say so in `INFO`, which it asks each second;
 * - `promoted`: it has seen the promotion.
 */
export type FailoverStage = 'selected' | 'promoting' | 'waiting' | 'promoted';

/** What an event of a sentinel says about one master name. Everything else is a reason to ask. */
export type Notice =
  /** The sentinel begins a failover, and has yet to choose a replica. */
  | { readonly kind: 'begun' }
  | { readonly kind: 'failover'; readonly stage: FailoverStage; readonly candidate: NodeAddress }
  | { readonly kind: 'aborted' }
  | { readonly kind: 'switched'; readonly from: NodeAddress; readonly to: NodeAddress }
  | { readonly kind: 'down' }
  | { readonly kind: 'changed' };

/** A replica as most of the sentinels see it. */
export interface Replica extends NodeAddress {
  /** Safe to read from: the replica is up, and linked to the master if there is a master. */
  readonly healthy: boolean;
  /** Milliseconds for which its link to the master has been down; 0 while it is up. */
  readonly masterLinkDownMs: number;
  /** Bytes of the replication stream that it has processed, as the sentinels last heard. */
  readonly offset: number;
  /** Bytes by which it is behind the furthest replica. */
  readonly lagBytes: number;
  /** `replica-priority`; 0 is never promoted. */
  readonly priority: number;
}

/** A replica as one sentinel sees it. */
export interface ReportedReplica extends Replica {
  /** It has been silent for `down-after-milliseconds`. */
  readonly isDown?: boolean;
  /** The sentinel has lost its connection to the node, or the node still reports the role `master`. */
  readonly isExcluded?: true;
}

/** The run ID that a sentinel read from a node's `INFO`, `infoAgeMs` ago. */
export interface ReportedRunId extends NodeAddress {
  readonly runId: string;
  readonly infoAgeMs: number;
}

/** A sentinel in another sentinel's report. */
export interface Peer {
  readonly id: string;
  readonly address: NodeAddress;
}

/** One sentinel's view of one master name, read in one round trip. */
export interface Report {
  /** `undefined` where this sentinel does not know the name. */
  readonly master: NodeAddress | undefined;
  /** 0 if the sentinel does not tell. */
  readonly configEpoch: number;
  /** Whether this sentinel leads a failover that it has not ended. */
  readonly leading: boolean;
  /** How far that failover has come, once a candidate is being promoted. */
  readonly failover: { readonly stage: FailoverStage; readonly candidate: NodeAddress } | undefined;
  readonly replicas: readonly ReportedReplica[];
  /** Replicas that this sentinel takes for old masters. It is about to ask for their roles, and may demote them. */
  readonly undemoted: readonly NodeAddress[];
  readonly peers: readonly Peer[];
  readonly runIds?: readonly ReportedRunId[];
  /** How long it is from this sentinel's last tick to its next one, if it says so. */
  readonly tickMs: number | undefined;
  /** The server answers as Redis Sentinel does. An imitation that answers only some questions publishes no events. */
  readonly isComplete?: boolean;
}

const stageOfChannel: ReadonlyMap<string, FailoverStage> = new Map([
  ['+selected-slave', 'selected'],
  ['+failover-state-send-slaveof-noone', 'promoting'],
  ['+failover-state-wait-promotion', 'waiting'],
  ['+promoted-slave', 'promoted'],
]);

const stageOfState: ReadonlyMap<string, FailoverStage> = new Map([
  ['send_slaveof_noone', 'promoting'],
  ['wait_promotion', 'waiting'],
  ['reconf_slaves', 'promoted'],
  ['update_config', 'promoted'],
]);

const abortChannels = [
  '-failover-abort-not-elected',
  '-failover-abort-no-good-slave',
  '-failover-abort-slave-timeout',
  // Valkey 9 publishes this in a coordinated failover.
  '-failover-abort-master-timeout',
];
const changeChannels = [
  '+sdown',
  '-sdown',
  '+odown',
  '-odown',
  '+slave',
  '+slave-reconf-done',
  '+convert-to-slave',
  '+fix-slave-config',
  '+failover-end',
  '+failover-end-for-timeout',
  '+sentinel',
  '+sentinel-address-switch',
  '+sentinel-address-update',
  '+reset-master',
  '+monitor',
  '+reboot',
];

/** The channels that a link subscribes to: exact names, as `sentinel.c` publishes them. */
export const CHANNELS: readonly string[] = [
  '+switch-master',
  '+try-failover',
  ...stageOfChannel.keys(),
  ...abortChannels,
  ...changeChannels,
];

/** Parses an event into a master name and a notice; `undefined` for an event without news. */
export function parseNotice(channel: string, payload: string): [name: string, notice: Notice] | undefined {
  const fields = payload.split(' ');
  if (channel === '+switch-master') return parseSwitch(fields);
  const subject = parseInstance(fields);
  if (subject === undefined) return undefined;
  const stage = stageOfChannel.get(channel);
  if (stage !== undefined) return [subject.name, { kind: 'failover', stage, candidate: subject.address }];
  if (channel === '+try-failover') return [subject.name, { kind: 'begun' }];
  if (abortChannels.includes(channel)) return [subject.name, { kind: 'aborted' }];
  const masterDown = subject.type === 'master' && (channel === '+sdown' || channel === '+odown');
  return [subject.name, { kind: masterDown ? 'down' : 'changed' }];
}

function parseSwitch(fields: readonly string[]): [string, Notice] | undefined {
  const [name, fromHost, fromPort, toHost, toPort] = fields;
  const from = toAddress(fromHost, fromPort);
  const to = toAddress(toHost, toPort);
  return name && from && to ? [name, { kind: 'switched', from, to }] : undefined;
}

/** `<type> <name> <host> <port>[ @ <master name> <host> <port>]`: the name is the master's in either form. */
function parseInstance(
  fields: readonly string[],
): { type: string; name: string; address: NodeAddress } | undefined {
  const [type, own, host, port, at, masterName] = fields;
  const address = toAddress(host, port);
  const name = type === 'master' ? own : at === '@' ? masterName : undefined;
  return type && name && address ? { type, name, address } : undefined;
}

/**
 * Reads the answers to {@link questionsAbout}. A server may answer only the first question. The address comes from
 * `GET-MASTER-ADDR-BY-NAME`, since a leader's `SENTINEL MASTER` keeps the old address for longer. The config epoch
 * comes from `SENTINEL MASTER`, where it rises as soon as the new address is named.
 */
export function parseReport(replies: readonly (Reply | undefined)[]): Report {
  const [address, master, replicas, peers, info] = replies;
  if (address === null || address === undefined || isUnknownName(master)) return unknownName;
  const errorReply = [address, master, replicas, peers].find((reply) => reply instanceof ReplyError);
  if (errorReply !== undefined) throw errorReply;
  const [host, port] = asArray(address).map(asString);
  const row = master === undefined ? new Map<string, string>() : asMap(master);
  const replicaRows = toRows(replicas);
  return {
    master: toAddress(host, port),
    configEpoch: toNumber(row.get('config-epoch')),
    leading: flagsOf(row).has('failover_in_progress'),
    failover: failoverIn(row, replicaRows),
    replicas: toReplicas(replicaRows),
    undemoted: replicaRows.filter(isUndemoted).flatMap((one) => addressIn(one) ?? []),
    peers: toRows(peers).flatMap(toPeer),
    runIds: [row, ...replicaRows].flatMap(toRunId),
    tickMs: tickIn(info),
    isComplete: row.has('config-epoch'),
  };
}

/** The report of a sentinel that does not monitor the master name. */
export const unknownName: Report = {
  master: undefined,
  configEpoch: 0,
  leading: false,
  failover: undefined,
  replicas: [],
  undemoted: [],
  peers: [],
  tickMs: undefined,
};

/** No deployment has more replicas or sentinels; each of them costs time at every observation. */
export const maxRows = 256;

/** Real ids have 40 characters. */
export const maxIdLength = 64;

export function toRows(reply: Reply | undefined): Map<string, string>[] {
  return asArray(reply === undefined ? [] : reply)
    .slice(0, maxRows)
    .map(asMap);
}

function isUnknownName(reply: Reply | undefined): boolean {
  return reply instanceof ReplyError && /no such (master|primary)|IDONTKNOW/i.test(reply.message);
}

function failoverIn(
  master: Map<string, string>,
  replicas: readonly Map<string, string>[],
): Report['failover'] {
  const stage = stageOfState.get(master.get('failover-state') ?? '');
  const promoted = replicas.find((row) => flagsOf(row).has('promoted'));
  const candidate = promoted && addressIn(promoted);
  return stage && candidate ? { stage, candidate } : undefined;
}

function toReplicas(rows: readonly Map<string, string>[]): ReportedReplica[] {
  const maxOffset = Math.max(0, ...rows.map((row) => toNumber(row.get('slave-repl-offset'))));
  return rows.flatMap((row) => {
    const address = addressIn(row);
    return address ? [{ ...address, ...replicaHealth(row, maxOffset) }] : [];
  });
}

/** A sentinel demotes a node that has said `master` for 8 s (`+convert-to-slave`). This limit leaves a margin. */
const undemotedMs = 5000;
/** A sentinel asks replicas for their role each 10 s. A promotion is announced within 1.3 s of the choice. */
const infoDueMs = 8000;

function isUndemoted(row: Map<string, string>): boolean {
  return (
    row.get('role-reported') === 'master' &&
    toNumber(row.get('role-reported-time')) >= undemotedMs &&
    toNumber(row.get('info-refresh')) >= infoDueMs
  );
}

/** A sentinel ticks 10 to 19 times a second. `sentinelTimer()` picks a random rate at each tick, and `INFO` shows it. */
function tickIn(info: Reply | undefined): number | undefined {
  const hz = typeof info === 'string' ? Number(/^hz:(\d+)\r?$/m.exec(info)?.[1]) : NaN;
  return hz >= 10 && hz < 20 ? Math.floor(1000 / hz) : undefined;
}

function replicaHealth(
  row: Map<string, string>,
  maxOffset: number,
): Omit<ReportedReplica, keyof NodeAddress> {
  const flags = flagsOf(row);
  const isDown = flags.has('s_down') || flags.has('o_down');
  const offset = toNumber(row.get('slave-repl-offset'));
  return {
    healthy: !isDown && !flags.has('disconnected') && row.get('master-link-status') === 'ok',
    isDown,
    ...((flags.has('disconnected') || row.get('role-reported') === 'master') && { isExcluded: true }),
    masterLinkDownMs: toNumber(row.get('master-link-down-time')),
    offset,
    lagBytes: maxOffset - offset,
    priority: toNumber(row.get('slave-priority')),
  };
}

function toRunId(row: Map<string, string>): ReportedRunId[] {
  const address = addressIn(row);
  const runId = row.get('runid');
  if (!address || !runId || runId.length > maxIdLength) return [];
  return [{ ...address, runId, infoAgeMs: toNumber(row.get('info-refresh')) }];
}

function toPeer(row: Map<string, string>): Peer[] {
  const address = addressIn(row);
  const id = row.get('runid') ?? '';
  return address ? [{ id: id.length <= maxIdLength ? id : '', address }] : [];
}

/** Split on commas, since `master` is a part of `master_down` and `master_reboot`. */
export function flagsOf(row: Map<string, string>): Set<string> {
  return new Set((row.get('flags') ?? '').split(','));
}

export function addressIn(row: Map<string, string>): NodeAddress | undefined {
  return toAddress(row.get('ip'), row.get('port'));
}
