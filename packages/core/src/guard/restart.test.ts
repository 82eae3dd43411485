import { expect, it } from 'vitest';
import type { SentinelViews } from '../topology/state/consensus.ts';
import { nextActionAfterRestart } from './after-restart.ts';
import { applyObservation, startOutage, type OutageObservation } from './outage.ts';
import { parseReplicaState, type SentinelState } from './queries.ts';
import { lossOnResync, mayReplaceMaster, type InfoFields, type ResyncLoss } from './restarted-master.ts';

type Fields = Record<string, string | number | undefined>;

const info = (fields: Fields): InfoFields =>
  new Map(
    Object.entries(fields).flatMap(([field, value]) => (value === undefined ? [] : [[field, `${value}`]])),
  );

/** A master whose own history began at offset 100. */
const master = (more: Fields = {}): InfoFields =>
  info({
    role: 'master',
    uptime_in_seconds: 1,
    db0: 'keys=1',
    master_replid: 'new',
    master_replid2: 'old',
    second_repl_offset: 101,
    min_slaves_good_slaves: 0,
    ...more,
  });

/** A disconnected replica at offset 200. */
const replica = (more: Fields = {}): InfoFields =>
  info({
    role: 'slave',
    db0: 'keys=1',
    master_link_status: 'down',
    master_link_down_since_seconds: 1,
    master_replid: 'old',
    slave_repl_offset: 200,
    ...more,
  });

const node = (host: string): { host: string; port: number } => ({ host, port: 6379 });
const ids = ['s1', 's2', 's3'];
const sentinels: SentinelViews = new Map(
  ids.map((id) => [
    id,
    {
      id,
      address: node(id),
      state: 'connected',
      configured: true,
      lastSeenAt: 0,
      report: undefined,
      error: undefined,
    },
  ]),
);
const listed = { runId: 'id', priority: 100, offset: 0, infoAgeMs: 0, linkDownMs: 0, isUp: true };
const state = (more: Partial<SentinelState> = {}): SentinelState => ({
  ...{ queriedAt: 0, at: 0, master: node('a'), configEpoch: 1, quorum: 2, known: 3, hasLink: true },
  ...{ silentMs: 0, downMs: undefined, downAfterMs: 5000, failoverTimeoutMs: 30_000, vote: undefined },
  ...{ isFailingOver: false, isTilted: false, hidden: 0, others: [] },
  replicas: ['b', 'c'].map((host) => ({ address: node(host), ...listed })),
  ...more,
});

const noPosition = { master_replid2: '0', second_repl_offset: -1 };
const afterFailover = { master_replid: 'later', master_replid2: 'old' };

it.each<[string, ResyncLoss, Fields, Fields]>([
  ['an old snapshot', 'proven', {}, {}],
  ['a current snapshot', 'none', {}, { slave_repl_offset: 100 }],
  ['a snapshot from before the last failover', 'proven', {}, { ...afterFailover, second_repl_offset: 150 }],
  ['a snapshot of another history', 'possible', {}, { ...afterFailover, second_repl_offset: 50 }],
  ['a snapshot without a position', 'possible', noPosition, {}],
  ['an empty start', 'proven', { ...noPosition, db0: undefined }, {}],
  ['an empty start and a new write', 'proven', { ...noPosition, rdb_last_load_keys_loaded: 0 }, {}],
  ['an append-only file', 'none', { aof_enabled: 1 }, {}],
  ['a lost append-only file', 'proven', { aof_enabled: 1, db0: undefined }, {}],
  ['no data anywhere', 'none', { db0: undefined }, { db0: undefined }],
  ['a promotion', 'none', { uptime_in_seconds: 30 }, {}],
  ['a master that is loading', 'none', { loading: 1 }, {}],
  ['a replica that is loading', 'none', {}, { loading: 1 }],
  ['a replica that has synchronized', 'none', {}, { master_replid: 'new' }],
])('with %s, the loss in a synchronization is: %s', (_, expected, atMaster, atReplica) => {
  expect(lossOnResync(master(atMaster), replica(atReplica))).toBe(expected);
});

const writable = { min_slaves_good_slaves: undefined, rdb_last_load_keys_loaded: 1 };
const empty = { ...writable, ...noPosition, db0: undefined, rdb_last_load_keys_loaded: 0 };
const longAgo = { master_link_down_since_seconds: 61 };

it.each<[string, boolean, Fields, Fields]>([
  ['is behind and refuses writes', true, {}, {}],
  ['refuses writes, but has accepted some', false, { rdb_changes_since_last_save: 1 }, {}],
  ['refuses writes, but is not behind', false, {}, { slave_repl_offset: 100 }],
  ['refuses writes, and has no position', false, noPosition, {}],
  ['may lack only hello messages', false, writable, {}],
  ['has new keys of its own', false, { ...writable, db0: 'keys=9' }, {}],
  ['lacks a key', true, writable, { db3: 'keys=1' }],
  ['lacks a deletion', true, { ...writable, rdb_last_load_keys_loaded: 2 }, {}],
  ['lacks an expired key', false, { ...writable, rdb_last_load_keys_expired: 1 }, { db0: 'keys=2' }],
  ['has fewer keys, but no position', false, { ...writable, ...noPosition }, { db0: 'keys=2' }],
  ['started empty', true, empty, {}],
  ['started empty, before Redis 7', true, { ...empty, rdb_last_load_keys_loaded: undefined }, {}],
  ['started empty a minute ago', true, { ...empty, uptime_in_seconds: 60 }, longAgo],
  ['started empty over a minute ago', false, { ...empty, uptime_in_seconds: 61 }, longAgo],
  ['started empty, and has a replica', false, { ...empty, slave0: 'state=online' }, {}],
  ['was emptied by a client', false, { ...writable, db0: undefined }, {}],
  ['was emptied, with appendonly', false, { ...empty, aof_enabled: 1, rdb_changes_since_last_save: 1 }, {}],
  ['has a snapshot of expired keys', false, { ...empty, rdb_last_load_keys_expired: 1 }, {}],
  ['has an append-only file of expired keys', false, { ...empty, aof_enabled: 1, expired_keys: 1 }, {}],
])('a restarted master that %s may be replaced: %s', (_, expected, atMaster, atReplica) => {
  expect(mayReplaceMaster(master(atMaster), replica(atReplica))).toBe(expected);
});

it.each([
  ['after the snapshot', true, { id: 'old', offset: 101 }],
  ['before the snapshot', false, { id: 'old', offset: 100 }],
  ['in another history', false, { id: 'new', offset: 150 }],
])('a write that was observed %s justifies a failover: %s', (_, expected, unsavedAt) => {
  expect(mayReplaceMaster(master(writable), replica(), unsavedAt)).toBe(expected);
});

interface Situation {
  readonly a?: Fields;
  readonly c?: Fields;
  readonly sentinel?: Partial<SentinelState>;
  readonly since?: number;
  readonly now?: number;
  readonly dryRun?: boolean;
}

it.each<[string, string, Situation]>([
  ['both replicas are ahead', 'elect', {}],
  ['one is further ahead', 'elect', { c: { slave_repl_offset: 300 } }],
  ['one is behind the master', 'replica-behind', { c: { slave_repl_offset: 50 } }],
  ['one has synchronized', 'accept', { c: { master_link_status: 'up' } }],
  ['an unlisted one has synchronized', 'accept', { a: { slave0: 'ip=d,state=online' } }],
  ['one is hidden', 'replica-unseen', { sentinel: { hidden: 1 } }],
  ['no write is known to be missing', 'accept', { a: writable }],
  ['there is no proof', 'accept', { a: noPosition }],
  ['it was long ago', 'accept', { a: { uptime_in_seconds: 61 }, c: { master_link_down_since_seconds: 61 } }],
  ['no failover has succeeded in time', 'accept', { since: -10_001 }],
  ['the sentinels are paused', 'accept', { sentinel: { downAfterMs: 1_800_500 } }],
  ['a failover is in progress', 'failover', { sentinel: { isFailingOver: true } }],
  ['most sentinels are missing', 'few-sentinels', { sentinel: { known: 7 } }],
  ['the replies are outdated', 'poll', { now: 1000 }],
  ['dryRun is set', 'dry-run', { dryRun: true }],
])('after a restart, if %s: %s', (_, expected, { a, c, sentinel, since = 0, now = 0, dryRun = false }) => {
  const observations: OutageObservation[] = [
    { type: 'restart', info: master(a), queriedAt: since },
    { type: 'restart', info: master(a), queriedAt: 0 },
    { type: 'replica', address: node('b'), reply: parseReplicaState(replica(), 0) },
    { type: 'replica', address: node('c'), reply: parseReplicaState(replica(c), 0) },
    ...ids.map((id) => ({ type: 'sentinel' as const, sentinel: id, reply: state(sentinel) })),
  ];
  let outage = startOutage(node('a'), 0);
  for (const observation of observations) outage = applyObservation(outage, observation, 0);
  const decision = nextActionAfterRestart(
    outage,
    sentinels,
    { graceMs: 200, silentMs: undefined, dryRun },
    now,
  );
  expect(typeof decision === 'string' ? decision : 'why' in decision ? decision.why : decision.do).toBe(
    expected,
  );
});
