import { describe, expect, test } from 'vitest';
import { failedLeaders, nextAction } from '../../../src/guard/next-action.ts';
import type { Decision, GuardSettings } from '../../../src/guard/types.ts';
import { applyObservation, startOutage, type OutageObservation } from '../../../src/guard/outage.ts';
import type { ListedReplica, ReplicaState, SentinelState, Vote } from '../../../src/guard/queries.ts';
import type { SentinelViews, SentinelView } from '../../../src/topology/state/consensus.ts';
import { A, B, C, keyOf, threeSentinels } from './history.ts';

/*
 * Each history lists timed observations after the loss of the master A, with the decision that the guard must
 * make. B and C are the replicas. s1 to s3 are the sentinels, in leader order.
 */

type Observe = (now: number) => OutageObservation;

const master =
  (reply: 'responds' | 'refused' | 'silent'): Observe =>
  (now) => ({ type: 'master', reply, queriedAt: now });
const refused = master('refused');
const silent = master('silent');

const listed = (address: typeof B, overrides: Partial<ListedReplica> = {}): ListedReplica => ({
  ...{
    address,
    runId: `run-${address.host}`,
    priority: 100,
    offset: 500,
    infoAgeMs: 4000,
    linkDownMs: 0,
    isUp: true,
  },
  ...overrides,
});

/** By default, a sentinel that has lost the master and can lead a failover. */
const report =
  (sentinel: string, overrides: Partial<SentinelState> = {}): Observe =>
  (now) => ({
    type: 'sentinel',
    sentinel: keyOf(sentinel),
    reply: {
      ...{
        queriedAt: now,
        at: now,
        master: A,
        configEpoch: 1,
        quorum: 2,
        known: 3,
        hasLink: false,
        silentMs: now + 500,
      },
      ...{
        downMs: undefined,
        isFailingOver: false,
        isTilted: false,
        downAfterMs: 30_000,
        failoverTimeoutMs: 60_000,
      },
      ...{ vote: undefined, replicas: [listed(B), listed(C)], hidden: 0, others: [] },
      ...overrides,
    },
  });

/** By default, a disconnected replica that has all the data. */
const replica =
  (address: typeof B, overrides: Partial<ReplicaState> = {}): Observe =>
  (now) => ({
    type: 'replica',
    address,
    reply: {
      queriedAt: now,
      isMaster: false,
      hasLink: false,
      masterIdleMs: 0,
      priority: 100,
      offset: 1000,
      hasKeys: true,
      ...overrides,
    },
  });

const vote =
  (sentinel: string, epoch: number, cast: Vote | undefined): Observe =>
  () => ({ type: 'vote', sentinel: keyOf(sentinel), epoch, vote: cast });
const failoverReplied =
  (sentinel: string): Observe =>
  () => ({ type: 'failover-replied', sentinel: keyOf(sentinel) });
const votesFor = (sentinel: string, id: string, epoch = 2): Observe => vote(sentinel, epoch, { id, epoch });

const replicas = [replica(B), replica(C)];
const allDisconnected = [...threeSentinels.map((sentinel) => report(sentinel)), ...replicas];
/** The steps from a crash to the end of the grace period. */
const crash: Step[] = [
  [0, [refused, ...allDisconnected], 'wait grace until 200'],
  [200, [refused, ...allDisconnected], 'elect s1 in 2'],
];

type Step = readonly [at: number, observations: readonly Observe[], decision: string];

interface History {
  readonly settings?: Partial<GuardSettings>;
  /** `lost` sentinels are unreachable, and `dead` ones refuse connections. */
  readonly lost?: readonly string[];
  readonly dead?: readonly string[];
  /** When the `lost` and `dead` sentinels fail. Default: 0. */
  readonly lostAt?: number;
  readonly steps: readonly Step[];
}

const connectionRefused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });

function viewsOf({ lost = [], dead: refusing = [], lostAt = 0 }: History): SentinelViews {
  return new Map(
    threeSentinels.map((name): [string, SentinelView] => {
      const state = lost.includes(name) || refusing.includes(name) ? 'lost' : 'connected';
      const error = refusing.includes(name) ? connectionRefused : undefined;
      const rest = { configured: true, lastSeenAt: lostAt, report: undefined };
      return [keyOf(name), { address: { host: name, port: 26379 }, id: `id-${name}`, state, error, ...rest }];
    }),
  );
}

function formatDecision(decision: Decision): string {
  const name = 'sentinel' in decision ? decision.sentinel.split(':')[0] : '';
  if (decision.do === 'elect') return `elect ${name} in ${decision.epoch}`;
  if (decision.do === 'order') return `order ${name}`;
  return decision.do === 'wait' ? `wait ${decision.why} until ${decision.until}` : `leave ${decision.why}`;
}

function runHistory(history: History): string[] {
  const settings = { graceMs: 200, silentMs: 15_000, dryRun: false, ...history.settings };
  let outage = startOutage(A, 0);
  return history.steps.map(([at, observations]) => {
    for (const observe of observations) outage = applyObservation(outage, observe(at), at);
    if (outage.isOver) return 'over';
    const sentinels = viewsOf(at < (history.lostAt ?? 0) ? { steps: [] } : history);
    const decision = nextAction(outage, sentinels, settings, at);
    // Record the action that the guard takes on this decision.
    if (decision.do === 'elect')
      outage = applyObservation(
        outage,
        { type: 'ballot', id: decision.id, epoch: decision.epoch, voterCount: 3 },
        at,
      );
    if (decision.do === 'order')
      outage = applyObservation(outage, { type: 'failover-sent', sentinel: decision.sentinel }, at);
    return formatDecision(decision);
  });
}

const elected = (sentinel: string): Vote => ({ id: `id-${sentinel}`, epoch: 2 });
const allReporting = (overrides: Partial<SentinelState>): Observe[] => [
  ...threeSentinels.map((one) => report(one, overrides)),
  ...replicas,
];
const withoutS1 = (overrides: Partial<SentinelState> = {}): Observe[] => allReporting(overrides).slice(1);

const histories: Record<string, Record<string, History>> = {
  'a crashed master': {
    'is failed over by the elected sentinel after the grace period': {
      steps: [
        ...crash,
        [201, [votesFor('s1', 'id-s1')], 'wait election until 500'],
        [202, [votesFor('s2', 'id-s1')], 'order s1'],
        [203, [votesFor('s3', 'id-s1'), failoverReplied('s1')], 'wait turn until 120000'],
        [300, [report('s1', { isFailingOver: true }), report('s2'), report('s3')], 'leave failover'],
      ],
    },
    'is not replaced if it restarts in time': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [150, [master('responds')], 'over'],
      ],
    },
    'gets a new grace period after a probe times out': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [100, [silent, ...allDisconnected], 'wait silent until 14500'],
        [200, [refused, ...allDisconnected], 'wait grace until 400'],
      ],
    },
    'gets the grace period from when a majority has lost it': {
      steps: [
        [
          0,
          [
            refused,
            report('s1'),
            report('s2', { hasLink: true, silentMs: 0 }),
            report('s3', { hasLink: true, silentMs: 0 }),
          ],
          'wait grace until 200',
        ],
        [
          80,
          [refused, report('s1'), report('s2'), report('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'wait grace until 280',
        ],
        [
          200,
          [refused, report('s1'), report('s2'), report('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'wait grace until 280',
        ],
        [
          280,
          [refused, report('s1'), report('s2'), report('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'elect s1 in 2',
        ],
      ],
    },
    'still counts as lost while a sentinel is reconnecting': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allReporting({ hasLink: true, silentMs: 700 })], 'elect s1 in 2'],
      ],
    },
    'gets a new grace period after replying to the sentinels': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [100, [refused, ...allReporting({ hasLink: true, silentMs: 20 })], 'leave few-sentinels'],
        [200, [refused, ...allDisconnected], 'wait grace until 400'],
      ],
    },
    'is only reported with dryRun': {
      settings: { dryRun: true },
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allDisconnected], 'leave dry-run'],
      ],
    },
  },
  'a live master is not replaced': {
    'when it refuses only the guard': {
      steps: [
        [150, [refused, ...allReporting({ hasLink: true, silentMs: 100 })], 'leave few-sentinels'],
        [900, [refused, ...allReporting({ hasLink: true, silentMs: 100 })], 'leave few-sentinels'],
      ],
    },
    'when all sentinels have lost it but a replica is connected': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allDisconnected, replica(C, { hasLink: true })], 'leave replica-linked'],
      ],
    },
    'when it is busy or has a full backlog': {
      steps: [
        [0, [silent, ...allReporting({ hasLink: true, silentMs: 900 })], 'wait silent until 14100'],
        [5000, [silent, ...allReporting({ hasLink: true, silentMs: 5900 })], 'wait silent until 14100'],
      ],
    },
    'when the majority that lost it is in TILT mode': {
      steps: [
        [
          150,
          [refused, report('s1', { isTilted: true }), report('s2', { isTilted: true }), report('s3')],
          'leave few-sentinels',
        ],
      ],
    },
    'because of replies from before an event-loop stall': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [9000, [], 'leave few-sentinels'],
        [9001, [refused, ...allReporting({ hasLink: true, silentMs: 300 })], 'leave few-sentinels'],
      ],
    },
  },
  'a master that hangs, or whose host is gone': {
    'is replaced when a majority has had no reply for silentMs': {
      steps: [
        [0, [silent, ...allReporting({ hasLink: true, silentMs: 900 })], 'wait silent until 14100'],
        [14_000, [silent, ...allReporting({ silentMs: 14_900 })], 'wait silent until 14100'],
        [15_000, [silent, ...allReporting({ silentMs: 15_500 })], 'elect s1 in 2'],
      ],
    },
    'is not replaced if a replica has received data from it more recently': {
      steps: [
        [
          15_000,
          [silent, ...allReporting({ silentMs: 15_500 }), replica(B, { hasLink: true, masterIdleMs: 9000 })],
          'leave replica-linked',
        ],
      ],
    },
    'is left to the sentinels with silentMs false': {
      settings: { silentMs: undefined },
      steps: [[60_000, [silent, ...allReporting({ silentMs: 60_500 })], 'leave silent']],
    },
  },
  'an unsafe configuration': {
    'a short down-after-milliseconds delays the failover until it is raised': {
      steps: [
        [0, [refused, ...allReporting({ downAfterMs: 999 })], 'wait down-after until 500'],
        [300, [refused, ...allReporting({ downAfterMs: 1000 })], 'elect s1 in 2'],
      ],
    },
    'a short down-after-milliseconds that cannot be raised blocks the failover': {
      steps: [[500, [refused, ...allReporting({ downAfterMs: 999 })], 'leave down-after']],
    },
    'a pause blocks the failover until it ends': {
      steps: [
        [0, [refused, ...allDisconnected, report('s2', { downAfterMs: 1_800_500 })], 'leave paused'],
        [300, [refused, ...allDisconnected], 'elect s1 in 2'],
      ],
    },
    'a master monitored under a second name blocks the failover': {
      steps: [[0, [refused, ...allDisconnected, report('s3', { others: [A] })], 'leave other-name']],
    },
    'a replica monitored under a second name blocks the failover': {
      steps: [[0, [refused, ...allDisconnected, report('s3', { others: [C] })], 'leave other-name']],
    },
    'unrelated masters do not block the failover': {
      steps: [
        [
          0,
          [refused, ...allReporting({ others: [{ host: 'elsewhere', port: 6379 }] })],
          'wait grace until 200',
        ],
      ],
    },
  },
  'another failover': {
    'is detected when any sentinel reports it': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allDisconnected, report('s3', { isFailingOver: true })], 'leave failover'],
      ],
    },
    'is detected when a replica is a master': {
      steps: [[200, [refused, ...allDisconnected, replica(B, { isMaster: true })], 'leave promoted']],
    },
    'is detected when a sentinel reports a new master': {
      steps: [
        [200, [refused, ...allDisconnected, report('s3', { master: B, configEpoch: 2 })], 'leave promoted'],
      ],
    },
    'is not inferred from a sentinel with an older epoch': {
      steps: [
        [
          0,
          [refused, ...allDisconnected, report('s3', { master: B, configEpoch: 0 })],
          'wait grace until 200',
        ],
      ],
    },
  },
  'the required majority': {
    'is not met by one of three sentinels': {
      lost: ['s2', 's3'],
      steps: [[200, [refused, report('s1'), ...replicas], 'leave few-sentinels']],
    },
    'counts dead sentinels too': {
      dead: ['s2'],
      steps: [
        [150, [refused, report('s1', { known: 5 }), report('s3', { known: 5 })], 'leave few-sentinels'],
      ],
    },
    'rises to the quorum if that is higher': {
      steps: [
        [150, [refused, report('s1', { quorum: 3 }), report('s2', { quorum: 3 })], 'leave few-sentinels'],
      ],
    },
  },
  'the leader': {
    'is the next sentinel immediately if the first is dead': {
      dead: ['s1'],
      steps: [
        [0, [refused, report('s2'), report('s3'), ...replicas], 'wait grace until 200'],
        [200, [refused, report('s2'), report('s3'), ...replicas], 'elect s2 in 2'],
      ],
    },
    'is the next sentinel after 2 s if the first is unreachable': {
      lost: ['s1'],
      steps: [
        [0, [refused, report('s2'), report('s3'), ...replicas], 'wait grace until 200'],
        [200, [refused, report('s2'), report('s3'), ...replicas], 'wait turn until 2000'],
        [2000, [refused, report('s2'), report('s3'), ...replicas], 'elect s2 in 2'],
      ],
    },
    'is not replaced for two failover-timeouts if it is elected and unreachable': {
      lost: ['s1'],
      steps: [
        [0, [refused, report('s2'), report('s3'), ...replicas], 'wait grace until 200'],
        [
          2000,
          [refused, report('s2', { vote: elected('s1') }), report('s3'), ...replicas],
          'wait turn until 120000',
        ],
      ],
    },
    'is not replaced while a replica that it may have promoted is unreachable': {
      dead: ['s1'],
      steps: [
        [0, [refused, report('s2'), report('s3'), ...replicas], 'wait grace until 200'],
        [
          3000,
          [refused, report('s2', { vote: elected('s1') }), report('s3'), replica(B)],
          'wait turn until 120000',
        ],
        [3100, [refused, report('s2', { vote: elected('s1') }), report('s3'), ...replicas], 'elect s2 in 3'],
      ],
    },
    'is replaced after its death only once its last command must have arrived': {
      dead: ['s1'],
      lostAt: 400,
      steps: [
        ...crash,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [410, [refused, ...withoutS1()], 'wait turn until 2400'],
        [2400, [refused, ...withoutS1()], 'elect s2 in 3'],
      ],
    },
    'is not replaced if it promoted a replica for another guard before it died': {
      dead: ['s1'],
      steps: [
        [0, [refused, ...withoutS1({ vote: elected('s1') })], 'wait grace until 200'],
        [200, [refused, ...withoutS1({ vote: elected('s1') })], 'wait turn until 2000'],
        [500, [replica(B, { isMaster: true })], 'leave promoted'],
      ],
    },
    'is not replaced if it becomes unreachable, because another guard may have used it': {
      lost: ['s1'],
      lostAt: 400,
      steps: [...crash, [2500, [refused, ...withoutS1({ vote: elected('s1') })], 'wait turn until 120000']],
    },
    'is the next sentinel if the first does not start the failover': {
      steps: [
        ...crash,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [203, [failoverReplied('s1')], 'wait turn until 120000'],
        [502, [refused, ...allDisconnected], 'elect s2 in 3'],
      ],
    },
    'is not chosen again once every sentinel has been tried': {
      steps: [
        ...crash,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [203, [failoverReplied('s1')], 'wait turn until 120000'],
        [600, [refused, ...allDisconnected], 'elect s2 in 3'],
        [602, threeSentinels.map((one) => votesFor(one, 'id-s2', 3)), 'order s2'],
        [603, [failoverReplied('s2')], 'wait turn until 120000'],
        [1000, [refused, ...allDisconnected], 'elect s3 in 4'],
        [1002, threeSentinels.map((one) => votesFor(one, 'id-s3', 4)), 'order s3'],
        [1003, [failoverReplied('s3')], 'wait turn until 120000'],
        [1400, [refused, ...allDisconnected], 'leave no-sentinel'],
      ],
    },
    'is never a sentinel in TILT mode': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [
          200,
          [refused, report('s1', { isTilted: true }), report('s2'), report('s3'), ...replicas],
          'elect s2 in 2',
        ],
      ],
    },
  },
  'an election': {
    'that another sentinel wins gives the winner time to start': {
      steps: [
        ...crash,
        [
          202,
          [votesFor('s1', 'id-s1'), votesFor('s2', 'id-s3'), votesFor('s3', 'id-s3')],
          'wait election until 2200',
        ],
      ],
    },
    'is repeated in a later epoch if the epoch is outdated': {
      steps: [
        ...crash,
        [202, threeSentinels.map((one) => vote(one, 2, undefined)), 'elect s1 in 4'],
        [203, threeSentinels.map((one) => vote(one, 4, undefined)), 'elect s1 in 8'],
      ],
    },
    'does not double the epoch': {
      steps: [
        [0, [refused, ...allReporting({ configEpoch: 1000 })], 'wait grace until 200'],
        [200, [refused, ...allReporting({ configEpoch: 1000 })], 'elect s1 in 1001'],
        [202, threeSentinels.map((one) => vote(one, 1001, undefined)), 'elect s1 in 1003'],
        [203, threeSentinels.map((one) => vote(one, 1003, undefined)), 'elect s1 in 1007'],
      ],
    },
    'is not held if the epoch is at its maximum': {
      steps: [
        [0, [refused, ...allReporting({ configEpoch: 2 ** 63 })], 'wait grace until 200'],
        [200, [refused, ...allReporting({ configEpoch: 2 ** 63 })], 'leave epoch'],
      ],
    },
    'counts votes only while they are fresh': {
      steps: [
        ...crash,
        [
          5000,
          [refused, ...allDisconnected, ...threeSentinels.map((one) => votesFor(one, 'id-s1'))],
          'elect s1 in 3',
        ],
      ],
    },
  },
  'the replica that would be promoted': {
    'must have the most data, also in the last INFO that the sentinel has seen': {
      steps: [
        [0, [refused, ...allDisconnected, replica(C, { offset: 1010 })], 'wait grace until 200'],
        [200, [refused, ...allDisconnected, replica(C, { offset: 1010 })], 'wait replica-behind until 6200'],
        [
          6200,
          [
            refused,
            ...allReporting({ replicas: [listed(B), listed(C, { offset: 1010, infoAgeMs: 10 })] }),
            replica(C, { offset: 1010 }),
          ],
          'elect s1 in 2',
        ],
      ],
    },
    'may be any replica with the same offset': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [
          200,
          [refused, ...allReporting({ replicas: [listed(B), listed(C, { infoAgeMs: 300 })] })],
          'elect s1 in 2',
        ],
      ],
    },
    'may have less data if it has a better priority': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...allReporting({ replicas: [listed(B, { priority: 10 }), listed(C)] }),
            replica(B, { priority: 10, offset: 900 }),
          ],
          'elect s1 in 2',
        ],
      ],
    },
    'never has priority 0': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allReporting({ replicas: [listed(B, { priority: 0 })] })], 'leave no-replica'],
      ],
    },
    'is unknown if only the sentinels can reach a replica': {
      steps: [
        [0, [refused, ...threeSentinels.map((one) => report(one)), replica(B)], 'wait grace until 200'],
        [200, [refused, ...threeSentinels.map((one) => report(one)), replica(B)], 'leave replica-unseen'],
      ],
    },
    'is unknown if a replica is hidden': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [200, [refused, ...allReporting({ hidden: 1 })], 'leave replica-unseen'],
      ],
    },
    'is wrong if the sentinel cannot reach the replica with the most data': {
      steps: [
        [0, [refused, ...allDisconnected], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...allReporting({ replicas: [listed(B), listed(C, { isUp: false })] }),
            replica(C, { offset: 1010 }),
          ],
          'wait replica-behind until 6200',
        ],
      ],
    },
    'is never one whose data an unfinished synchronization has deleted': {
      steps: [
        [0, [refused, ...allReporting({ replicas: [listed(B)] })], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...threeSentinels.map((one) => report(one, { replicas: [listed(B)] })),
            replica(B, { offset: undefined }),
            replica(C, { priority: 0 }),
          ],
          'leave no-replica',
        ],
      ],
    },
  },
};

describe.each(Object.entries(histories))('%s', (_, cases) => {
  test.each(Object.entries(cases))('%s', (_title, history) => {
    expect(runHistory(history)).toEqual(history.steps.map(([, , decision]) => decision));
  });
});

test.each<[string, number, readonly Observe[], readonly string[]]>([
  ['has not failed while it is in progress', 4000, [report('s1', { isFailingOver: true })], []],
  ['has failed when the leader gives up', 300, [report('s1')], ['s1']],
  ['has failed after 5 s without a promotion', 5300, [report('s1', { isFailingOver: true })], ['s1']],
  ['has not failed once a replica is a master', 5300, [report('s1'), replica(B, { isMaster: true })], []],
  ['has not failed once the leader reports a new master', 300, [report('s1', { master: B })], []],
  ['is not judged by another sentinel', 300, [report('s2')], []],
])('a requested failover %s', (_, at, observations, expected) => {
  let outage = applyObservation(startOutage(A, 0), failoverReplied('s1')(200), 200);
  for (const observe of observations) outage = applyObservation(outage, observe(at), at);
  expect(failedLeaders(outage, at)).toEqual(expected.map((name) => keyOf(name)));
});
