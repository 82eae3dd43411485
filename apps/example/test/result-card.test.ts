import { expect, test } from 'vitest';
import { cellText, columns, type Period } from '../client/lane-columns.ts';
import type { Model } from '../client/model.ts';
import { describeVerdict } from '../client/verdict-text.ts';
import type { FaultName, LaneState, NodeView, PhaseMessage, Totals } from '../src/page/messages.ts';
import { faultReport, laneState, topologyOf } from './account-fixtures.ts';
import { inject, interval, revive, settled, stateAfter, type Step, unsettled } from './verdict-steps.ts';

// What a visitor reads in the card and in the table, after a series of events in the application.

const moved: PhaseMessage = { type: 'phase', at: 1400, failover: 1, phase: 'moved', node: 'b' };
const off = { enabled: false };
/** A write from after the cluster settled has passed verification. */
const recovered = { lastVerifiedAt: 13_000 };
const lossy = { lost: 446, lostAt: { first: 300, last: 4900 }, longestGapMs: 4600 };
const lostInCrash = { lost: 1, lostAt: { first: 95, last: 95 } };
const repairedAt = 40_000;
const lostAfterRepair = { lost: 3014, lostAt: { first: 40_010, last: 50_000 } };
const down = { hung: 2000, longestGapMs: 32_000 };

const failover = [...inject('failover', unsettled('a')), unsettled('b'), moved];
const result = [{ at: 12_000, ...settled('b') }, interval];
const failedOver = [lanes(), ...failover, lanes(recovered, lossy), ...result];
const partitioned = [lanes(), ...crash('isolate', { isolated: true }), lanes({}, down)];
const sentinelStopped = [...partitioned, ...inject('stop-sentinel'), interval];
const healing = [
  ...sentinelStopped,
  ...revive('heal', repairedAt, unsettled('b')),
  lanes({}, lostAfterRepair),
];
/** A planned failover from b to c, while a is isolated. */
const failoverInPartition = [
  lanes(),
  withNodeA({ isolated: true }),
  ...inject('failover', unsettled('b')),
  unsettled('c'),
  moved,
];
const healedAfterFailover = [
  ...revive('heal', repairedAt, unsettled('c')),
  lanes(recovered, lossy),
  settled('c'),
  interval,
];

const leftOut = 'Lanes that did not run throughout are left out: ioredis alone';
const oursOnly = ['switchmaster lanes, at most: 0 0 0 0'];
const compared = ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone: 446 0 0 4600'];

test.each<{ title: string; steps: readonly Step[]; rows: readonly string[]; table: string }>([
  { title: 'ran throughout', steps: failedOver, rows: compared, table: '446 0 0 4,600 ms' },
  {
    title: 'was switched on during the failover',
    steps: [lanes(off), ...failover, lanes({ runningSince: 5000 }, { longestGapMs: 284 }), ...result],
    rows: oursOnly,
    table: '– – – –',
  },
  {
    title: 'was off for the whole fault',
    steps: [lanes(off), ...failover, ...result],
    rows: oursOnly,
    table: '– – – –',
  },
  {
    title: 'was switched off during the failover',
    steps: [lanes(), ...failover, lanes(off, { lost: 7, longestGapMs: 900 }), ...result],
    rows: oursOnly,
    table: '7 – – –',
  },
  {
    title: 'was switched off after the result, while it was still down',
    steps: [...partitioned, lanes(off, { longestGapMs: 32_000 })],
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone, until switched off: 0 0 2000 32000'],
    table: '0 0 2,000 32,000 ms',
  },
  {
    title: 'was switched off after it had recovered',
    steps: [...failedOver, lanes(off, lossy)],
    rows: compared,
    table: '446 0 0 4,600 ms',
  },
  {
    title: 'was switched off after the result, before the repair',
    steps: [...partitioned, lanes(recovered, lossy), lanes(off, lossy), ...inject('heal'), ...result],
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone, until switched off: 446 0 0 4600'],
    table: '446 0 0 4,600 ms',
  },
  {
    title: 'was switched off while it was down, and on again before the repair',
    steps: [...partitioned, lanes(off), lanes({ runningSince: 20_000 }), ...inject('heal'), ...result],
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone, until switched off: 0 0 2000 32000'],
    table: '0 0 2,000 32,000 ms',
  },
  {
    title: 'was switched off and on again, and then lost writes',
    steps: [
      ...partitioned,
      lanes(off),
      ...inject('heal'),
      lanes({ runningSince: 20_000 }, lostAfterRepair),
      ...result,
    ],
    rows: oursOnly,
    table: '3,014 – – –',
  },
  {
    title: 'was switched off between the repair and its result',
    steps: [...partitioned, ...inject('heal', unsettled('b')), lanes(off), ...result],
    rows: oursOnly,
    table: '– – – –',
  },
  {
    title: 'lost a write after it had recovered',
    steps: [...failedOver, lanes(recovered, { ...lossy, lost: 447 })],
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone: 447 0 0 4600'],
    table: '447 0 0 4,600 ms',
  },
  {
    title: 'is still down after the result',
    steps: partitioned,
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone: 0 0 2000 32000'],
    table: '0 0 2,000 32,000 ms',
  },
  {
    title: 'writes again, but still waits for earlier replies',
    steps: [...partitioned, lanes(recovered, down), lanes(recovered, { failed: 2000, longestGapMs: 32_000 })],
    rows: ['ioredis with switchmaster: 0 0 0 0', 'ioredis alone: 0 2000 0 32000'],
    table: '0 2,000 0 32,000 ms',
  },
  {
    title: 'was given another rate after the result',
    steps: [...failedOver, lanes({ ...recovered, ratePerSecond: 5 }, { ...lossy, longestGapMs: 9000 })],
    rows: compared,
    table: '446 0 0 4,600 ms',
  },
  {
    title: 'was given another rate during the failover',
    steps: [lanes(), ...failover, lanes({ ratePerSecond: 5 }, lossy), ...result],
    rows: ['ioredis with switchmaster at 100/s: 0 0 0 0', 'ioredis alone at 5 to 100/s: 446 0 0 4600'],
    table: '446 0 0 4,600 ms',
  },
  {
    title: 'ran through a failover without a fault',
    steps: [lanes(), unsettled('a'), { ...moved, phase: 'elected' }, moved, lanes({}, lossy), ...result],
    rows: compared,
    table: '446 0 0 4,600 ms',
  },
])('a baseline that $title', ({ steps, rows, table }) => {
  const card = cardAfter(steps);
  expect(card.rows).toEqual(rows);
  expect(card.details.includes(leftOut)).toBe(rows === oursOnly);
  expect(baselineCells(steps, 'sinceFault')).toBe(table);
});

test('the ordinary latency of a write is no downtime', () => {
  const steps = [lanes({}, { longestGapMs: 22 }), ...inject('stop-sentinel'), interval];
  expect(baselineCells(steps, 'sinceFault')).toBe('0 0 0 none');
});

test('the totals of a lane that is left out have no dashes', () => {
  expect(baselineCells([lanes(off), ...failover, ...result], 'totals')).toBe('0 0 0 none');
});

test.each<{ title: string; steps: readonly Step[]; headline: string; details: string }>([
  {
    title: 'a fault during a partition',
    steps: sentinelStopped,
    headline:
      'Isolate the master (earlier) + Stop a sentinel: no writes lost with switchmaster. The master has not changed.',
    details: 'Still waiting for replies: ioredis alone.',
  },
  {
    title: 'a fault while several others are in place',
    steps: [withNodeA({ state: 'frozen' }, 'c', 's2', 's3'), ...inject('failover'), interval],
    headline:
      'Kill the master (earlier) + Freeze the master (earlier) + Stop a sentinel (2 times, earlier) + Planned failover:',
    details: 'no failover is possible without a majority',
  },
  {
    title: 'the end of that partition, before its result',
    steps: healing,
    headline: 'The former master is back.',
    details: 'Isolate the master (earlier) + Stop a sentinel + End the partition: results follow',
  },
  {
    title: 'the end of that partition',
    steps: [...healing, ...result],
    headline: 'End the partition: no writes lost with switchmaster. The former master is now a replica.',
    details: 'After the former master returned, ioredis alone lost writes.',
  },
  {
    title: 'the end of a partition without a fault in between',
    steps: [
      ...partitioned,
      ...revive('heal', repairedAt, unsettled('b')),
      lanes({}, lostAfterRepair),
      ...result,
    ],
    headline:
      'Isolate the master + End the partition: no writes lost with switchmaster. The new master is b.',
    details: 'After the former master returned, ioredis alone lost writes.',
  },
  {
    title: 'the losses after one repair, when another has followed',
    steps: [
      ...partitioned,
      ...revive('thaw', repairedAt, unsettled('b')),
      lanes({}, lostAfterRepair),
      ...result,
      ...revive('heal', lostAfterRepair.lostAt.last + 5000, unsettled('b')),
      ...result,
    ],
    headline: 'Isolate the master + Unfreeze + End the partition: no writes lost with switchmaster.',
    details: 'After the former master returned, ioredis alone lost writes.',
  },
  {
    title: 'a failover without a fault',
    steps: [unsettled('a'), moved, ...result],
    headline: 'Unexpected failover: no writes lost with switchmaster. The new master is b.',
    details: 'although no fault was injected',
  },
  {
    title: 'a loss in a crash',
    steps: [...crash('kill', { state: 'dead' }), { lanes: [laneState({}, lostInCrash)] }],
    headline: 'Kill the master: 1 of 1 switchmaster lanes lost writes.',
    details: 'so the new master lacks the last writes of ioredis with switchmaster.',
  },
  {
    title: 'a loss in a second crash',
    steps: [
      faultReport('freeze', 'begun', -5000),
      faultReport('freeze', 'done', -5000),
      ...crash('kill', { state: 'dead' }),
      { lanes: [laneState({}, lostInCrash)] },
    ],
    headline: 'Kill the master: 1 of 1 switchmaster lanes lost writes.',
    details: 'so the new master lacks the last writes of ioredis with switchmaster.',
  },
  {
    title: 'a loss in a switchmaster lane that is left out',
    steps: [...failover, { lanes: [laneState(off, { lost: 1 })] }, ...result],
    headline: 'Planned failover: 1 of 1 switchmaster lanes lost writes.',
    details: 'left out: ioredis with switchmaster (which lost writes).',
  },
])('the card explains $title', ({ steps, headline, details }) => {
  const card = cardAfter(steps);
  expect(card.headline).toContain(headline);
  expect(card.details).toContain(details);
});

test.each<{ title: string; steps: readonly Step[] }>([
  { title: 'a crash without a loss', steps: crash('kill', { state: 'dead' }) },
  {
    title: 'a loss in a planned failover',
    steps: [...failover, { lanes: [laneState({}, lossy)] }, ...result],
  },
  {
    title: 'a partition that ends without a loss',
    steps: [...partitioned, ...inject('heal'), lanes(), ...result],
  },
  {
    title: 'the losses of a planned failover, when a partition ends after its result',
    steps: [...failoverInPartition, lanes(recovered, lossy), settled('c'), interval, ...healedAfterFailover],
  },
  {
    title: 'the losses of a planned failover, when they are found after the end of a partition',
    steps: [...failoverInPartition, ...healedAfterFailover],
  },
  {
    title: 'the losses of a planned failover, when a partition ends while they continue',
    steps: [
      ...failoverInPartition,
      ...revive('heal', 2000, unsettled('c')),
      lanes(recovered, lossy),
      settled('c'),
      interval,
    ],
  },
  {
    title: 'the losses of a planned failover that follows a short freeze',
    steps: [
      lanes(),
      ...inject('freeze'),
      ...revive('thaw', 200, unsettled('a')),
      ...failover,
      lanes({}, lostAfterRepair),
      ...result,
    ],
  },
  { title: 'a lane that was switched off while it waited', steps: [...partitioned, lanes(off)] },
])('the card gives no cause for $title', ({ steps }) => {
  expect(cardAfter(steps).details).toBe('');
});

test('each cause names only its own lanes, even if all losses are found after the repair', () => {
  const alone = laneState({ name: 'ioredis-sentinel', title: 'ioredis alone', ours: false }, lostAfterRepair);
  const { details } = cardAfter([
    lanes(),
    ...inject('freeze', unsettled('b')),
    moved,
    ...revive('thaw', repairedAt),
    { lanes: [laneState({}, lostInCrash), alone] },
    ...result,
  ]);
  expect(details).toContain('lacks the last writes of ioredis with switchmaster. ');
  expect(details).toContain('returned, ioredis alone lost writes.');
});

test.each<{ title: string; steps: readonly Step[]; faults: string }>([
  {
    title: '“Unfreeze”',
    steps: [...crash('freeze', { state: 'frozen' }), ...inject('thaw', unsettled('b'))],
    faults: 'Freeze the master + Unfreeze',
  },
  {
    title: '“Restart killed nodes”',
    steps: [...crash('kill', { state: 'dead' }), ...inject('restart', unsettled('b'))],
    faults: 'Kill the master + Restart killed nodes',
  },
  {
    title: '“End the partition”',
    steps: [...partitioned, ...inject('heal', unsettled('b'))],
    faults: 'Isolate the master + End the partition',
  },
  {
    title: '“End the partition” that follows a planned failover',
    steps: [...failoverInPartition, settled('c'), interval, ...inject('heal', unsettled('c'))],
    faults: 'Isolate the master (earlier) + Planned failover + End the partition',
  },
])('after $title, the card describes the repair', ({ steps, faults }) => {
  expect(cardAfter(steps)).toMatchObject({
    headline: 'The former master is back. Verifying writes…',
    details: `${faults}: results follow once all nodes replicate from the master.`,
  });
});

test('the card names “Start the sentinel”', () => {
  const steps = [...inject('stop-sentinel'), interval, ...inject('start-sentinel'), interval];
  expect(cardAfter(steps).headline).toBe(
    'Stop a sentinel + Start the sentinel: no writes lost with switchmaster. The master has not changed.',
  );
});

test('the card of a refused fault has its reason, and no numbers', () => {
  const refusal = { ...faultReport('failover', 'failed'), reason: 'No replica.' };
  expect(cardAfter([...failedOver, faultReport('failover', 'begun'), refusal, interval])).toEqual({
    tone: 'bad',
    headline: 'Planned failover: not possible',
    details: 'No replica.',
    rows: [],
  });
});

/** ioredis with switchmaster, which has no problems, and its baseline. */
function lanes(baseline: Partial<LaneState> = {}, sinceFault: Partial<Totals> = {}): Step {
  const alone = {
    name: 'ioredis-sentinel',
    title: 'ioredis alone',
    ours: false,
    baselineFor: 'ioredis',
  } as const;
  return { lanes: [laneState(recovered), laneState({ ...alone, ...baseline }, sinceFault)] };
}

/** A fault that leaves the master a in this state, up to its result. */
function crash(fault: FaultName, node: Partial<NodeView>): Step[] {
  return [...inject(fault, unsettled('a')), moved, { at: 12_000 }, withNodeA(node), interval];
}

/** A settled cluster whose master is b. */
function withNodeA(state: Partial<NodeView>, ...dead: readonly string[]): Step {
  const topology = topologyOf('b', ...dead);
  const nodes = topology.nodes.map((node) => (node.address === 'a' ? { ...node, ...state } : node));
  return { topology: { ...topology, nodes } };
}

function cardAfter(steps: readonly Step[]): {
  tone: string;
  headline: string;
  details: string;
  rows: string[];
} {
  const model: Model = { ...stateAfter(steps), faults: [], phases: [], log: [], running: [], samples: [] };
  const { tone, headline, details, rows = [] } = describeVerdict(model);
  return {
    tone,
    headline,
    details: details.join(' '),
    rows: rows.map(
      ({ label, totals: { lost, failed, hung, longestGapMs } }) =>
        `${label}: ${lost} ${failed} ${hung} ${longestGapMs}`,
    ),
  };
}

/** Lost, Failed, Hung and Downtime in the table of lanes. */
function baselineCells(steps: readonly Step[], period: Period): string {
  const { lanes: all, verdict } = stateAfter(steps);
  const baseline = all.at(-1) as LaneState;
  return columns
    .slice(-4)
    .map((column) => cellText(column, baseline, period, verdict))
    .join(' ');
}
