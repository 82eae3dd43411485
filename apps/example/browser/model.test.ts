import type {
  Fault,
  FaultReport,
  LaneState,
  Phase,
  PhaseMessage,
  SamplesMessage,
  Snapshot,
  Topology,
  Totals,
  Verdict,
  VerdictMessage,
} from '../src/page/messages.ts';
import { expect, test } from 'vitest';
import { applyMessage, createModel, latestFailover, limits, type Model } from '../client/model.ts';
import { type Mark, placeLabels } from '../client/label-layout.ts';
import { overloadOf } from '../client/overload.ts';
import { stepIndexOf, stepsOf } from '../client/phase-steps.ts';
import { holds, lostWrites, throughput, within } from '../client/plot-data.ts';
import { describeVerdict, type VerdictText } from '../client/verdict-text.ts';

const [a, b] = ['127.0.0.1:1', '127.0.0.1:2'];
const none: Totals = { acknowledged: 0, failed: 0, hung: 0, lost: 0, unverified: 0, longestGapMs: 0 };

test.each<{ verdict: Verdict; text: string }>([
  {
    verdict: { state: 'failing-over', fault: fault() },
    text: 'Kill: in progress Clients are waiting for the new master.',
  },
  {
    verdict: { state: 'failing-over', fault: fault({ movedMs: 210, repaired: true }) },
    text: 'Clients moved after 210 ms. Verifying writes…',
  },
  {
    verdict: { state: 'failing-over', fault: fault({ repaired: true }) },
    text: 'The master is back. Verifying writes…',
  },
  {
    verdict: { state: 'failing-over', fault: fault({ targetsMaster: false }) },
    text: 'Clients keep writing. Verifying writes…',
  },
  {
    verdict: { state: 'final', fault: fault(), master: b, lanes: [lane()] },
    text: 'Kill: no writes lost with switchmaster. The new master is :2.',
  },
  {
    verdict: { state: 'final', fault: fault({ repaired: true }), master: a, lanes: [lane()] },
    text: 'Kill: no writes lost with switchmaster. The master has not changed.',
  },
  {
    verdict: { state: 'refused', fault: fault({ report: { ...report('failed'), reason: 'No replica.' } }) },
    text: 'Kill: not possible No replica.',
  },
])('a page that is opened late says: $text', ({ verdict, text }) => {
  const { headline, details } = describeVerdict(createModel({ ...snapshot(), verdict }).verdict);
  expect([headline, ...details].join(' ')).toContain(text);
});

test('an overloaded machine is reported instead of a healthy cluster, and beside a result', () => {
  const textOf = (model: Model): VerdictText => describeVerdict(model.verdict, overloadOf(model));
  const calm = createModel({ ...snapshot(), topology: { ...topology(a, true), configEpoch: 0 } });
  const stalled = applyMessage(calm, { ...samples(1000, {}), stalled: true });
  expect(textOf(applyMessage(calm, samples(1000, {}))).headline).toContain('healthy');
  expect(textOf(stalled).headline).toContain('overloaded');
  expect(textOf(applyMessage(stalled, samples(40_000, {}))).headline).toContain('healthy');

  const failedOver = applyMessage(calm, { type: 'topology', topology: topology(b, true) });
  expect(textOf(failedOver).details[0]).toContain('no fault was injected');

  expect(overloadOf(applyMessage(stalled, failingOver()))).toBeUndefined();
  expect(textOf(applyMessage(calm, failingOver({ stalled: true }))).details[0]).toContain('overloaded');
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
  expect(describeVerdict({ state: 'final', fault: fault(), master: b, lanes })).toEqual({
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

test('a fault does not show the phases of the failover before it', () => {
  const before = applyMessage(createModel(snapshot()), phase('moved', 10));
  expect(latestFailover(before)).toHaveLength(1);
  expect(latestFailover(applyMessage(before, failingOver({ begunAt: 100 })))).toEqual([]);
});

test('a result keeps its phases after a later failover, and names the current master', () => {
  const verdict: Verdict = { state: 'final', fault: fault({ failover: 1 }), master: b, lanes: [] };
  const phases = [phase('moved', 10), { ...phase('moved', 55_000), failover: 2 }];
  expect(latestFailover(createModel({ ...snapshot(), verdict, phases }))).toEqual([phases[0]]);
  expect(describeVerdict(verdict, undefined, b).details).toEqual([]);
  expect(describeVerdict(verdict, undefined, a).details).toEqual([
    'A later failover has made :1 the master.',
  ]);
});

test("the chart's labels are in the order of their times in each failover", () => {
  const phases = [phase('elected', 2), phase('hold', 1), { ...phase('elected', 9), failover: 2 }];
  expect(phases.map((each) => stepIndexOf(each, phases))).toEqual([2, 1, 1]);
});

test.each<{ title: string; seen: Partial<Record<Phase, number>>; drawn: string }>([
  {
    title: 'before a failover',
    seen: {},
    drawn: '(down) (elected) (hold) (promoted) (announced) (moved) (demoted)',
  },
  {
    title: 'with the promotion reported late',
    seen: { elected: 1, hold: 2, moved: 9, announced: 9, promoted: 3 },
    drawn: '(down) elected hold promoted announced moved (demoted)',
  },
  {
    title: 'with a hold before the election, and a move before the announcement',
    seen: { down: 1, elected: 3, hold: 2, promoted: 4, moved: 5, announced: 6, demoted: 7 },
    drawn: 'down hold elected promoted moved announced demoted',
  },
  {
    title: 'with a move after the hold was released',
    seen: { hold: 1, released: 2, announced: 3, moved: 4 },
    drawn: '(down) (elected) hold (promoted) announced moved (demoted)',
  },
  {
    title: 'with the promotion seen only after its announcement',
    seen: { elected: 1, hold: 2, announced: 3, promoted: 4, moved: 5 },
    drawn: '(down) elected hold promoted announced moved (demoted)',
  },
  {
    title: 'of an aborted failover',
    seen: { elected: 1, hold: 2, released: 3 },
    drawn: '(down) elected hold (promoted) (announced) released (demoted)',
  },
])('the phases are in the order of their times $title', ({ seen, drawn }) => {
  const steps = stepsOf(Object.entries(seen).map(([name, at]) => phase(name as Phase, at)));
  expect(steps.map((step) => (step.at === undefined ? `(${step.phase})` : step.phase)).join(' ')).toBe(drawn);
});

test.each([
  { when: 'there is room', marks: [mark(10, 0), mark(12, 1)], sides: ['right', 'right'] },
  { when: 'the edge is near', marks: [mark(85, 0), mark(90, 1)], sides: ['left', 'left'] },
  { when: 'two failovers are close', marks: [mark(40, 0), mark(60, 0)], sides: ['left', 'right'] },
  { when: 'there is no room', marks: [mark(10, 0), mark(20, 0)], sides: [undefined, 'right'] },
])('labels do not overlap if $when', ({ marks, sides }) => {
  expect(placeLabels(marks, 100)).toEqual(sides);
});

test('a fault counts as running from begun to done', () => {
  const begun = applyMessage(createModel(snapshot()), report('begun'));
  expect(begun.running.map((each) => each.fault)).toEqual(['failover']);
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
    faults: [],
    topology: topology(a, true),
    verdict: { state: 'idle' },
    samples: [],
    phases: [],
    sentinelEvents: [],
    faultReports: [],
  };
}

function fault(overrides: Partial<Fault> = {}): Fault {
  const progress = { targetsMaster: true, repaired: false, stalled: false };
  return { report: report('done'), begunAt: 0, title: 'Kill', oldMaster: a, ...progress, ...overrides };
}

function failingOver(overrides: Partial<Fault> = {}): VerdictMessage {
  return { type: 'verdict', verdict: { state: 'failing-over', fault: fault(overrides) } };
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
    stalled: false,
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
