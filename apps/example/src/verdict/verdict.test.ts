import { expect, test } from 'vitest';
import type { FaultName, FaultReport, LaneState, Totals, Verdict } from '../page/messages.ts';
import type { Update } from '../page/page-events.ts';
import { type Current, updateVerdict } from './verdict.ts';

/** An update, or a change of the application's state. */
type Step = Update | Partial<Current>;

const idle: Verdict = { state: 'idle' };
const sample: Update = { type: 'samples', at: 0, intervalMs: 250, stalled: false, lanes: [] };
const stall: Update = { ...sample, stalled: true };
const moved: Update = { type: 'phase', at: 1310, failover: 1, phase: 'moved', node: 'b' };
const begun = report(1, 'kill', 'a', 'begun');
const killed = [unsettled('a'), begun, report(1, 'kill', 'a')];
const frozen = [unsettled('a'), report(1, 'freeze', 'a', 'begun'), report(1, 'freeze', 'a')];
const checking = [...killed, lane({ acknowledged: 90, unverified: 60 }), settled('b')];
const final = [...checking, lane({ acknowledged: 130, unverified: 40, lost: 1 })];

test.each<{ title: string; steps: readonly Step[]; expected: object }>([
  { title: 'a repair alone has no verdict', steps: [report(1, 'thaw', 'a', 'begun')], expected: idle },
  {
    title: 'there is no result while the lanes are still on the failed node',
    steps: [...killed, settled('a')],
    expected: { state: 'failing-over', fault: { targetsMaster: true, oldMaster: 'a' } },
  },
  {
    title: 'the move is timed from the start of the fault, and known before the cluster settles',
    steps: [...killed, moved, unsettled('b'), { ...moved, at: 9000 }],
    expected: { state: 'failing-over', fault: { movedMs: 1210, targetsMaster: true } },
  },
  {
    title: 'there is no result until the writes from before the cluster settled are verified',
    steps: [...checking, lane({ acknowledged: 120, unverified: 31 })],
    expected: { state: 'checking' },
  },
  {
    title: 'the result is final once they are',
    steps: final,
    expected: { state: 'final', master: 'b', lanes: [{ sinceFault: { lost: 1 } }] },
  },
  {
    title: 'a later loss changes the result',
    steps: [...final, lane({ acknowledged: 2000, lost: 940 })],
    expected: { state: 'final', lanes: [{ sinceFault: { lost: 940 } }] },
  },
  {
    title: 'a master that is repaired in time stays the master',
    steps: [...frozen, report(2, 'thaw', 'a'), settled('a'), sample],
    expected: { state: 'final', master: 'a', fault: { oldMaster: 'a', repaired: true } },
  },
  {
    title: 'a failover that follows the repair is part of the result',
    steps: [...frozen, report(2, 'thaw', 'a'), settled('a'), unsettled('b'), moved, settled('b')],
    expected: { state: 'final', master: 'b', fault: { movedMs: 1210 } },
  },
  {
    title: 'a failover after the result is not part of it',
    steps: [...killed, moved, settled('b'), sample, { ...moved, failover: 2 }, settled('c')],
    expected: { state: 'final', master: 'b', fault: { failover: 1 } },
  },
  {
    title: 'the repair of another server does not end the fault',
    steps: [...frozen, report(2, 'restart', 'c'), settled('a')],
    expected: { state: 'failing-over', fault: { repaired: false } },
  },
  {
    title: 'a stopped sentinel needs no failover',
    steps: [report(1, 'stop-sentinel', 's3', 'begun'), report(1, 'stop-sentinel', 's3'), sample],
    expected: { state: 'final', master: 'a', fault: { targetsMaster: false } },
  },
  {
    title: 'a refused fault keeps its reason',
    steps: [begun, { ...begun, state: 'failed', reason: 'No replica is in sync.' }],
    expected: { state: 'refused', fault: { report: { reason: 'No replica is in sync.' } } },
  },
  {
    title: 'a stall during the fault is recorded',
    steps: [...killed, stall, sample],
    expected: { fault: { stalled: true } },
  },
  {
    title: 'a stall before the fault or after its result is not',
    steps: [stall, ...final, stall],
    expected: { state: 'final', fault: { stalled: false } },
  },
])('$title', ({ steps, expected }) => {
  expect(verdictAfter(steps)).toMatchObject(expected);
});

test('a final verdict stays the same object while no more writes are lost', () => {
  const verdict = verdictAfter(final);
  const later = { ...settled('c'), ...lane({ acknowledged: 2000, lost: 1, longestGapMs: 5000 }) };
  expect(updateVerdict(verdict, sample, later)).toBe(verdict);
});

function verdictAfter(steps: readonly Step[]): Verdict {
  let current: Current = { ...settled('a'), ...lane({}) };
  return steps.reduce<Verdict>((verdict, step) => {
    if ('type' in step) return updateVerdict(verdict, step, current);
    current = { ...current, ...step };
    return updateVerdict(verdict, sample, current);
  }, idle);
}

function report(
  id: number,
  fault: FaultName,
  target: string,
  state: FaultReport['state'] = 'done',
): FaultReport {
  return { type: 'fault', id, at: state === 'begun' ? 100 : 150, fault, targets: [target], state };
}

function settled(master: string): Pick<Current, 'topology'> {
  return { topology: { master, settled: true } };
}

function unsettled(master: string): Pick<Current, 'topology'> {
  return { topology: { master, settled: false } };
}

function lane(totals: Partial<Totals>): Pick<Current, 'lanes'> {
  const sinceFault = { acknowledged: 0, unverified: 0, lost: 0, ...totals };
  return { lanes: [{ name: 'ioredis', enabled: true, sinceFault } as LaneState] };
}
