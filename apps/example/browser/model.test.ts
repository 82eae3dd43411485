import {
  type AccountMessage,
  type ClientsState,
  type Incident,
  type LaneSample,
  type LaneState,
  maxSamples,
  type Phase,
  type PhaseMessage,
  type Sample,
  type Snapshot,
  type Verdict,
} from '../src/page/messages.ts';
import { expect, test } from 'vitest';
import { applyMessage, createModel, latestFailover, type Model } from '../client/model.ts';
import { type Mark, placeLabels } from '../client/label-layout.ts';
import { overloadOf } from '../client/overload.ts';
import { stepIndexOf, stepsOf } from '../client/phase-steps.ts';
import {
  averageThroughput,
  highestRate,
  holds,
  plottedLanes,
  problems,
  problemsIn,
  throughput,
  timeTicks,
  within,
} from '../client/plot-data.ts';
import { describeVerdict } from '../client/verdict-text.ts';
import { faultReport, laneState, topologyOf } from '../test/account-fixtures.ts';

const kill = { name: 'kill', title: 'Kill', count: 1 } as const;
const twoStops = { name: 'stop-sentinel', title: 'Stop', count: 2 } as const;
const refusal = { title: 'Failover', reason: 'No replica.' };
const noLosses = 'Kill: no writes lost with switchmaster.';

test.each<Partial<Snapshot> & { text: string }>([
  { verdict: failingOver('waiting'), text: 'Kill: in progress Clients are waiting for the new master.' },
  { verdict: failingOver('moved', { movedMs: 210 }), text: 'Clients moved after 210 ms. Verifying writes…' },
  { verdict: failingOver('resumed'), text: 'The master is back. Verifying writes…' },
  { verdict: failingOver('writing'), text: 'Clients keep writing. Verifying writes…' },
  {
    verdict: failingOver('no-majority', { faults: [kill, twoStops] }),
    text: 'Kill + Stop (2 times): no failover is possible without a majority of the sentinels.',
  },
  {
    verdict: final(),
    topology: topologyOf('b', 's2', 's3'),
    text: 'If the master fails now, no failover is possible without a majority',
  },
  { verdict: final(), text: `${noLosses} The new master is b.` },
  { verdict: final({ oldMaster: 'b' }), text: `${noLosses} The master has not changed.` },
  {
    verdict: final({ oldMaster: 'b', moves: 2 }),
    text: 'b is the master again. The sentinels failed over 2 times. On a busy machine',
  },
  { verdict: final({ lanes: [] }), text: 'Kill: no switchmaster lane ran throughout.' },
  { verdict: final({ refusal }), text: 'The new master is b. Failover was not possible: No replica.' },
  {
    verdict: { state: 'refused', incident: incident({ refusal }) },
    text: 'Failover: not possible No replica.',
  },
  {
    verdict: final({ crashTimes: [100] }),
    lanes: [laneState({}, { lost: 1, lostAt: { first: 95, last: 95 } })],
    text: 'the new master lacks the last writes of ioredis with switchmaster.',
  },
  {
    verdict: final(),
    lanes: [laneState({ title: 'ioredis alone', ours: false }, { hung: 9 })],
    text: 'Still waiting for replies: ioredis alone.',
  },
])('a page that is opened late says: $text', ({ text, ...state }) => {
  const { headline, details } = describeVerdict(modelOf(state));
  expect([headline, ...details].join(' ')).toContain(text);
});

test('an ordinary result needs no explanation', () => {
  expect(describeVerdict(modelOf({ verdict: final({ moves: 1 }) }))).toMatchObject({
    tone: 'good',
    details: [],
  });
});

test('an overloaded machine is reported instead of a healthy cluster, and beside a result', () => {
  const calm = modelOf({ topology: { ...topologyOf('a'), configEpoch: 0 } });
  const stalled = { ...calm, at: 1000, samples: [{ ...sample(1000), stalled: true }] };
  expect(describeVerdict({ ...stalled, samples: [sample(1000)] }).headline).toContain('healthy');
  expect(describeVerdict(stalled).headline).toContain('overloaded');
  expect(describeVerdict({ ...stalled, at: 40_000 }).headline).toContain('healthy');

  const failedOver = applyMessage(calm, { type: 'topology', topology: topologyOf('b') });
  expect(describeVerdict(failedOver).details[0]).toContain('no fault was injected');

  expect(overloadOf({ ...stalled, verdict: failingOver('waiting') })).toBeUndefined();
  const verdict = failingOver('waiting', { stalled: true });
  expect(describeVerdict({ ...calm, verdict }).details[0]).toContain('overloaded');
});

test('the verdict compares each baseline with the switchmaster lane of the same library, never with a sum', () => {
  const baseline = (library: 'ioredis' | 'node-redis'): Partial<LaneState> => ({
    name: `${library}-sentinel`,
    title: `${library} alone`,
    ours: false,
    baselineFor: library,
  });
  const lanes = [
    laneState({ name: 'ioredis' }, { lost: 2, longestGapMs: 1400 }),
    laneState({ name: 'node-redis' }, { lost: 3, failed: 1, longestGapMs: 1500 }),
    laneState({ name: 'nestjs' }, { lost: 4, longestGapMs: 1400 }),
    laneState({ name: 'cache-manager' }),
    laneState({ name: 'bullmq' }, { longestGapMs: 1600 }),
    laneState(baseline('ioredis'), { lost: 5, hung: 7, longestGapMs: 3900 }),
    laneState({ ...baseline('node-redis'), ratePerSecond: 200 }, { lost: 6, longestGapMs: 4100 }),
  ];
  const verdict = final({
    lanes: lanes.map(({ name, ratePerSecond }) => ({ name, rates: [ratePerSecond], state: 'counting' })),
  });
  const { tone, headline, rows = [] } = describeVerdict(modelOf({ verdict, lanes }));
  expect([tone, headline]).toEqual([
    'bad',
    'Kill: 3 of 5 switchmaster lanes lost writes. The new master is b.',
  ]);
  expect(
    rows.map(({ label, totals }) => [label, totals.lost, totals.failed, totals.hung, totals.longestGapMs]),
  ).toEqual([
    ['ioredis with switchmaster', 2, 0, 0, 1400],
    ['ioredis alone', 5, 0, 7, 3900],
    ['node-redis with switchmaster at 100/s', 3, 1, 0, 1500],
    ['node-redis alone at 200/s', 6, 0, 0, 4100],
    ['nestjs with switchmaster', 4, 0, 0, 1400],
    ['other switchmaster lanes, at most', 0, 0, 0, 1600],
  ]);
});

test('a fault does not show the phases of the failover before it', () => {
  const before = applyMessage(modelOf(), phase('moved', 10));
  expect(latestFailover(before)).toHaveLength(1);
  expect(latestFailover({ ...before, verdict: failingOver('waiting', { begunAt: 100 }) })).toEqual([]);
});

test('a result keeps its phases after a later failover', () => {
  const phases = [phase('moved', 10), { ...phase('moved', 55_000), failover: 2 }];
  expect(latestFailover(modelOf({ verdict: final({ failover: 1 }), phases }))).toEqual([phases[0]]);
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
  {
    when: 'they would meet between two lines',
    marks: [mark(40, 0), mark(80, 0)],
    sides: ['right', undefined],
  },
  { when: 'there is no room', marks: [mark(10, 0), mark(20, 0)], sides: [undefined, 'right'] },
])('labels do not touch if $when', ({ marks, sides }) => {
  expect(placeLabels(marks, 100, 8)).toEqual(sides);
});

test('a fault counts as running from begun to done', () => {
  const begun = applyMessage(modelOf(), faultReport('failover', 'begun'));
  expect(begun.running.map((each) => each.fault)).toEqual(['failover']);
  expect(applyMessage(begun, faultReport('failover', 'done')).running).toEqual([]);
});

test('keeps as many samples as the application', () => {
  let model = modelOf();
  for (let at = 1; at <= maxSamples + 5; at += 1) model = applyMessage(model, account(sample(at)));
  expect(model.samples).toHaveLength(maxSamples);
  expect(model.samples.at(-1)?.at).toBe(maxSamples + 5);
});

test('a changed sample replaces the earlier one', () => {
  const before = modelOf({ samples: [sample(250), sample(500)] });
  const { samples } = applyMessage(before, account(sample(250, { lost: 2 }), sample(750)));
  expect(samples.map(({ lanes }) => lanes[0]?.lost)).toEqual([2, 0, 0]);
});

test('throughput is per second, and null for a disabled lane', () => {
  const seen = [
    sample(250, { acknowledged: 25 }),
    sample(500, { failed: 50 }),
    sample(750, { enabled: false }),
  ];
  expect(throughput(seen, 'ioredis')).toEqual([
    [250, 500, 750],
    [100, 0, null],
  ]);
});

test.each<[string, number, (number | 'off')[], number | null]>([
  ['the last second', 100, [0, 20, 30, 20, 30], 100],
  ['three operations at a low rate', 1, [9, 1, 0, 0, 0, 1, 0, 0, 0, 0, 1, 0, 0], 1],
  ['only the time since the lane was switched on', 100, [0, 'off', 25], 100],
  ['nothing if the lane is off', 100, [25, 'off'], null],
])('the average throughput covers %s', (_, ratePerSecond, counts, expected) => {
  const seen = counts.map((count, i) =>
    sample(250 * i, count === 'off' ? { enabled: false } : { ratePerSecond, acknowledged: count }),
  );
  expect(averageThroughput(seen, 'ioredis', seen.length - 1)).toBe(expected);
});

test('the axis covers the highest rate at which the lane ran, but not a burst', () => {
  const seen = [
    sample(250, { ratePerSecond: 1000, enabled: false }),
    sample(500, { ratePerSecond: 100, acknowledged: 500 }),
    sample(750, { ratePerSecond: 1 }),
  ];
  expect([highestRate(seen, 'ioredis'), highestRate([], 'ioredis')]).toEqual([100, 1]);
});

test.each(problems)(
  '%s writes count within the time range, even as their lane is switched off',
  (problem) => {
    const seen = [
      sample(250, { [problem]: 1 }),
      sample(500, { [problem]: 2 }),
      sample(750),
      sample(1010, { [problem]: 3, enabled: false }),
    ];
    expect(problemsIn(seen, { from: 400, to: 1010 }, 'ioredis', problem)).toEqual([
      { from: 400, to: 500, count: 2 },
      { from: 750, to: 1010, count: 3 },
    ]);
  },
);

test.each(problems)(
  'a disabled lane is plotted only while its %s writes are in the time range',
  (problem) => {
    const lanes = [laneState({ enabled: false })];
    const seen = [sample(250, { [problem]: 1 }), sample(500)];
    expect(plottedLanes(lanes, seen, { from: 0, to: 500 })).toEqual(lanes);
    expect(plottedLanes(lanes, seen, { from: 300, to: 500 })).toEqual([]);
  },
);

test.each([
  { width: 780, ticks: [0, 10, 20, 30, 40, 50, 60] },
  { width: 278, ticks: [0, 20, 40, 60] },
])('a plot of $width px has time labels at $ticks', ({ width, ticks }) => {
  expect(timeTicks({ from: 0, to: 60 }, width)).toEqual(ticks);
});

test('includes one sample from before the time range', () => {
  const seen = [1, 2, 3, 4].map((at) => sample(at));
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

function modelOf(overrides: Partial<Snapshot> = {}): Model {
  const history = { faults: [], phases: [], sentinelEvents: [], faultReports: [] };
  return createModel({ ...account(), type: 'snapshot', topology: topologyOf('b'), ...history, ...overrides });
}

function account(...samples: readonly Sample[]): AccountMessage {
  return { type: 'account', at: 0, lanes: [laneState()], verdict: { state: 'idle' }, samples };
}

function incident(overrides: Partial<Incident>): Incident {
  return {
    faults: [kill],
    earlierFaults: [],
    begunAt: 0,
    oldMaster: 'a',
    moves: 0,
    stalled: false,
    lanes: [{ name: 'ioredis', rates: [100], state: 'counting' }],
    ...overrides,
  };
}

function failingOver(clients: ClientsState, overrides: Partial<Incident> = {}): Verdict {
  return { state: 'failing-over', clients, incident: incident(overrides) };
}

function final(overrides: Partial<Incident> = {}): Verdict {
  return { state: 'final', master: 'b', settledAt: 0, incident: incident(overrides) };
}

function phase(name: Phase, at: number): PhaseMessage {
  return { type: 'phase', at, failover: 1, phase: name, node: 'b' };
}

function mark(x: number, row: number): Mark {
  return { x, row, width: 30 };
}

function sample(at: number, counts: Partial<LaneSample> = {}): Sample {
  const lane = {
    lane: 'ioredis',
    enabled: true,
    ratePerSecond: 100,
    acknowledged: 0,
    failed: 0,
    lost: 0,
    p99Ms: null,
  } as const;
  return { at, intervalMs: 250, stalled: false, lanes: [{ ...lane, ...counts }] };
}
