import { describe, expect, test } from 'vitest';
import type { NodeSnapshot, SentinelSnapshot, Snapshot } from '../src/snapshot/snapshot.ts';
import { effectiveMaxPause } from '../src/commands/switchover/pause.ts';
import { decide, type Plan, type SwitchoverOptions } from '../src/commands/switchover/plan.ts';
import {
  aNode,
  aSentinel,
  healthySnapshot,
  infoRow,
  masterRow,
  replicaRow,
  row,
  withSecondAddress,
} from './healthy-snapshot.ts';

const options: SwitchoverOptions = { to: undefined, maxLagBytes: 1000 };
const master = { host: '10.0.0.1', port: 6379 };
const first = { host: '10.0.0.2', port: 6379 };
const second = { host: '10.0.0.3', port: 6379 };

function aReplica(
  host: string,
  info: Readonly<Record<string, string | number>> = {},
  more: Partial<NodeSnapshot> = {},
): NodeSnapshot {
  const defaults = { master_link_status: 'up', slave_priority: 100, slave_repl_offset: 5000 };
  return aNode(host, { info: infoRow({ ...defaults, ...info }), ...more });
}

const healthy: readonly NodeSnapshot[] = [aNode('10.0.0.1'), aReplica('10.0.0.2'), aReplica('10.0.0.3')];

function surveyWith(
  nodes: readonly NodeSnapshot[] = healthy,
  sentinels?: readonly SentinelSnapshot[],
): Snapshot {
  return healthySnapshot({ nodes, ...(sentinels && { sentinels }) });
}

function withFirst(info: Readonly<Record<string, string | number>>, more?: Partial<NodeSnapshot>): Snapshot {
  return surveyWith([aNode('10.0.0.1'), aReplica('10.0.0.2', info, more), aReplica('10.0.0.3')]);
}

function all(more: Partial<SentinelSnapshot>): SentinelSnapshot[] {
  return [1, 2, 3].map((number) => aSentinel(number, more));
}

const down = { reason: 'unreachable', message: 'no connection' } as const;

describe('a plan', () => {
  const rows: readonly [what: string, snapshot: Snapshot, options: SwitchoverOptions, plan: Partial<Plan>][] =
    [
      [
        'deprioritizes a replica with the same priority as the candidate',
        surveyWith(),
        options,
        {
          master,
          candidate: first,
          preferences: [{ address: second, priority: 1_000_100, before: 100 }],
        },
      ],
      [
        "prefers a leader that is not on the master's host",
        surveyWith(healthy, [
          aSentinel(1, { announced: { ...master, port: 26_379 } }),
          aSentinel(2),
          aSentinel(3),
        ]),
        options,
        { sentinels: [2, 3, 1].map((number) => aSentinel(number).address) },
      ],
      ['promotes the replica given by --to', surveyWith(), { ...options, to: second }, { candidate: second }],
      [
        'prefers the lowest priority',
        withFirst({ slave_priority: 101 }),
        options,
        { candidate: second, preferences: [] },
      ],
      ['prefers the highest offset', withFirst({ slave_repl_offset: 4999 }), options, { candidate: second }],
      [
        'skips a replica that lags too much',
        withFirst({ slave_repl_offset: 3999 }),
        options,
        { candidate: second },
      ],
      [
        'skips a replica with priority 0',
        withFirst({ slave_priority: 0 }),
        options,
        { candidate: second, preferences: [] },
      ],
      [
        'skips a replica that is down',
        withFirst({}, { failure: down }),
        options,
        { candidate: second, preferences: [] },
      ],
      [
        'skips a replica that is older than the master, and keeps Sentinel from choosing it',
        surveyWith([
          aNode('10.0.0.1'),
          aReplica('10.0.0.2', { redis_version: '6.2.14', slave_priority: 1 }),
          aReplica('10.0.0.3', { redis_version: '7.0.2' }),
        ]),
        options,
        { candidate: second, preferences: [{ address: first, priority: 1_000_001, before: 1 }] },
      ],
      [
        'promotes a newer replica',
        withFirst({ redis_version: '7.2.4', valkey_version: '9.1.2' }),
        options,
        { candidate: first },
      ],
      [
        'deprioritizes a replica with a better priority than the candidate',
        withFirst({ slave_priority: 1 }),
        { ...options, to: second },
        {
          preferences: [{ address: first, priority: 1_000_001, before: 1 }],
        },
      ],
      [
        'does not choose a leader in TILT mode',
        surveyWith(healthy, [
          aSentinel(1, { info: infoRow({ sentinel_tilt: 1 }) }),
          aSentinel(2),
          aSentinel(3),
        ]),
        options,
        { sentinels: ['10.0.1.2', '10.0.1.3', '10.0.1.1'].map((host) => ({ host, port: 26_379 })) },
      ],
      [
        'overrides down-after-milliseconds on one sentinel if none would demote the old master after a kill',
        surveyWith(healthy, all({ master: masterRow({ 'down-after-milliseconds': 8000 }) })),
        options,
        {
          downAfterMs: 8000,
          downAfterOverride: {
            sentinel: { host: '10.0.1.2', port: 26_379 },
            downAfterMs: 20_001,
            before: 8000,
          },
        },
      ],
      [
        'lists nodes without a config file',
        withFirst({ config_file: '' }),
        options,
        { withoutConfigFile: [first] },
      ],
      [
        'records the shortest down-after-milliseconds',
        surveyWith(healthy, [
          aSentinel(1),
          aSentinel(2),
          aSentinel(3, { master: masterRow({ 'down-after-milliseconds': 900 }) }),
        ]),
        options,
        { downAfterMs: 900, downAfterOverride: undefined },
      ],
    ];

  test.each(rows)('%s', (_, snapshot, wanted, plan) => {
    expect(decide(snapshot, wanted)).toMatchObject({ kind: 'go', plan });
  });
});

describe('a switchover is not safe', () => {
  const rows: readonly [
    when: string,
    snapshot: Snapshot,
    options: SwitchoverOptions,
    reasons: readonly string[],
  ][] = [
    ['to the master', surveyWith(), { ...options, to: master }, ['10.0.0.1:6379 is already the master']],
    [
      'to an unknown address',
      surveyWith(),
      { ...options, to: { host: '10.9.9.9', port: 1 } },
      ['10.9.9.9:1 is not a replica of mymaster; its replicas are: 10.0.0.2:6379, 10.0.0.3:6379'],
    ],
    [
      'to a replica without a link',
      withFirst({ master_link_status: 'down' }),
      { ...options, to: first },
      ['10.0.0.2:6379 is disconnected from the master'],
    ],
    [
      'to a replica that is older than the master',
      withFirst({ redis_version: '6.2.14' }),
      { ...options, to: first },
      [
        '10.0.0.2:6379 runs 6.2.14 and may have dropped writes of the master, which runs 7.0.15: upgrade it and let it resynchronize in full',
      ],
    ],
    [
      'from Valkey 9 to its only replica, Redis 7.0',
      surveyWith([
        aNode('10.0.0.1', { info: infoRow({ redis_version: '7.2.4', valkey_version: '9.1.2' }) }),
        aReplica('10.0.0.2', { redis_version: '7.0.15' }),
      ]),
      options,
      [
        '10.0.0.2:6379 runs 7.0.15 and may have dropped writes of the master, which runs Valkey 9.1.2: upgrade it and let it resynchronize in full',
      ],
    ],
    [
      'to the replica of another master',
      withFirst({}, { replicates: second }),
      { ...options, to: first },
      ['10.0.0.2:6379 replicates 10.0.0.3:6379 instead of the master'],
    ],
    [
      'to a replica that the sentinels have marked as down',
      surveyWith(
        healthy,
        all({ replicas: [replicaRow('10.0.0.2', { flags: 'slave,s_down' }), replicaRow('10.0.0.3')] }),
      ),
      { ...options, to: first },
      ['10.0.0.2:6379 is not eligible for promotion according to the sentinels; see SENTINEL REPLICAS'],
    ],
    ['without replicas', surveyWith([aNode('10.0.0.1')]), options, ['mymaster has no replica to promote']],
    [
      'without an eligible replica',
      surveyWith([aNode('10.0.0.1'), aReplica('10.0.0.2', { slave_priority: 0 })]),
      options,
      ['10.0.0.2:6379 has replica-priority 0, so Sentinel never promotes it'],
    ],
    [
      'when the sentinels disagree',
      surveyWith(healthy, [aSentinel(1), aSentinel(2), aSentinel(3, { masterAddress: first })]),
      options,
      [
        'sentinel 10.0.1.3:26379 reports 10.0.0.2:6379 as the master, but others report 10.0.0.1:6379. Try again when they agree, or run "switchmaster doctor"',
      ],
    ],
    [
      'during a failover',
      surveyWith(healthy, [
        aSentinel(1, { master: masterRow({ flags: 'master,failover_in_progress' }) }),
        aSentinel(2),
      ]),
      options,
      ['sentinel 10.0.1.1:26379 is already running a failover. Try again when it has finished'],
    ],
    [
      'during another switchover',
      withFirst({}, { config: row({ 'replica-priority': 1_000_100 }) }),
      options,
      [
        'another switchover is in progress or was killed, and has temporary settings on 10.0.0.2:6379. If no switchover is running, run "switchmaster repair"',
      ],
    ],
    [
      'when the master is monitored under a second name',
      surveyWith(healthy, [
        aSentinel(1),
        aSentinel(2, {
          info: infoRow({
            master0: 'name=mymaster,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3',
            master1: 'name=old name,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3',
            master2: 'name=another,status=ok,address=10.0.0.9:6379,slaves=2,sentinels=3',
          }),
        }),
      ]),
      options,
      [
        `the sentinels also monitor 10.0.0.1:6379 under the name 'old name' and would start a second failover for it. If no application uses that name, run SENTINEL REMOVE "old name" on each sentinel`,
      ],
    ],
    [
      'without a majority of the sentinels',
      surveyWith(healthy, [
        aSentinel(1),
        ...[2, 3].map((n) => aSentinel(n, { failure: down, masterAddress: undefined })),
      ]),
      options,
      [
        'only 1 of 3 sentinels are reachable, and a majority is needed. Start the missing sentinels, or check the network',
      ],
    ],
    [
      'without a quorum',
      surveyWith(healthy, all({ quorumError: 'NOQUORUM 1 usable Sentinels' })),
      options,
      ['no sentinel can lead a failover: NOQUORUM 1 usable Sentinels. Run "switchmaster doctor" for details'],
    ],
    [
      'while all sentinels are in TILT mode',
      surveyWith(healthy, all({ info: infoRow({ sentinel_tilt: 1 }) })),
      options,
      [
        'no sentinel can lead a failover: all of them are in TILT mode. Run "switchmaster doctor" for details',
      ],
    ],
    [
      'with a master that cannot pause writes',
      surveyWith([aNode('10.0.0.1', { info: infoRow({ redis_version: '6.0.16' }) }), ...healthy.slice(1)]),
      options,
      [
        'the master 10.0.0.1:6379 runs version 6.0.16, but CLIENT PAUSE WRITE needs 6.2 or later. Upgrade the master to use switchover',
      ],
    ],
    [
      'when the reported master is a replica',
      surveyWith([aNode('10.0.0.1', { role: 'replica' }), ...healthy.slice(1)]),
      options,
      ['the sentinels report 10.0.0.1:6379 as the master, but it is a replica. Run "switchmaster doctor"'],
    ],
  ];

  test.each(rows)('%s', (_, snapshot, wanted, reasons) => {
    expect(decide(snapshot, wanted)).toEqual({ kind: 'stop', reasons });
  });
});

test.each([
  [5000, 30_000, 5000],
  [5000, 3000, 3000],
  [5000, 1000, 1500],
])(
  '--max-pause-ms %d with down-after-milliseconds %d allows a pause of %d ms',
  (wantedMs, downAfterMs, expected) => {
    expect(effectiveMaxPause(wantedMs, downAfterMs)).toBe(expected);
  },
);

describe('a replica that is listed twice', () => {
  const snapshot = surveyWith(healthy, all({ replicas: withSecondAddress() }));

  test('is refused as the target', () => {
    expect(decide(snapshot, { ...options, to: first })).toEqual({
      kind: 'stop',
      reasons: [expect.stringContaining('is listed as 10.0.0.2:6379 and redis-2:6379')],
    });
  });

  test.each([second, undefined])('is deprioritized in a switchover to %j', (to) => {
    expect(decide(snapshot, { ...options, to })).toMatchObject({
      plan: { candidate: second, preferences: [{ address: first }] },
    });
  });
});

test.each(['SENTINEL MASTER', 'SENTINEL CKQUORUM'])('a denied %s is not a passed check', (command) => {
  expect(decide(surveyWith(healthy, all({ deniedCommands: [command] })), options)).toEqual({
    kind: 'stop',
    reasons: [expect.stringContaining(command)],
  });
});

test.each([
  ["a third host before the candidate's and the master's", [master, first, second], [3, 2, 1]],
  ["the candidate's host before the master's", [master, master, first], [3, 1, 2]],
  ['the listed order on one host', [master, master, master], [1, 2, 3]],
])('the choice of the leader prefers %s', (_, hosts, order) => {
  const settings = masterRow({ 'down-after-milliseconds': 8000 });
  const sentinels = hosts.map(({ host }, i) =>
    aSentinel(i + 1, { announced: { host, port: 26_379 + i }, master: settings }),
  );
  const expected = order.map((number) => aSentinel(number).address);
  expect(decide(surveyWith(healthy, sentinels), options)).toMatchObject({
    plan: { candidate: first, sentinels: expected, downAfterOverride: { sentinel: expected[1] } },
  });
});
