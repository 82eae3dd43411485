import type {
  FaultReport,
  LaneState,
  Phase,
  PhaseMessage,
  SamplesMessage,
  Snapshot,
  Topology,
  Totals,
} from '../src/page/messages.ts';
import { expect, test } from 'vitest';
import { applyMessage, createModel, latestFailover, limits, type Model } from '../client/model.ts';
import { type Mark, placeLabels } from '../client/label-layout.ts';
import { overloadOf } from '../client/overload.ts';
import { holds, lostWrites, throughput, within } from '../client/plot-data.ts';
import { describeVerdict, type VerdictText } from '../client/verdict-text.ts';

const [a, b] = ['127.0.0.1:1', '127.0.0.1:2'];
const none: Totals = { acknowledged: 0, failed: 0, hung: 0, lost: 0, unverified: 0, longestGapMs: 0 };

test('the verdict is final once the cluster has settled and all earlier writes are verified', () => {
  let model = createModel(snapshot());
  expect(model.verdict.state).toBe('idle');
  model = applyMessage(model, report('begun'));
  model = applyMessage(model, { type: 'topology', topology: topology(b, false) });
  model = applyMessage(model, report('done'));
  model = applyMessage(model, samples(1, { acknowledged: 90, unverified: 60 }));
  expect(model.verdict.state).toBe('failing-over');
  model = applyMessage(model, { type: 'topology', topology: topology(b, true) });
  expect(model.verdict.state).toBe('checking');
  model = applyMessage(model, samples(2, { acknowledged: 120, unverified: 31 }));
  expect(model.verdict.state).toBe('checking');
  model = applyMessage(model, samples(3, { acknowledged: 130, unverified: 40, lost: 1 }));
  expect(model.verdict.state).toBe('final');
  expect(describeVerdict(model.verdict)).toMatchObject({
    tone: 'bad',
    headline: 'Planned failover: 1 of 1 switchmaster lanes lost writes. The new master is :2.',
  });
});

test('a final verdict changes only if more writes are lost', () => {
  const model = [
    report('begun'),
    report('done'),
    { type: 'topology', topology: topology(b, true) } as const,
    samples(1, { acknowledged: 1000, lost: 1000 }),
  ].reduce(applyMessage, createModel(snapshot()));
  expect(model.verdict.state).toBe('final');
  expect(applyMessage(model, samples(2, { acknowledged: 2000, lost: 1000 })).verdict).toBe(model.verdict);
  const { verdict } = applyMessage(model, samples(2, { acknowledged: 2000, lost: 1940 }));
  expect(describeVerdict(verdict).rows?.[0]?.[1]).toBe(1940);
});

test('an overloaded machine is reported instead of a healthy cluster, and beside a result', () => {
  const textOf = (model: Model): VerdictText => describeVerdict(model.verdict, overloadOf(model));
  const calm = createModel({ ...snapshot(), topology: { ...topology(a, true), configEpoch: 0 } });
  const stalled = applyMessage(calm, { ...samples(1000, {}), intervalMs: 900 });
  expect(textOf(applyMessage(calm, samples(1000, {}))).headline).toContain('healthy');
  expect(textOf(stalled).headline).toContain('overloaded');
  expect(textOf(applyMessage(stalled, samples(40_000, {}))).headline).toContain('healthy');

  const failedOver = applyMessage(calm, { type: 'topology', topology: topology(b, true) });
  expect(textOf(failedOver).details[0]).toContain('no fault was injected');

  const faulted = applyMessage(failedOver, report('begun'));
  expect(overloadOf(faulted)).toBeUndefined();
  const late = { ...samples(faulted.at + 1000, {}), intervalMs: 900 };
  expect(textOf(applyMessage(faulted, late)).details[0]).toContain('overloaded');
});

test('the verdict compares each baseline with the switchmaster lane of the same library, never with a sum', () => {
  const result = (overrides: Partial<LaneState>, totals: Partial<Totals>): LaneState => ({
    ...lane(),
    ...overrides,
    sinceFault: { ...none, ...totals },
  });
  const lanes = [
    result({ name: 'ioredis' }, { lost: 2, longestGapMs: 1400 }),
    result({ name: 'node-redis' }, { lost: 3, failed: 1, longestGapMs: 1500 }),
    result({ name: 'nestjs' }, { lost: 4, longestGapMs: 1400 }),
    result({ name: 'cache-manager' }, {}),
    result({ name: 'bullmq' }, { longestGapMs: 1600 }),
    result(
      { name: 'ioredis-sentinel', title: 'ioredis alone', ours: false, baselineFor: 'ioredis' },
      { lost: 5, hung: 7, longestGapMs: 3900 },
    ),
    result(
      {
        name: 'node-redis-sentinel',
        title: 'node-redis alone',
        ours: false,
        baselineFor: 'node-redis',
        ratePerSecond: 200,
      },
      { lost: 6, longestGapMs: 4100 },
    ),
  ];
  const fault = { report: report('done'), begunAt: 0, title: 'Kill', causesFailover: true, repaired: false };
  expect(describeVerdict({ state: 'final', fault, to: b, lanes })).toEqual({
    tone: 'bad',
    headline: 'Kill: 3 of 5 switchmaster lanes lost writes. The new master is :2.',
    details: [],
    rows: [
      ['ioredis with switchmaster', 2, 0, 0, 1400],
      ['ioredis alone', 5, 0, 7, 3900],
      ['node-redis with switchmaster at 100/s', 3, 1, 0, 1500],
      ['node-redis alone at 200/s', 6, 0, 0, 4100],
      ['nestjs with switchmaster', 4, 0, 0, 1400],
      ['other switchmaster lanes, at most', 0, 0, 0, 1600],
    ],
  });
});

test('there is no verdict while the lanes are still on the failed node', () => {
  const begun = applyMessage(createModel(snapshot()), report('begun'));
  expect(applyMessage(begun, report('done')).verdict.state).toBe('failing-over');
});

test('reports the move as soon as it happens', () => {
  let model = applyMessage(createModel(snapshot()), report('begun', 100));
  expect(describeVerdict(model.verdict).headline).toBe('Planned failover: in progress');
  model = applyMessage(model, phase('elected', 130));
  model = applyMessage(model, phase('moved', 310));
  expect(describeVerdict(model.verdict).headline).toBe('Clients moved after 210 ms. Verifying writes…');
});

test('a fault does not show the phases of the failover before it', () => {
  const before = applyMessage(createModel(snapshot()), phase('moved', 10));
  expect(latestFailover(before)).toHaveLength(1);
  const begun = applyMessage(before, { ...report('begun', 100), fault: 'stop-sentinel', targets: ['s3'] });
  expect(latestFailover(begun)).toEqual([]);
  expect(describeVerdict(begun.verdict).headline).toBe('Clients keep writing. Verifying writes…');
});

test.each([
  { when: 'there is room', marks: [mark(10, 0), mark(12, 1)], sides: ['right', 'right'] },
  { when: 'the edge is near', marks: [mark(85, 0), mark(90, 1)], sides: ['left', 'left'] },
  { when: 'two failovers are close', marks: [mark(40, 0), mark(60, 0)], sides: ['left', 'right'] },
  { when: 'there is no room', marks: [mark(10, 0), mark(20, 0)], sides: [undefined, 'right'] },
])('labels do not overlap if $when', ({ marks, sides }) => {
  expect(placeLabels(marks, 100)).toEqual(sides);
});

test('a refused fault is shown with its reason', () => {
  const begun = applyMessage(createModel(snapshot()), report('begun'));
  const { verdict } = applyMessage(begun, { ...report('failed'), reason: 'No replica is in sync.' });
  expect(describeVerdict(verdict)).toMatchObject({ tone: 'bad', details: ['No replica is in sync.'] });
});

test('a fault counts as running from begun to done', () => {
  const begun = applyMessage(createModel(snapshot()), report('begun'));
  expect(begun.running.map(({ fault }) => fault)).toEqual(['failover']);
  expect(applyMessage(begun, report('done')).running).toEqual([]);
});

test('keeps only the most recent samples', () => {
  let model = createModel(snapshot());
  for (let at = 1; at <= limits.samples + 5; at += 1) model = applyMessage(model, samples(at, {}));
  expect(model.samples).toHaveLength(limits.samples);
  expect(model.samples.at(-1)?.at).toBe(limits.samples + 5);
});

test('throughput is per second, and null for a disabled lane', () => {
  const seen = [samples(250, { acknowledged: 0 }, 25), samples(500, {}, 50)];
  expect(throughput(seen, 'ioredis')).toEqual([
    [250, 500],
    [100, 200],
    [null, null],
  ]);
  expect(throughput(seen, 'nestjs')).toEqual([
    [250, 500],
    [null, null],
    [null, null],
  ]);
});

test('a lost write is plotted where it was acknowledged, unless that is before the first sample', () => {
  const seen = [samples(500, {}), samples(750, {}), samples(1000, {}, 0, [100, 300, 600, 750])];
  expect(lostWrites(seen, 'ioredis')).toEqual([1, 2, 0]);
  expect(lostWrites(seen, 'nestjs')).toEqual([0, 0, 0]);
});

test('includes one sample from before the time range', () => {
  const seen = [1, 2, 3, 4].map((at) => samples(at, {}));
  expect(within(seen, { from: 3, to: 4 }).map(({ at }) => at)).toEqual([2, 3, 4]);
  expect(within(seen, { from: 9, to: 10 })).toEqual([]);
});

test.each([
  { end: 'moved' as const, to: 20 },
  { end: 'released' as const, to: 20 },
  { end: 'demoted' as const, to: 99 },
])('a hold ends at moved or released only: $end', ({ end, to }) => {
  expect(holds([phase('hold', 10), phase(end, 20)], { from: 0, to: 99 })).toEqual([{ from: 10, to }]);
});

function snapshot(): Snapshot {
  return {
    type: 'snapshot',
    at: 0,
    lanes: [lane()],
    faults: [
      { name: 'failover', title: 'Planned failover', description: '', repair: false },
      { name: 'stop-sentinel', title: 'Stop a sentinel', description: '', repair: false },
    ],
    topology: topology(a, true),
    samples: [],
    phases: [],
    sentinelEvents: [],
    faultReports: [],
  };
}

function lane(): LaneState {
  return {
    name: 'ioredis',
    title: 'ioredis',
    description: '',
    ours: true,
    kind: 'writes',
    enabled: true,
    ratePerSecond: 100,
    maxPending: 1000,
    totals: none,
    sinceFault: none,
  };
}

function topology(master: string, settled: boolean): Topology {
  return {
    at: 0,
    name: 'mymaster',
    phase: 'following',
    master,
    candidate: null,
    configEpoch: 1,
    minority: false,
    settled,
    obstacles: {},
    nodes: [],
    sentinels: [],
  };
}

function phase(name: Phase, at: number): PhaseMessage {
  return { type: 'phase', at, failover: 1, phase: name, node: b };
}

function mark(x: number, row: number): Mark {
  return { x, row, width: 30 };
}

function report(state: FaultReport['state'], at = 0): FaultReport {
  return { type: 'fault', id: 1, at, fault: 'failover', targets: [a], state };
}

function samples(
  at: number,
  totals: Partial<Totals>,
  acknowledged = 0,
  lostAt: number[] = [],
): SamplesMessage {
  const sums = { ...none, ...totals };
  return {
    type: 'samples',
    at,
    intervalMs: 250,
    lanes: [
      {
        lane: 'ioredis',
        acknowledged,
        failed: 0,
        lostAt,
        pending: 0,
        latency: null,
        held: false,
        totals: sums,
        sinceFault: sums,
      },
    ],
  };
}
