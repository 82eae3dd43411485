import { expect, test } from 'vitest';
import { faultReport, laneState, topologyOf } from '../../test/account-fixtures.ts';
import { inject, interval, settled, stateAfter, type Step, unsettled } from '../../test/verdict-steps.ts';
import type { Interval } from '../load/load-generator.ts';
import type { PhaseMessage, Verdict } from '../page/messages.ts';
import type { Current } from './verdict.ts';

const idle: Verdict = { state: 'idle' };
const stall: Interval = { ...interval, stalled: true };
const moved: PhaseMessage = { type: 'phase', at: 1310, failover: 1, phase: 'moved', node: 'b' };
const movedAgain: PhaseMessage = { ...moved, at: 9000, failover: 2, node: 'c' };
const refusedFailover = [
  faultReport('failover', 'begun'),
  { ...faultReport('failover', 'failed'), reason: 'No replica.' },
];
const killed = inject('kill', unsettled('a', 'a'));
const frozen = inject('freeze', unsettled('a', 'a'));
const failedOver = [...inject('failover', unsettled('a')), unsettled('b'), moved];
const checking = [
  ...killed,
  unverifiedSince(50),
  unsettled('b', 'a'),
  moved,
  { at: 5000, ...settled('b', 'a') },
];
const final = [...checking, unverifiedSince(5001)];

test.each<{ title: string; steps: readonly Step[]; expected: object }>([
  { title: 'a repair alone has no verdict', steps: inject('thaw'), expected: idle },
  {
    title: 'there is no result before the fault has taken effect',
    steps: [faultReport('kill', 'begun'), interval, interval],
    expected: { state: 'failing-over', clients: 'waiting' },
  },
  {
    title: 'there is no result while the lanes are still on the failed node',
    steps: [...killed, settled('a', 'a')],
    expected: { state: 'failing-over', clients: 'waiting', incident: { oldMaster: 'a' } },
  },
  {
    title: 'nor while they are on a demoted one',
    steps: [...inject('failover', unsettled('a')), { topology: { ...topologyOf('b'), master: 'a' } }],
    expected: { state: 'failing-over' },
  },
  {
    title: 'the move is timed from the start of the fault, and known before the cluster settles',
    steps: failedOver,
    expected: { state: 'failing-over', clients: 'moved', incident: { movedMs: 1210 } },
  },
  {
    title: 'there is no result until the writes from before the cluster settled are verified',
    steps: [...checking, unverifiedSince(5000)],
    expected: { state: 'checking' },
  },
  { title: 'the result is final once they are', steps: final, expected: { state: 'final', master: 'b' } },
  {
    title: 'the result waits for a lane that was switched off, but leaves it out',
    steps: [...checking, { lanes: [laneState({ enabled: false, unverifiedSince: 50 })] }],
    expected: { state: 'checking', incident: { lanes: [] } },
  },
  {
    title: 'a lane that is switched on after the cluster has settled is not included',
    steps: [
      { lanes: [laneState({ enabled: false })] },
      ...failedOver,
      settled('b'),
      { lanes: [laneState()] },
    ],
    expected: { state: 'final', incident: { lanes: [] } },
  },
  {
    title: 'nor is one that was still connecting at the fault',
    steps: [{ lanes: [laneState({ runningSince: null })] }, ...killed],
    expected: { incident: { lanes: [] } },
  },
  {
    title: 'nor is one that was switched off and on between two intervals',
    steps: [...killed, { lanes: [laneState({ runningSince: 200 })] }],
    expected: { incident: { lanes: [] } },
  },
  {
    title: 'a master that is repaired in time has resumed',
    steps: [...frozen, ...inject('thaw', unsettled('a'))],
    expected: { state: 'failing-over', clients: 'resumed' },
  },
  {
    title: 'and stays the master',
    steps: [...frozen, ...inject('thaw', unsettled('a')), settled('a'), interval],
    expected: { state: 'final', master: 'a', incident: { oldMaster: 'a', moves: 0 } },
  },
  {
    title: 'a failover that follows the repair is part of the result',
    steps: [...frozen, ...inject('thaw'), settled('a'), unsettled('b'), moved, settled('b'), interval],
    expected: { state: 'final', master: 'b', incident: { movedMs: 1210 } },
  },
  {
    title: 'a second failover is counted, and the writes up to its end are verified',
    steps: [
      ...checking,
      unsettled('c', 'a'),
      movedAgain,
      { at: 20_000, ...settled('c', 'a') },
      unverifiedSince(9000),
    ],
    expected: { state: 'checking', incident: { moves: 2, failover: 2, movedMs: 1210 } },
  },
  {
    title: 'a failover after the result starts a new incident',
    steps: [...final, movedAgain],
    expected: {
      incident: { faults: [{ name: 'unexpected-failover' }], begunAt: 9000, failover: 2, moves: 1 },
    },
  },
  {
    title: 'a hold after the result does not, because it may be a false alarm',
    steps: [...final, { ...movedAgain, phase: 'hold' }],
    expected: { state: 'final', master: 'b', incident: { failover: 1, moves: 1 } },
  },
  {
    title: 'the repair of another server does not end the fault',
    steps: [...frozen, ...inject('restart'), settled('a', 'a')],
    expected: { state: 'failing-over', clients: 'waiting' },
  },
  {
    title: 'a stopped sentinel needs no failover',
    steps: [...inject('stop-sentinel'), interval],
    expected: { state: 'final', master: 'a' },
  },
  {
    title: 'a fault before the result joins the incident',
    steps: [...failedOver, ...inject('stop-sentinel', unsettled('b', 's3')), settled('b', 's3'), interval],
    expected: {
      state: 'final',
      master: 'b',
      incident: { faults: [{ name: 'failover' }, { name: 'stop-sentinel' }], oldMaster: 'a', movedMs: 1210 },
    },
  },
  {
    title: 'a fault during the verification extends it',
    steps: [...checking, { at: 6000 }, ...inject('stop-sentinel'), unverifiedSince(5001)],
    expected: { state: 'checking', settledAt: 6000 },
  },
  {
    title: 'the move after a second fault of the master is timed from that fault',
    steps: [...failedOver, faultReport('kill', 'begun', 7000), movedAgain],
    expected: { incident: { begunAt: 100, movedMs: 2000, moves: 2 } },
  },
  {
    title: 'a fault after the result starts a new incident',
    steps: [...final, ...inject('stop-sentinel')],
    expected: { incident: { faults: [{ name: 'stop-sentinel' }], oldMaster: 'b', moves: 0 } },
  },
  {
    title: 'the return of a former master reopens the result',
    steps: [...final, ...inject('heal', unsettled('b'))],
    expected: { state: 'failing-over', incident: { faults: [{ name: 'kill' }, { name: 'heal' }] } },
  },
  {
    title: 'so does a restart',
    steps: [...final, ...inject('restart', unsettled('b'))],
    expected: { state: 'failing-over', incident: { faults: [{ name: 'kill' }, { name: 'restart' }] } },
  },
  {
    title: 'a dead master cannot be replaced without a majority of the sentinels',
    steps: [
      ...killed,
      ...inject('stop-sentinel'),
      ...inject('stop-sentinel', unsettled('a', 'a', 's2', 's3')),
    ],
    expected: { clients: 'no-majority', incident: { faults: [{ count: 1 }, { count: 2 }] } },
  },
  {
    title: 'the clients of a healthy master keep writing without one',
    steps: inject('stop-sentinel', unsettled('a', 's2', 's3')),
    expected: { clients: 'writing' },
  },
  {
    title: 'a refused fault keeps its reason',
    steps: refusedFailover,
    expected: { state: 'refused', incident: { refusal: { reason: 'No replica.' } } },
  },
  {
    title: 'a refused fault does not replace the result of an earlier one',
    steps: [...checking, ...refusedFailover, unverifiedSince(5001)],
    expected: {
      state: 'final',
      incident: { faults: [{ name: 'kill' }], refusal: { title: 'Planned failover' } },
    },
  },
  {
    title: 'the return of a former master after a refused fault has a result of its own',
    steps: [...refusedFailover, ...inject('heal'), interval],
    expected: { state: 'final', incident: { faults: [{ name: 'heal' }] } },
  },
  {
    title: 'a stall during the fault is recorded',
    steps: [...killed, stall, interval],
    expected: { incident: { stalled: true } },
  },
  {
    title: 'a stall before the fault or after its result is not',
    steps: [stall, ...final, stall],
    expected: { state: 'final', incident: { stalled: false } },
  },
])('$title', ({ steps, expected }) => {
  expect(stateAfter(steps).verdict).toMatchObject(expected);
});

function unverifiedSince(at: number): Pick<Current, 'lanes'> {
  return { lanes: [laneState({ unverifiedSince: at })] };
}
