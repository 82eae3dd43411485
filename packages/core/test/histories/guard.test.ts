import { describe, expect, test } from 'vitest';
import { nextAction } from '../../src/guard/next-action.ts';
import type { Decision, GuardSettings } from '../../src/guard/types.ts';
import { applyObservation, startOutage, type OutageObservation } from '../../src/guard/outage.ts';
import type { ListedReplica, ReplicaState, SentinelState, Vote } from '../../src/guard/queries.ts';
import type { SentinelViews, SentinelView } from '../../src/topology/consensus.ts';
import { A, B, C, keyOf, threeSentinels } from './history.ts';

/*
 * The rules of the guard, as histories: observations of the lost master A with their milliseconds, and the reaction.
 * B and C are its replicas; s1 to s3 are the sentinels, in the order of their turns.
 */

type See = (now: number) => OutageObservation;

const master =
  (answer: 'answers' | 'refused' | 'silent'): See =>
  (now) => ({ type: 'master', answer, askedAt: now });
const refused = master('refused');
const silent = master('silent');

const listed = (address: typeof B, seen: Partial<ListedReplica> = {}): ListedReplica => ({
  ...{
    address,
    runId: `run-${address.host}`,
    priority: 100,
    offset: 500,
    infoAgeMs: 4000,
    linkDownMs: 0,
    isUp: true,
  },
  ...seen,
});

/** By default a sentinel that has lost the master, and that could fail over. */
const says =
  (sentinel: string, said: Partial<SentinelState> = {}): See =>
  (now) => ({
    type: 'sentinel',
    sentinel: keyOf(sentinel),
    answer: {
      ...{
        askedAt: now,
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
      ...said,
    },
  });

/** By default a replica that has lost its link, and has all data. */
const replica =
  (address: typeof B, said: Partial<ReplicaState> = {}): See =>
  (now) => ({
    type: 'replica',
    address,
    answer: {
      askedAt: now,
      isMaster: false,
      hasLink: false,
      masterIdleMs: 0,
      priority: 100,
      offset: 1000,
      hasKeys: true,
      ...said,
    },
  });

const vote =
  (sentinel: string, epoch: number, given: Vote | undefined): See =>
  () => ({ type: 'vote', sentinel: keyOf(sentinel), epoch, vote: given });
const obeyed =
  (sentinel: string): See =>
  () => ({ type: 'obeyed', sentinel: keyOf(sentinel) });
const votesFor = (sentinel: string, id: string, epoch = 2): See => vote(sentinel, epoch, { id, epoch });

const replicas = [replica(B), replica(C)];
const allCut = [...threeSentinels.map((sentinel) => says(sentinel)), ...replicas];
/** The observations from the loss of a master to the end of its grace. */
const gone: Step[] = [
  [0, [refused, ...allCut], 'wait grace until 200'],
  [200, [refused, ...allCut], 'elect s1 in 2'],
];

type Step = readonly [at: number, seen: readonly See[], decision: string];

interface History {
  readonly settings?: Partial<GuardSettings>;
  /** Sentinels that are out of reach; `gone` ones refuse connections. */
  readonly lost?: readonly string[];
  readonly gone?: readonly string[];
  /** When `lost` and `gone` begin. Default: 0. */
  readonly lostAt?: number;
  readonly steps: readonly Step[];
}

const refusal = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });

function viewsOf({ lost = [], gone: refusing = [], lostAt = 0 }: History): SentinelViews {
  return new Map(
    threeSentinels.map((name): [string, SentinelView] => {
      const state = lost.includes(name) || refusing.includes(name) ? 'lost' : 'connected';
      const error = refusing.includes(name) ? refusal : undefined;
      const rest = { configured: true, lastSeenAt: lostAt, report: undefined };
      return [keyOf(name), { address: { host: name, port: 26379 }, id: `id-${name}`, state, error, ...rest }];
    }),
  );
}

function inWords(decision: Decision): string {
  const name = 'sentinel' in decision ? decision.sentinel.split(':')[0] : '';
  if (decision.do === 'elect') return `elect ${name} in ${decision.epoch}`;
  if (decision.do === 'order') return `order ${name}`;
  return decision.do === 'wait' ? `wait ${decision.why} until ${decision.until}` : `leave ${decision.why}`;
}

function play(history: History): string[] {
  const settings = { graceMs: 200, silentMs: 15_000, dryRun: false, ...history.settings };
  let outage = startOutage(A, 0);
  return history.steps.map(([at, seen]) => {
    for (const see of seen) outage = applyObservation(outage, see(at), at);
    if (outage.isOver) return 'over';
    const sentinels = viewsOf(at < (history.lostAt ?? 0) ? { steps: [] } : history);
    const decision = nextAction(outage, sentinels, settings, at);
    // The guard's action after this decision.
    if (decision.do === 'elect')
      outage = applyObservation(
        outage,
        { type: 'ballot', id: decision.id, epoch: decision.epoch, asked: 3 },
        at,
      );
    if (decision.do === 'order')
      outage = applyObservation(outage, { type: 'ordered', sentinel: decision.sentinel }, at);
    return inWords(decision);
  });
}

const elected = (sentinel: string): Vote => ({ id: `id-${sentinel}`, epoch: 2 });
const withCut = (said: Partial<SentinelState>): See[] => [
  ...threeSentinels.map((one) => says(one, said)),
  ...replicas,
];
const withoutS1 = (said: Partial<SentinelState> = {}): See[] => withCut(said).slice(1);

const histories: Record<string, Record<string, History>> = {
  'a master whose process is gone': {
    'is replaced when its supervisor has had time, by the sentinel that a majority votes for': {
      steps: [
        ...gone,
        [201, [votesFor('s1', 'id-s1')], 'wait election until 500'],
        [202, [votesFor('s2', 'id-s1')], 'order s1'],
        [203, [votesFor('s3', 'id-s1'), obeyed('s1')], 'wait turn until 120000'],
        [300, [says('s1', { isFailingOver: true }), says('s2'), says('s3')], 'leave failover'],
      ],
    },
    'is left alone when it is back in time': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [150, [master('answers')], 'over'],
      ],
    },
    'was silent in between: its grace begins anew': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [100, [silent, ...allCut], 'wait silent until 14500'],
        [200, [refused, ...allCut], 'wait grace until 400'],
      ],
    },
    'has as long as the slowest of the majority to notice': {
      steps: [
        [
          0,
          [
            refused,
            says('s1'),
            says('s2', { hasLink: true, silentMs: 0 }),
            says('s3', { hasLink: true, silentMs: 0 }),
          ],
          'wait grace until 200',
        ],
        [
          80,
          [refused, says('s1'), says('s2'), says('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'wait grace until 280',
        ],
        [
          200,
          [refused, says('s1'), says('s2'), says('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'wait grace until 280',
        ],
        [
          280,
          [refused, says('s1'), says('s2'), says('s3', { hasLink: true, silentMs: 0 }), ...replicas],
          'elect s1 in 2',
        ],
      ],
    },
    'counts as lost to a sentinel that is just dialling it again': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...withCut({ hasLink: true, silentMs: 700 })], 'elect s1 in 2'],
      ],
    },
    'answered a sentinel: its grace begins anew there': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [100, [refused, ...withCut({ hasLink: true, silentMs: 20 })], 'leave few-sentinels'],
        [200, [refused, ...allCut], 'wait grace until 400'],
      ],
    },
    'is only reported with dryRun': {
      settings: { dryRun: true },
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...allCut], 'leave dry-run'],
      ],
    },
  },
  'a master that is there': {
    'is refused to us alone': {
      steps: [
        [150, [refused, ...withCut({ hasLink: true, silentMs: 100 })], 'leave few-sentinels'],
        [900, [refused, ...withCut({ hasLink: true, silentMs: 100 })], 'leave few-sentinels'],
      ],
    },
    'is heard by a replica, though all sentinels have lost it': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...allCut, replica(C, { hasLink: true })], 'leave replica-linked'],
      ],
    },
    'has a full backlog, or is busy: silence is no refusal': {
      steps: [
        [0, [silent, ...withCut({ hasLink: true, silentMs: 900 })], 'wait silent until 14100'],
        [5000, [silent, ...withCut({ hasLink: true, silentMs: 5900 })], 'wait silent until 14100'],
      ],
    },
    'is lost to sentinels in TILT, which do not count': {
      steps: [
        [
          150,
          [refused, says('s1', { isTilted: true }), says('s2', { isTilted: true }), says('s3')],
          'leave few-sentinels',
        ],
      ],
    },
    'was lost before this process stood still: what it knew then does not count': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [9000, [], 'leave few-sentinels'],
        [9001, [refused, ...withCut({ hasLink: true, silentMs: 300 })], 'leave few-sentinels'],
      ],
    },
  },
  'a master that hangs, or whose host is gone': {
    'is replaced when it has answered no majority for silentMs': {
      steps: [
        [0, [silent, ...withCut({ hasLink: true, silentMs: 900 })], 'wait silent until 14100'],
        [14_000, [silent, ...withCut({ silentMs: 14_900 })], 'wait silent until 14100'],
        [15_000, [silent, ...withCut({ silentMs: 15_500 })], 'elect s1 in 2'],
      ],
    },
    'is not where a replica has heard from it since': {
      steps: [
        [
          15_000,
          [silent, ...withCut({ silentMs: 15_500 }), replica(B, { hasLink: true, masterIdleMs: 9000 })],
          'leave replica-linked',
        ],
      ],
    },
    'is left to the sentinels with silentMs false': {
      settings: { silentMs: undefined },
      steps: [[60_000, [silent, ...withCut({ silentMs: 60_500 })], 'leave silent']],
    },
  },
  'a failover that would do harm': {
    'is one after which the sentinels would take the new master for dead, too': {
      steps: [
        [0, [refused, ...withCut({ downAfterMs: 999 })], 'wait down-after until 500'],
        [300, [refused, ...withCut({ downAfterMs: 1000 })], 'elect s1 in 2'],
      ],
    },
    'is left to the sentinels where they cannot be told to wait longer': {
      steps: [[500, [refused, ...withCut({ downAfterMs: 999 })], 'leave down-after']],
    },
    'is one of a master that may be away: "switchmaster pause"': {
      steps: [
        [0, [refused, ...allCut, says('s2', { downAfterMs: 1_800_500 })], 'leave paused'],
        [300, [refused, ...allCut], 'elect s1 in 2'],
      ],
    },
    'is one of a master that is watched under another name as well': {
      steps: [[0, [refused, ...allCut, says('s3', { others: [A] })], 'leave other-name']],
    },
    'is one of replicas that belong to another name as well': {
      steps: [[0, [refused, ...allCut, says('s3', { others: [C] })], 'leave other-name']],
    },
    'is not one of other masters': {
      steps: [
        [0, [refused, ...withCut({ others: [{ host: 'elsewhere', port: 6379 }] })], 'wait grace until 200'],
      ],
    },
  },
  'a failover that is under way': {
    'is one that any sentinel reports': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...allCut, says('s3', { isFailingOver: true })], 'leave failover'],
      ],
    },
    'has promoted a replica': {
      steps: [[200, [refused, ...allCut, replica(B, { isMaster: true })], 'leave promoted']],
    },
    'is over for one sentinel': {
      steps: [[200, [refused, ...allCut, says('s3', { master: B, configEpoch: 2 })], 'leave promoted']],
    },
    'is not what a sentinel tells that has missed the last one': {
      steps: [[0, [refused, ...allCut, says('s3', { master: B, configEpoch: 0 })], 'wait grace until 200']],
    },
  },
  'few sentinels': {
    'a minority does nothing': {
      lost: ['s2', 's3'],
      steps: [[200, [refused, says('s1'), ...replicas], 'leave few-sentinels']],
    },
    'those that are gone count, too': {
      gone: ['s2'],
      steps: [[150, [refused, says('s1', { known: 5 }), says('s3', { known: 5 })], 'leave few-sentinels']],
    },
    'a quorum above the majority is needed, as for an election': {
      steps: [[150, [refused, says('s1', { quorum: 3 }), says('s2', { quorum: 3 })], 'leave few-sentinels']],
    },
  },
  'the sentinel that is told': {
    'is the next one at once where the first is gone': {
      gone: ['s1'],
      steps: [
        [0, [refused, says('s2'), says('s3'), ...replicas], 'wait grace until 200'],
        [200, [refused, says('s2'), says('s3'), ...replicas], 'elect s2 in 2'],
      ],
    },
    'is the next one later where the first is out of sight': {
      lost: ['s1'],
      steps: [
        [0, [refused, says('s2'), says('s3'), ...replicas], 'wait grace until 200'],
        [200, [refused, says('s2'), says('s3'), ...replicas], 'wait turn until 2000'],
        [2000, [refused, says('s2'), says('s3'), ...replicas], 'elect s2 in 2'],
      ],
    },
    'is the next one only after two failover-timeouts where one out of sight was elected': {
      lost: ['s1'],
      steps: [
        [0, [refused, says('s2'), says('s3'), ...replicas], 'wait grace until 200'],
        [
          2000,
          [refused, says('s2', { vote: elected('s1') }), says('s3'), ...replicas],
          'wait turn until 120000',
        ],
      ],
    },
    'is the next one after two failover-timeouts where the first is gone, and may have promoted one out of sight':
      {
        gone: ['s1'],
        steps: [
          [0, [refused, says('s2'), says('s3'), ...replicas], 'wait grace until 200'],
          [
            3000,
            [refused, says('s2', { vote: elected('s1') }), says('s3'), replica(B)],
            'wait turn until 120000',
          ],
          [3100, [refused, says('s2', { vote: elected('s1') }), says('s3'), ...replicas], 'elect s2 in 3'],
        ],
      },
    'is the next one only when the last command of a dead leader must have arrived': {
      gone: ['s1'],
      lostAt: 400,
      steps: [
        ...gone,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [410, [refused, ...withoutS1()], 'wait turn until 2400'],
        [2400, [refused, ...withoutS1()], 'elect s2 in 3'],
      ],
    },
    'is none if the dead leader of another guard turns out to have promoted a replica': {
      gone: ['s1'],
      steps: [
        [0, [refused, ...withoutS1({ vote: elected('s1') })], 'wait grace until 200'],
        [200, [refused, ...withoutS1({ vote: elected('s1') })], 'wait turn until 2000'],
        [500, [replica(B, { isMaster: true })], 'leave promoted'],
      ],
    },
    'is not the next one if our nominee goes out of sight: another guard may have told it': {
      lost: ['s1'],
      lostAt: 400,
      steps: [...gone, [2500, [refused, ...withoutS1({ vote: elected('s1') })], 'wait turn until 120000']],
    },
    'is the next one where the first has not begun': {
      steps: [
        ...gone,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [203, [obeyed('s1')], 'wait turn until 120000'],
        [502, [refused, ...allCut], 'elect s2 in 3'],
      ],
    },
    'is none where all have had their turn': {
      steps: [
        ...gone,
        [202, threeSentinels.map((one) => votesFor(one, 'id-s1')), 'order s1'],
        [203, [obeyed('s1')], 'wait turn until 120000'],
        [600, [refused, ...allCut], 'elect s2 in 3'],
        [602, threeSentinels.map((one) => votesFor(one, 'id-s2', 3)), 'order s2'],
        [603, [obeyed('s2')], 'wait turn until 120000'],
        [1000, [refused, ...allCut], 'elect s3 in 4'],
        [1002, threeSentinels.map((one) => votesFor(one, 'id-s3', 4)), 'order s3'],
        [1003, [obeyed('s3')], 'wait turn until 120000'],
        [1400, [refused, ...allCut], 'leave no-sentinel'],
      ],
    },
    'is not one that distrusts its clock': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [
          200,
          [refused, says('s1', { isTilted: true }), says('s2'), says('s3'), ...replicas],
          'elect s2 in 2',
        ],
      ],
    },
  },
  'an election': {
    'is lost to another: that one has its time': {
      steps: [
        ...gone,
        [
          202,
          [votesFor('s1', 'id-s1'), votesFor('s2', 'id-s3'), votesFor('s3', 'id-s3')],
          'wait election until 2200',
        ],
      ],
    },
    'is held again in a later epoch where this one is over': {
      steps: [
        ...gone,
        [202, threeSentinels.map((one) => vote(one, 2, undefined)), 'elect s1 in 4'],
        [203, threeSentinels.map((one) => vote(one, 4, undefined)), 'elect s1 in 8'],
      ],
    },
    'does not double the epoch': {
      steps: [
        [0, [refused, ...withCut({ configEpoch: 1000 })], 'wait grace until 200'],
        [200, [refused, ...withCut({ configEpoch: 1000 })], 'elect s1 in 1001'],
        [202, threeSentinels.map((one) => vote(one, 1001, undefined)), 'elect s1 in 1003'],
        [203, threeSentinels.map((one) => vote(one, 1003, undefined)), 'elect s1 in 1007'],
      ],
    },
    'is none where no epoch is left': {
      steps: [
        [0, [refused, ...withCut({ configEpoch: 2 ** 63 })], 'wait grace until 200'],
        [200, [refused, ...withCut({ configEpoch: 2 ** 63 })], 'leave epoch'],
      ],
    },
    'counts votes only while they are fresh': {
      steps: [
        ...gone,
        [5000, [refused, ...allCut, ...threeSentinels.map((one) => votesFor(one, 'id-s1'))], 'elect s1 in 3'],
      ],
    },
  },
  'the replica that would be promoted': {
    'has to be the one with the most data, also by the last INFO of the sentinel': {
      steps: [
        [0, [refused, ...allCut, replica(C, { offset: 1010 })], 'wait grace until 200'],
        [200, [refused, ...allCut, replica(C, { offset: 1010 })], 'wait replica-behind until 6200'],
        [
          6200,
          [
            refused,
            ...withCut({ replicas: [listed(B), listed(C, { offset: 1010, infoAgeMs: 10 })] }),
            replica(C, { offset: 1010 }),
          ],
          'elect s1 in 2',
        ],
      ],
    },
    'may be any of those that have as much': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [
          200,
          [refused, ...withCut({ replicas: [listed(B), listed(C, { infoAgeMs: 300 })] })],
          'elect s1 in 2',
        ],
      ],
    },
    'is one with a better priority, as with Sentinel': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...withCut({ replicas: [listed(B, { priority: 10 }), listed(C)] }),
            replica(B, { priority: 10, offset: 900 }),
          ],
          'elect s1 in 2',
        ],
      ],
    },
    'is none with priority 0': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...withCut({ replicas: [listed(B, { priority: 0 })] })], 'leave no-replica'],
      ],
    },
    'may be unknown: one that the sentinels reach does not answer us': {
      steps: [
        [0, [refused, ...threeSentinels.map((one) => says(one)), replica(B)], 'wait grace until 200'],
        [200, [refused, ...threeSentinels.map((one) => says(one)), replica(B)], 'leave replica-unseen'],
      ],
    },
    'may be unknown: a sentinel does not list all': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [200, [refused, ...withCut({ hidden: 1 })], 'leave replica-unseen'],
      ],
    },
    'is missing: the sentinel has lost the one with the most data': {
      steps: [
        [0, [refused, ...allCut], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...withCut({ replicas: [listed(B), listed(C, { isUp: false })] }),
            replica(C, { offset: 1010 }),
          ],
          'wait replica-behind until 6200',
        ],
      ],
    },
    'is none that has lost its data to a synchronization': {
      steps: [
        [0, [refused, ...withCut({ replicas: [listed(B)] })], 'wait grace until 200'],
        [
          200,
          [
            refused,
            ...threeSentinels.map((one) => says(one, { replicas: [listed(B)] })),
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
    expect(play(history)).toEqual(history.steps.map(([, , decision]) => decision));
  });
});
