import type { Snapshot, ConnectionFailure } from '../src/snapshot/snapshot.ts';
import type { Row } from '../src/servers/replies.ts';
import {
  aNode,
  aSentinel,
  config,
  healthySnapshot,
  info,
  infoRow,
  masterRow,
  nodes,
  replicaRow,
  row,
  sentinels,
  settings,
  users,
  withSecondAddress,
} from './healthy-snapshot.ts';
import { superseded } from './stuck-snapshots.ts';

const day = 24 * 60 * 60 * 1000;
const at = healthySnapshot().at;
export const unreachable: ConnectionFailure = {
  reason: 'unreachable',
  detail: 'closed',
  message: 'ECONNREFUSED',
};
const down = (ip: string): Row => replicaRow(ip, { flags: 'slave,s_down', 'master-link-status': 'err' });
const viewOfDown = [down('10.0.0.2'), replicaRow('10.0.0.3')];
const seeingDown = [1, 2, 3].map((number) => aSentinel(number, { replicas: viewOfDown }));

const syncDelay = { 'repl-diskless-sync': 'yes', 'repl-diskless-sync-delay': 5 };
const memory = { maxmemory: 1_000_000, maxmemory_policy: 'noeviction' };

const pings = (seconds: number): Partial<Snapshot> =>
  nodes({ '10.0.0.2': { config: config({ 'repl-ping-replica-period': seconds, 'repl-timeout': 60 }) } });

/** Every node has a backlog of 64 MB, which is half full. */
function withBacklog(limitMb: number, dataMb: number, policy = 'noeviction'): Partial<Snapshot> {
  const mb = 2 ** 20;
  const usage = {
    used_memory: (dataMb + 32) * mb,
    mem_replication_backlog: 32 * mb,
    maxmemory_policy: policy,
    db0: 'keys=9,expires=0,avg_ttl=0',
  };
  const limits = config({ maxmemory: limitMb * mb, 'repl-backlog-size': 64 * mb });
  return {
    nodes: healthySnapshot().nodes.map((node) => ({
      ...node,
      config: limits,
      info: info(node.address.host, usage),
    })),
  };
}

/** A title, the change to a healthy snapshot, and the expected findings as `severity rule`. */
export const brokenSnapshots: readonly [string, Partial<Snapshot>, readonly string[]][] = [
  ['a healthy deployment', {}, []],
  ['a ping period within repl-timeout', pings(60), []],
  ['a ping period above repl-timeout', pings(61), ['note ping-period']],
  ['a temporary ping period', pings(1_000_010), ['warning unfinished-switchover']],
  [
    'a temporary ping period whose original is above repl-timeout',
    pings(1_000_061),
    ['warning unfinished-switchover', 'note ping-period'],
  ],
  ['a backlog without maxmemory', withBacklog(0, 20), []],
  ['a backlog that fits', withBacklog(256, 190), []],
  ['a backlog that fits a small limit', withBacklog(128, 20), []],
  ['a backlog that does not fit', withBacklog(256, 200), ['warning backlog-size']],
  ['a backlog in a full cache', withBacklog(256, 200, 'allkeys-lru'), []],
  ['a backlog that takes most of a cache', withBacklog(80, 20, 'allkeys-lru'), ['warning backlog-size']],
  [
    'one sentinel marks every replica as down',
    sentinels({ 2: { replicas: [down('10.0.0.2'), down('10.0.0.3')] } }),
    ['problem no-eligible-replica', 'warning false-alarm'],
  ],
  [
    'one replica is down, and the other has priority 0',
    {
      ...nodes({
        '10.0.0.1': { replicas: aNode('10.0.0.1').replicas.slice(1) },
        '10.0.0.2': { failure: unreachable },
        '10.0.0.3': {
          info: info('10.0.0.3', { slave_priority: 0 }),
          config: config({ 'replica-priority': 0 }),
        },
      }),
      sentinels: [1, 2, 3].map((number) =>
        aSentinel(number, { replicas: [down('10.0.0.2'), replicaRow('10.0.0.3', { 'slave-priority': 0 })] }),
      ),
    },
    ['problem no-eligible-replica', 'warning node-down', 'note replica-priority'],
  ],
  ['one sentinel knows no replica', sentinels({ 2: { replicas: [] } }), ['problem no-eligible-replica']],
  [
    'the only eligible replica is not announced',
    sentinels({ 2: { master: masterRow({ 'num-slaves': 2 }), replicas: [down('10.0.0.2')] } }),
    ['warning false-alarm'],
  ],
  [
    'a node has no config file',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { config_file: '' }) } }),
    ['warning no-config-file'],
  ],
  [
    'a replica fails PING with MISCONF',
    { ...nodes({ '10.0.0.2': { pingError: 'MISCONF' } }), sentinels: seeingDown },
    ['warning refuses-writes'],
  ],
  [
    'the master fails PING with MISCONF',
    { ...nodes({ '10.0.0.1': { pingError: 'MISCONF' } }), ...settings({ flags: 'master,s_down' }) },
    ['problem refuses-writes'],
  ],
  [
    'the master and a replica fail PING with MISCONF',
    nodes({ '10.0.0.1': { pingError: 'MISCONF' }, '10.0.0.2': { pingError: 'MISCONF' } }),
    ['problem refuses-writes', 'problem refuses-writes'],
  ],
  [
    'writes are paused, and a replica cannot write its append-only file',
    nodes({
      '10.0.0.1': { writesPaused: true },
      '10.0.0.2': { info: info('10.0.0.2', { aof_enabled: 1, aof_last_write_status: 'err' }) },
    }),
    ['problem refuses-writes', 'problem refuses-writes'],
  ],
  ['writes are paused', nodes({ '10.0.0.1': { writesPaused: true } }), ['problem refuses-writes']],
  [
    'one sentinel reports another master',
    sentinels({ 2: { masterAddress: { host: '10.0.0.2', port: 6379 } } }),
    ['problem master-address'],
  ],
  [
    'one sentinel has a lower config epoch',
    sentinels({ 2: { master: masterRow({ 'config-epoch': 2 }) } }),
    ['warning config-epoch'],
  ],
  ['quorums differ', sentinels({ 2: { master: masterRow({ quorum: 3 }) } }), ['warning sentinel-settings']],
  ['one sentinel knows no other sentinel', sentinels({ 2: { peers: [] } }), ['warning sentinel-peers']],
  [
    'one sentinel does not monitor the master',
    sentinels({ 2: { masterAddress: undefined, master: row({}), peers: [] } }),
    ['problem name-unknown'],
  ],
  [
    'a sentinel that denies INFO does not monitor the master',
    sentinels({ 2: { masterAddress: undefined, master: row({}), peers: [], deniedCommands: ['INFO'] } }),
    ['problem name-unknown', 'note own-rights'],
  ],
  ['the quorum exceeds the number of sentinels', settings({ quorum: 4 }), ['problem quorum']],
  ['the quorum equals the number of sentinels', settings({ quorum: 3 }), ['warning quorum']],
  ['the quorum is one', settings({ quorum: 1 }), ['warning quorum']],
  [
    'one of three sentinels is frozen',
    sentinels({ 2: { failure: { ...unreachable, reason: 'silent' }, masterAddress: undefined } }),
    ['warning unreachable-address'],
  ],
  [
    'two sentinels',
    { sentinels: [1, 2].map((number) => aSentinel(number, {}, 2)) },
    ['problem sentinel-count'],
  ],
  [
    'one sentinel',
    { sentinels: [aSentinel(1, { master: masterRow({ quorum: 1 }) }, 1)] },
    ['problem sentinel-count'],
  ],
  [
    'four sentinels',
    { sentinels: [1, 2, 3, 4].map((number) => aSentinel(number, {}, 4)) },
    ['note sentinel-count'],
  ],
  ['five sentinels', { sentinels: [1, 2, 3, 4, 5].map((number) => aSentinel(number, {}, 5)) }, []],
  [
    'two of three sentinels on one host',
    sentinels({ 2: { announced: { host: '10.0.1.1', port: 26_380 } } }),
    ['warning single-host'],
  ],
  ['CKQUORUM fails', sentinels({ 3: { quorumError: 'NOQUORUM 1 usable Sentinels.' } }), ['problem ckquorum']],
  [
    'TILT',
    sentinels({ 3: { info: infoRow({ sentinel_tilt: 1, redis_version: '7.0.15' }) } }),
    ['problem tilt'],
  ],
  [
    'down-after-milliseconds is below 1000',
    settings({ 'down-after-milliseconds': 999 }),
    ['problem down-after'],
  ],
  [
    'the master has a second name',
    sentinels({
      2: {
        info: infoRow({
          redis_version: '7.0.15',
          sentinel_tilt: 0,
          master0: 'name=old,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3',
        }),
      },
    }),
    ['problem second-name'],
  ],
  [
    'two sentinels list a replica by name and by IP address',
    sentinels({ 1: { replicas: withSecondAddress() }, 2: { replicas: withSecondAddress() } }),
    ['problem second-address'],
  ],
  [
    'a sentinel lists a replica with priority 0 twice',
    sentinels({ 2: { replicas: withSecondAddress({ 'slave-priority': 0 }) } }),
    ['note second-address'],
  ],
  [
    'INFO is denied, and a sentinel reports a broken link',
    {
      ...nodes({ '10.0.0.1': { replicas: [] }, '10.0.0.2': { info: infoRow({}), deniedCommands: ['INFO'] } }),
      ...sentinels({ 1: { replicas: [replicaRow('10.0.0.2', { 'master-link-status': 'err' })] } }),
    },
    ['warning replica-link', 'note own-rights'],
  ],
  [
    'a guard was killed during a failover',
    sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 2601 }) } }),
    ['warning down-after'],
  ],
  ['the sentinels are paused', settings({ 'down-after-milliseconds': 1_800_500 }), ['warning paused']],
  ['CONFIG is renamed', nodes({ '10.0.0.2': { renamed: ['CONFIG'] } }), ['problem renamed-commands']],
  [
    'a replica is writable',
    nodes({ '10.0.0.2': { config: config({ 'replica-read-only': 'no' }) } }),
    ['warning writable-replica'],
  ],
  [
    'down-after-milliseconds is just below the default',
    settings({ 'down-after-milliseconds': 29_999, 'failover-timeout': 180_000 }),
    [],
  ],
  [
    'down-after-milliseconds is the default',
    settings({ 'down-after-milliseconds': 30_000, 'failover-timeout': 180_000 }),
    ['note down-after'],
  ],
  [
    'down-after-milliseconds is above a minute',
    settings({ 'down-after-milliseconds': 61_000, 'failover-timeout': 180_000 }),
    ['warning down-after'],
  ],
  ['failover-timeout is too short', settings({ 'failover-timeout': 2999 }), ['problem failover-timeout']],
  ['failover-timeout is too long', settings({ 'failover-timeout': 180_000 }), ['note failover-timeout']],
  [
    'a failover is in progress',
    sentinels({ 1: { master: masterRow({ flags: 'master,failover_in_progress' }) } }),
    ['warning failover-under-way'],
  ],
  [
    'a leader still reports a dead node that the others have replaced',
    superseded,
    [
      'problem stuck-failover',
      'problem master-address',
      'warning node-down',
      'warning failover-under-way',
      'warning wrong-master',
    ],
  ],
  [
    'a sentinel announces an unreachable address',
    sentinels({ 1: { announcedFailure: unreachable } }),
    ['warning unreachable-address'],
  ],
  [
    'only the sentinels reach a replica',
    nodes({ '10.0.0.2': { failure: unreachable } }),
    ['warning unreachable-address'],
  ],
  [
    'only the sentinels reach the master',
    nodes({ '10.0.0.1': { failure: unreachable, replicas: [] } }),
    ['problem unreachable-address'],
  ],
  [
    'a replica is down',
    {
      ...nodes({ '10.0.0.1': { replicas: [] }, '10.0.0.2': { failure: unreachable } }),
      sentinels: seeingDown,
    },
    ['warning node-down'],
  ],
  [
    'a replica is down, and the other one has lost its master',
    {
      ...nodes({
        '10.0.0.1': { replicas: [] },
        '10.0.0.2': { failure: unreachable },
        '10.0.0.3': { info: info('10.0.0.3', { master_link_status: 'down' }) },
      }),
      sentinels: seeingDown,
    },
    ['problem replica-link', 'warning node-down'],
  ],
  [
    'a replica announces an unreachable address',
    { ...nodes({ '10.0.0.2': { failure: unreachable } }), sentinels: seeingDown },
    ['warning unreachable-address'],
  ],
  ['a sentinel does not reach a node', sentinels({ 2: { replicas: viewOfDown } }), ['warning false-alarm']],
  ['sentinels do not reach the master', settings({ flags: 'master,s_down' }), ['problem false-alarm']],
  [
    'sentinels do not know each other',
    { sentinels: [1, 2, 3].map((number) => aSentinel(number, { peers: [] })) },
    ['warning sentinel-peers'],
  ],
  ['two sentinels have the same id', sentinels({ 2: { id: 'id-1' } }), ['problem sentinel-peers']],
  ['the sentinels know none of the replicas', { nodes: [aNode('10.0.0.1')] }, ['problem no-replica']],
  [
    'the master is down',
    {
      ...nodes({
        '10.0.0.1': { failure: unreachable, replicas: [], info: infoRow({}), config: row({}) },
        '10.0.0.2': { info: info('10.0.0.2', { master_link_status: 'down' }) },
        '10.0.0.3': { info: info('10.0.0.3', { master_link_status: 'down' }) },
      }),
      ...settings({ flags: 'master,s_down,o_down' }),
    },
    ['problem node-down'],
  ],
  [
    'a replica has lost its master',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { master_link_status: 'down' }) } }),
    ['warning replica-link'],
  ],
  [
    'all replicas have lost their master',
    nodes({
      '10.0.0.2': { info: infoRow({ master_link_status: 'down' }) },
      '10.0.0.3': { info: infoRow({ master_link_status: 'down' }) },
    }),
    ['problem replica-link'],
  ],
  [
    'a replica has not acknowledged for 3 s',
    nodes({
      '10.0.0.1': { replicas: [row({ ip: '10.0.0.2', port: 6379, state: 'online', offset: 5000, lag: 3 })] },
    }),
    ['warning replica-lag'],
  ],
  [
    'a replica that is synchronizing is not behind',
    nodes({
      '10.0.0.1': { replicas: [row({ ip: '10.0.0.2', port: 6379, state: 'send_bulk', offset: 0, lag: 9 })] },
    }),
    [],
  ],
  [
    'a replica has acknowledged nothing',
    nodes({
      '10.0.0.1': { replicas: [row({ ip: '10.0.0.2', port: 6379, state: 'online', offset: 0, lag: 0 })] },
    }),
    ['warning unconfirmed-replica'],
  ],
  [
    'one replica is never promoted',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { slave_priority: 0 }) } }),
    ['note replica-priority'],
  ],
  [
    'no replica can be promoted',
    nodes({
      '10.0.0.2': { info: info('10.0.0.2', { slave_priority: 0 }) },
      '10.0.0.3': { info: info('10.0.0.3', { slave_priority: 0 }) },
    }),
    ['problem replica-priority'],
  ],
  [
    'the replicas have different priorities',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { slave_priority: 50 }) } }),
    ['note replica-priority'],
  ],
  ['no replica', { nodes: [aNode('10.0.0.1', { replicas: [] })] }, ['problem no-replica']],
  [
    'a replica of a replica',
    nodes({ '10.0.0.2': { replicates: { host: '10.0.0.3', port: 6379 } } }),
    ['warning wrong-master'],
  ],
  [
    'a second master',
    nodes({ '10.0.0.2': { role: 'master', replicates: undefined } }),
    ['problem stale-master'],
  ],
  [
    'the reported master is a replica',
    nodes({ '10.0.0.1': { role: 'replica', replicates: { host: '10.0.0.2', port: 6379 } } }),
    ['problem stale-master'],
  ],
  [
    'min-replicas-to-write is 0',
    nodes({ '10.0.0.2': { config: config({ 'min-replicas-to-write': 0 }) } }),
    ['warning min-replicas'],
  ],
  [
    'min-replicas-to-write equals the number of replicas',
    nodes({ '10.0.0.2': { config: config({ 'min-replicas-to-write': 2 }) } }),
    ['warning min-replicas'],
  ],
  [
    'min-replicas-to-write is 0 with a single replica',
    {
      nodes: [
        aNode('10.0.0.1', { config: config({ 'min-replicas-to-write': 0 }) }),
        aNode('10.0.0.2', { config: config({ 'min-replicas-to-write': 0 }) }),
      ],
    },
    ['note min-replicas'],
  ],
  [
    'the memory is full',
    nodes({ '10.0.0.1': { info: info('10.0.0.1', { ...memory, used_memory: 1_100_000 }) } }),
    ['problem refuses-writes'],
  ],
  [
    'the memory is nearly full',
    nodes({ '10.0.0.1': { info: info('10.0.0.1', { ...memory, used_memory: 950_000 }) } }),
    ['warning refuses-writes'],
  ],
  [
    'the memory is full only if buffers are counted',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', { ...memory, used_memory: 1_100_000, mem_not_counted_for_evict: 300_000 }),
      },
    }),
    [],
  ],
  [
    'a full cache evicts',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', {
          ...memory,
          used_memory: 1_100_000,
          maxmemory_policy: 'volatile-lru',
          db0: 'keys=9,expires=3,avg_ttl=0',
        }),
      },
    }),
    [],
  ],
  [
    'a full cache has no key left',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', { ...memory, used_memory: 1_100_000, maxmemory_policy: 'allkeys-lru' }),
      },
    }),
    ['problem refuses-writes'],
  ],
  [
    'a full cache has nothing that expires',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', {
          ...memory,
          used_memory: 1_100_000,
          maxmemory_policy: 'volatile-lru',
          db0: 'keys=9,expires=0,avg_ttl=0',
        }),
      },
    }),
    ['problem refuses-writes'],
  ],
  [
    'a snapshot failed',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', { rdb_last_bgsave_status: 'err' }),
        config: config({ save: '3600 1', 'stop-writes-on-bgsave-error': 'yes' }),
      },
    }),
    ['problem refuses-writes'],
  ],
  [
    'a snapshot failed, but stop-writes-on-bgsave-error is off',
    nodes({
      '10.0.0.1': {
        info: info('10.0.0.1', { rdb_last_bgsave_status: 'err' }),
        config: config({ save: '3600 1', 'stop-writes-on-bgsave-error': 'no' }),
      },
    }),
    [],
  ],
  [
    'the append-only file cannot be written',
    nodes({
      '10.0.0.1': { info: info('10.0.0.1', { aof_enabled: 1, aof_last_write_status: 'err' }) },
    }),
    ['problem refuses-writes'],
  ],
  [
    'replicas are missing',
    nodes({ '10.0.0.1': { info: info('10.0.0.1', { min_slaves_good_slaves: 0 }) } }),
    ['problem refuses-writes'],
  ],
  [
    "only the master has a client's ACL user",
    nodes({ '10.0.0.2': { users: users(null) } }),
    ['problem client-users'],
  ],
  [
    "a client's ACL user has other permissions on a replica",
    nodes({ '10.0.0.2': { users: users({ permissions: new Set(['+get']) }) } }),
    ['warning client-users'],
  ],
  [
    'another version describes the same ACL user differently',
    nodes({
      '10.0.0.2': {
        users: users({ permissions: new Set(['+get']) }),
        info: info('10.0.0.2', { redis_version: '7.2.4' }),
      },
    }),
    ['note mixed-versions'],
  ],
  ['ACL GETUSER is denied', nodes({ '10.0.0.2': { users: new Map() } }), []],
  [
    'a setting differs on the master',
    nodes({ '10.0.0.1': { config: config({ 'notify-keyspace-events': 'Ex' }) } }),
    ['warning node-settings'],
  ],
  [
    'a switchover was killed',
    {
      ...nodes({ '10.0.0.3': { config: config({ 'replica-priority': 1_000_100 }) } }),
      ...sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 20_001 }) } }),
    },
    ['warning unfinished-switchover', 'warning sentinel-settings'],
  ],
  [
    'min-replicas-to-write exceeds the number of replicas',
    nodes({ '10.0.0.2': { config: config({ 'min-replicas-to-write': 3 }) } }),
    ['problem min-replicas'],
  ],
  [
    'persistence is off',
    nodes({ '10.0.0.2': { config: config({ appendonly: 'no' }) } }),
    ['warning persistence'],
  ],
  [
    'only RDB persistence is on',
    nodes({ '10.0.0.2': { config: config({ appendonly: 'no', save: '3600 1' }) } }),
    ['warning persistence'],
  ],
  [
    'a full synchronization is delayed',
    nodes({ '10.0.0.2': { config: config(syncDelay) } }),
    ['warning min-replicas'],
  ],
  [
    'the delay does not apply',
    nodes({ '10.0.0.2': { config: config({ ...syncDelay, 'repl-diskless-sync': 'no' }) } }),
    [],
  ],
  [
    'protected mode without a password',
    nodes({ '10.0.0.2': { config: config({ 'protected-mode': 'yes' }), allowsAnonymous: true } }),
    ['problem protected-mode'],
  ],
  [
    'protected mode with bind before Redis 7.0',
    nodes({
      '10.0.0.1': { info: info('10.0.0.1', { redis_version: '6.2.14' }) },
      '10.0.0.2': {
        config: config({ 'protected-mode': 'yes', bind: '10.0.0.2' }),
        info: info('10.0.0.2', { redis_version: '6.2.14' }),
        allowsAnonymous: true,
      },
      '10.0.0.3': { info: info('10.0.0.3', { redis_version: '6.2.14' }) },
    }),
    [],
  ],
  [
    'a sentinel in protected mode',
    sentinels({ 2: { failure: { reason: 'protected', message: 'DENIED' } } }),
    ['problem protected-mode'],
  ],
  [
    'protected mode with a password',
    nodes({ '10.0.0.2': { config: config({ 'protected-mode': 'yes' }) } }),
    [],
  ],
  [
    'a node rejects other hosts',
    nodes({ '10.0.0.2': { failure: { reason: 'protected', message: 'DENIED' } } }),
    ['problem protected-mode'],
  ],
  [
    'a node rejects the credentials',
    nodes({ '10.0.0.2': { failure: { reason: 'refused', message: 'WRONGPASS' } } }),
    ['problem own-rights'],
  ],
  [
    'CONFIG GET is denied',
    nodes({ '10.0.0.2': { deniedCommands: ['CONFIG GET'] }, '10.0.0.3': { deniedCommands: ['CONFIG GET'] } }),
    ['note own-rights'],
  ],
  [
    "the sentinels' user may not run SLAVEOF",
    nodes({
      '10.0.0.2': {
        missingPermissions: [{ user: 's', purpose: 'sentinels', command: 'SLAVEOF', aclRules: ['+slaveof'] }],
      },
    }),
    ['problem server-rights'],
  ],
  ['a node lacks masterauth', nodes({ '10.0.0.1': { hasMasterAuth: false } }), ['problem master-auth']],
  [
    'the nodes need no password',
    nodes(
      Object.fromEntries(
        ['10.0.0.1', '10.0.0.2', '10.0.0.3'].map((host) => [
          host,
          { hasMasterAuth: false, allowsAnonymous: true },
        ]),
      ),
    ),
    [],
  ],
  [
    'a certificate is for another name',
    nodes({ '10.0.0.2': { certificate: { validUntil: at + 99 * day, mismatch: 'not in the list' } } }),
    ['warning certificate-name'],
  ],
  [
    'a certificate is not accepted',
    nodes({ '10.0.0.2': { failure: { reason: 'certificate', message: 'not accepted' } } }),
    ['problem certificate-name'],
  ],
  [
    'a certificate has expired',
    nodes({ '10.0.0.2': { failure: { reason: 'certificate', detail: 'expired', message: 'has expired' } } }),
    ['problem certificate-expiry'],
  ],
  [
    'a certificate expires this week',
    nodes({ '10.0.0.2': { certificate: { validUntil: at + 6 * day, mismatch: undefined } } }),
    ['problem certificate-expiry'],
  ],
  [
    'a certificate expires in 30 days',
    nodes({ '10.0.0.2': { certificate: { validUntil: at + 30 * day, mismatch: undefined } } }),
    ['warning certificate-expiry'],
  ],
  [
    'a certificate expires in 31 days',
    nodes({ '10.0.0.2': { certificate: { validUntil: at + 31 * day, mismatch: undefined } } }),
    [],
  ],
  [
    'a replica is newer',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { redis_version: '7.2.4' }) } }),
    ['note mixed-versions'],
  ],
  [
    'a replica is Redis 7.2, and its master Valkey 8',
    nodes({
      '10.0.0.1': { info: info('10.0.0.1', { valkey_version: '8.1.1', redis_version: '7.2.4' }) },
      '10.0.0.2': { info: info('10.0.0.2', { redis_version: '7.2.4' }) },
      '10.0.0.3': { info: info('10.0.0.3', { valkey_version: '8.1.1', redis_version: '7.2.4' }) },
    }),
    ['note mixed-versions'],
  ],
  [
    'a replica is Valkey 8, and its master Redis 7.4',
    nodes({
      '10.0.0.1': { info: info('10.0.0.1', { redis_version: '7.4.1' }) },
      '10.0.0.2': { info: info('10.0.0.2', { valkey_version: '8.1.1', redis_version: '7.2.4' }) },
      '10.0.0.3': { info: info('10.0.0.3', { redis_version: '7.4.1' }) },
    }),
    ['warning mixed-versions', 'note mixed-versions'],
  ],
  [
    'a replica is older',
    nodes({ '10.0.0.2': { info: info('10.0.0.2', { redis_version: '6.2.14' }) } }),
    ['warning mixed-versions', 'note mixed-versions'],
  ],
  [
    'a sentinel is older',
    sentinels({ 2: { info: infoRow({ redis_version: '6.2.14' }) } }),
    ['note mixed-versions'],
  ],
];
