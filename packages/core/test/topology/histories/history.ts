import { describe, expect, test } from 'vitest';
import { addressKey, type NodeAddress } from '../../../src/address.ts';
import type { SentinelView } from '../../../src/topology/state/consensus.ts';
import { nextDeadline, step } from '../../../src/topology/decisions.ts';
import type { WriteCounters } from '../../../src/topology/replies/replication.ts';
import type {
  FailoverStage,
  Notice,
  Peer,
  ReportedReplica,
  ReportedRunId,
} from '../../../src/topology/replies/sentinel-messages.ts';
import {
  emptyTopology,
  type Change,
  type Move,
  type Observation,
  type Settings,
  type Topology,
} from '../../../src/topology/state/topology.ts';

/*
 * Helpers for history tests. A history is a list of observations with their times in milliseconds, and a test checks
 * the resulting changes. A, B and C are nodes, and A starts as the master. s1 to s5 are sentinels.
 */

const node = (n: number): NodeAddress => ({ host: `10.0.0.${n}`, port: 6379 });
export const A: NodeAddress = node(1);
export const B: NodeAddress = node(2);
export const C: NodeAddress = node(3);
const letters = new Map([A, B, C].map((address, index) => [addressKey(address), 'ABC'[index]]));
export const letter = (address: NodeAddress | undefined): string =>
  (address && letters.get(addressKey(address))) ?? '-';

const addressOf = (sentinel: string): NodeAddress => ({ host: sentinel, port: 26379 });
export const keyOf = (sentinel: string): string => addressKey(addressOf(sentinel));
const peersOf = (sentinel: string, { of = threeSentinels, unresponsive = [] }: ReportFields): Peer[] =>
  of
    .filter((one) => one !== sentinel)
    .map((one) => ({
      id: `id-${one}`,
      address: addressOf(one),
      ...(unresponsive.includes(one) && { isUnresponsive: true }),
    }));

export type ObservationAt = (now: number) => Observation;

const view =
  (sentinel: string, state: SentinelView['state'], lastSeenAt?: number): ObservationAt =>
  (now) => ({
    type: 'sentinel',
    sentinel: keyOf(sentinel),
    view: {
      address: addressOf(sentinel),
      id: `id-${sentinel}`,
      configured: true,
      state,
      lastSeenAt: lastSeenAt ?? now,
      error: state === 'lost' ? new Error('gone') : undefined,
      report: undefined,
    },
  });
export const connecting = (sentinel: string): ObservationAt => view(sentinel, 'connecting');
export const connected = (sentinel: string): ObservationAt => view(sentinel, 'connected');
export const lost = (sentinel: string, lastSeenAt?: number): ObservationAt =>
  view(sentinel, 'lost', lastSeenAt);

export const queryFails =
  (sentinel: string): ObservationAt =>
  (now) => {
    const observation = connected(sentinel)(now);
    if (observation.type !== 'sentinel') return observation;
    return { ...observation, view: { ...observation.view, error: new Error('invalid reply') } };
  };

interface ReportFields {
  readonly leading?: boolean;
  readonly isMasterDown?: boolean;
  readonly isMasterUnresponsive?: true;
  readonly quorum?: number;
  readonly masterDownMs?: number;
  readonly masterAgeMs?: number;
  readonly failover?: { readonly stage: FailoverStage; readonly candidate: NodeAddress };
  readonly of?: readonly string[];
  /** The peers that do not answer this sentinel's pings. */
  readonly unresponsive?: readonly string[];
  readonly undemoted?: readonly NodeAddress[];
  readonly tickMs?: number;
  readonly isCoordinated?: true;
  /** `SENTINEL MASTER` is denied. */
  readonly isComplete?: false;
  readonly runIds?: readonly ReportedRunId[];
  readonly replicas?: readonly ReportedReplica[];
  /** How long ago the query was sent. */
  readonly askedMsAgo?: number;
}

export const threeSentinels: readonly string[] = ['s1', 's2', 's3'];
export const fiveSentinels: { readonly of: readonly string[] } = { of: ['s1', 's2', 's3', 's4', 's5'] };
export const reports =
  (
    sentinel: string,
    master: NodeAddress | undefined,
    configEpoch = 1,
    fields: ReportFields = {},
  ): ObservationAt =>
  (now) => ({
    type: 'report',
    sentinel: keyOf(sentinel),
    askedAt: now - (fields.askedMsAgo ?? 0),
    report: {
      master,
      configEpoch,
      isMasterDown: fields.isMasterDown ?? false,
      ...(fields.masterDownMs !== undefined && { masterDownMs: fields.masterDownMs }),
      ...(fields.masterAgeMs !== undefined && { masterAgeMs: fields.masterAgeMs }),
      ...(fields.isMasterUnresponsive && { isMasterUnresponsive: true }),
      quorum: fields.quorum ?? 2,
      leading: fields.leading ?? fields.failover !== undefined,
      failover: fields.failover,
      replicas: fields.replicas ?? [],
      undemoted: fields.undemoted ?? [],
      peers: peersOf(sentinel, fields),
      ...(fields.isCoordinated && { isCoordinated: true }),
      ...(fields.isComplete === false && { isComplete: false }),
      runIds: fields.runIds ?? [],
      tickMs: fields.tickMs,
    },
  });
export const stage =
  (sentinel: string, at: FailoverStage, candidate: NodeAddress, lateMs = 0): ObservationAt =>
  () => ({
    type: 'notice',
    sentinel: keyOf(sentinel),
    notice: { kind: 'failover', stage: at, candidate },
    lateMs,
  });
export const aborted =
  (sentinel: string): ObservationAt =>
  () => ({ type: 'notice', sentinel: keyOf(sentinel), notice: { kind: 'aborted' } });
export const isMaster =
  (address: NodeAddress, offset = 0): ObservationAt =>
  (askedAt) => ({ type: 'role', address, askedAt, role: { kind: 'master', offset } });
/** A master and its own list of replicas. */
export const lists =
  (address: NodeAddress, ...online: NodeAddress[]): ObservationAt =>
  (askedAt) => ({
    type: 'role',
    address,
    askedAt,
    role: { kind: 'master', offset: 0, replicas: online.length, online },
  });
/** A master that reports its number of replicas, and whether `min-replicas-to-write` is set. */
export const hasReplicas =
  (address: NodeAddress, replicas: number, wantsReplicas?: boolean): ObservationAt =>
  (askedAt) => ({
    ...{ type: 'role', address, askedAt },
    role: { kind: 'master', offset: 0, replicas, ...(wantsReplicas !== undefined && { wantsReplicas }) },
  });
interface HistoryFields extends WriteCounters {
  readonly before?: readonly [id: string, offset: number];
  readonly runId?: string;
  /** The node is a replica of this master. */
  readonly of?: NodeAddress;
}
/** A node that reports its replication ID and offset, and those that it had before. */
export const reportsHistory =
  (
    address: NodeAddress,
    id: string,
    offset: number,
    { before, runId, of, ...counters }: HistoryFields = {},
  ): ObservationAt =>
  (askedAt) => ({
    ...{ type: 'role', address, askedAt },
    role: {
      ...(of ? { kind: 'replica', of, linkUp: true } : { kind: 'master' }),
      ...{ offset, history: { id, offset }, changes: offset, ...counters },
      ...(before && { before: { id: before[0], offset: before[1] } }),
      ...(runId && { instance: { runId, peer: undefined, startedBy: 0 } }),
    },
  });
export const refuses =
  (address: NodeAddress): ObservationAt =>
  () => ({ type: 'lacks-replicas', address });
export const isRefused =
  (server: 'sentinel' | 'node', command: string): ObservationAt =>
  () => ({ type: 'restriction', restriction: { server, command, right: undefined, message: '' } });
export const isReplicaOf =
  (address: NodeAddress, of: NodeAddress | undefined, offset = 0, linkUp = true): ObservationAt =>
  (askedAt) => ({ type: 'role', address, askedAt, role: { kind: 'replica', of, linkUp, offset } });
/** A replica that has no link to its master. */
export const isUnlinked = (address: NodeAddress): ObservationAt => isReplicaOf(address, A, 0, false);
export const readFrom =
  (...nodes: readonly NodeAddress[]): ObservationAt =>
  () => ({ type: 'readers', nodes });
export const isDown =
  (address: NodeAddress): ObservationAt =>
  (askedAt) => ({
    type: 'role',
    address,
    askedAt,
    role: { kind: 'unreachable', error: new Error('refused') },
  });
export const suspect =
  (address: NodeAddress): ObservationAt =>
  () => ({ type: 'suspect', address });
export const forgotten =
  (sentinel: string): ObservationAt =>
  () => ({ type: 'forgotten', sentinel: keyOf(sentinel) });
export const publishes =
  (sentinel: string, notice: Notice): ObservationAt =>
  () => ({ type: 'notice', sentinel: keyOf(sentinel), notice });
/** A replica, as a sentinel lists it. */
export const listed = (address: NodeAddress, fields: Partial<ReportedReplica> = {}): ReportedReplica => ({
  ...{ ...address, healthy: true, masterLinkDownMs: 0, offset: 0, lagBytes: 0, priority: 100 },
  ...fields,
});
/** What the sentinels list after many pods have changed their addresses. */
export const deadReplicas: readonly ReportedReplica[] = Array.from({ length: 30 }, (_, i) =>
  listed(node(100 + i), { healthy: false, isDown: true }),
);
/** A reply to a poll that was sent at `askedAt`, for example before a stall. */
export const polledAt =
  (askedAt: number, reply: ObservationAt): ObservationAt =>
  () =>
    reply(askedAt);
export const tick: ObservationAt = () => ({ type: 'tick' });

export type History = readonly (readonly [at: number, ...ObservationAt[]])[];

/** All sentinels agree on A with config epoch 1, and A confirms it. */
export const settled: History = [
  [
    0,
    ...threeSentinels.map(connecting),
    ...threeSentinels.map(connected),
    ...threeSentinels.map((s) => reports(s, A)),
    isMaster(A),
  ],
];

/** The same, and the future leader reports its `hz`. */
export const ticking: History = [...settled, [50, reports('s1', A, 1, { tickMs: 90 })]];

/** The same, with a round trip of 40 ms. */
export const tickingFarAway: History = [
  [
    0,
    ...threeSentinels.map(connecting),
    ...threeSentinels.map(connected),
    ...threeSentinels.map((s) => reports(s, A, 1, { askedMsAgo: 40 })),
  ],
  [1, isMaster(A)],
  [50, reports('s1', A, 1, { tickMs: 90, askedMsAgo: 40 })],
];

/** The leader has chosen B, and promotes it at 200. */
export const chosen: History = [
  ...ticking,
  [100, stage('s1', 'selected', B)],
  [101, reports('s1', A, 1, { leading: true, tickMs: 100 })],
];

export const inSync: History = [...chosen, [103, isMaster(A, 900)], [104, isReplicaOf(B, A, 900)]];

export const defaults: Settings = {
  switchOn: 'announcement',
  holdTimeoutMs: 2000,
  stallTimeoutMs: 10_000,
  holdLeadMs: 10,
  onMinority: 'continue',
  discoveryTimeoutMs: 300,
  minorityAfterMs: 1000,
};

/** For a history with an early move. */
export const early: Partial<Settings> = { switchOn: 'promotion' };

/** Internal changes, which tests ignore. */
const internalChanges: ReadonlySet<Change['type']> = new Set(['ask', 'fault']);

/** Runs a history, with the ticks that the resolver's timer would add. */
export function runHistory(
  history: History,
  settings: Partial<Settings> = {},
): { actions: string[]; faults: number[]; end: Topology; lastMove: Move | undefined } {
  // As in the options, an explicit timeout also limits the wait for a silent server.
  const explicit = 'holdTimeoutMs' in settings && { stallTimeoutMs: settings.holdTimeoutMs ?? 0 };
  let topology = emptyTopology({ ...defaults, ...explicit, ...settings }, 0);
  let lastMove: Move | undefined;
  const actions: string[] = [];
  const faults: number[] = [];
  const observe = (at: number, what: ObservationAt): void => {
    const [next, changes] = step(topology, what(at), at);
    topology = next;
    if (changes.some(({ type }) => type === 'fault')) faults.push(at);
    lastMove = changes.find((change) => change.type === 'move') ?? lastMove;
    for (const change of changes)
      if (!internalChanges.has(change.type)) actions.push(`${at} ${formatChange(change)}`);
  };
  let now = 0;
  for (const [at, ...seen] of history) {
    for (let due = nextDeadline(topology, now); due < at; due = nextDeadline(topology, now)) {
      now = due;
      observe(now, tick);
    }
    now = at;
    for (const what of seen) observe(at, what);
  }
  return { actions, faults, end: topology, lastMove };
}

function formatChange(change: Change): string {
  switch (change.type) {
    case 'hold':
      return `hold ${change.reason}`;
    case 'release':
      return `release ${change.reason}`;
    case 'move':
      return change.from
        ? `move ${letter(change.from)}→${letter(change.to)} ${change.reason}`
        : `start ${letter(change.to)}`;
    case 'stale-master':
      return `stale ${letter(change.address)}`;
    case 'loss':
      return `loss ${letter(change.from)} ${change.loss.bytes ?? 'unknown'}${change.loss.isFinal ? ', final' : ''}`;
    case 'minority':
      return change.minority ? 'minority' : 'majority back';
    case 'restricted':
      return `restricted ${change.restriction.command}`;
    case 'reconnect':
      return change.hasMoved ? 'reconnect, moved' : 'reconnect';
    case 'ask':
    case 'fault':
      return change.type;
  }
}

interface Case {
  readonly title: string;
  readonly history: History;
  readonly actions: readonly string[];
  readonly settings?: Partial<Settings>;
}

/** These actions follow most moves, so a table lists them only if it names them in `including`. */
const optionalActions = ['stale', 'loss'] as const;

interface CaseOptions {
  readonly including?: readonly (typeof optionalActions)[number][];
}

/** A case holds for both values of `switchOn`, unless it sets one, or expects an early move. */
function switchOnValues({ settings, actions }: Case): Settings['switchOn'][] {
  if (settings?.switchOn) return [settings.switchOn];
  return actions.some((one) => one.endsWith(' promotion')) ? ['promotion'] : ['announcement', 'promotion'];
}

export function cases(rule: string, table: readonly Case[], { including = [] }: CaseOptions = {}): void {
  const ignored = optionalActions.filter((what) => !including.includes(what));
  describe(rule, () => {
    const rows = table.flatMap((one) => switchOnValues(one).map((switchOn) => ({ ...one, switchOn })));
    test.each(rows)('$title ($switchOn)', ({ history, settings, switchOn, actions }) => {
      const actual = runHistory(history, { ...settings, switchOn }).actions.filter((action) =>
        ignored.every((what) => action.split(' ')[1] !== what),
      );
      expect(actual).toEqual(actions);
    });
  });
}

export const start = '0 start A';

/** s1 leads a failover to B, which reports the role `master` at 170. */
export const promoted: History = [
  ...settled,
  [100, stage('s1', 'selected', B)],
  [101, stage('s1', 'promoting', B)],
  [160, stage('s1', 'waiting', B), isReplicaOf(B, A)],
  [170, isMaster(B)],
];
export const promotedChanges: readonly string[] = [start, '100 hold failover', '170 move A→B promotion'];

/** All sentinels report B, so that the move to it does not expire. */
export const announcement: History[number] = [171, ...threeSentinels.map((one) => reports(one, B, 2))];
