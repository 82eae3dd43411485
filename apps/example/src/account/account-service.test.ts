import { Subject } from 'rxjs';
import { expect, test, vi } from 'vitest';
import { faultReport, laneState, topologyOf } from '../../test/account-fixtures.ts';
import type { TopologyMonitor } from '../cluster/topology-monitor.ts';
import type { Interval, LoadGenerator } from '../load/load-generator.ts';
import type { FaultName, LaneState } from '../page/messages.ts';
import { PageEvents, type Update } from '../page/page-events.ts';
import { AccountService } from './account-service.ts';

/** The service with a fake load and cluster, and the messages that a page receives. */
function start(lanes: readonly LaneState[]) {
  const events = new PageEvents();
  const monitor = { topology: topologyOf('a') };
  const load = {
    lanes,
    intervals: new Subject<Interval>(),
    changes: new Subject<void>(),
    recordFault: vi.fn<() => void>(),
    expectStoredSets: vi.fn<(isExpected: boolean) => void>(),
  };
  new AccountService(load as unknown as LoadGenerator, monitor as TopologyMonitor, events).onModuleInit();
  const received: Update[] = [];
  events.subscribe((update) => received.push(update));
  return {
    load,
    events,
    received,
    inject(fault: FaultName): void {
      events.publish(faultReport(fault, 'begun'));
      monitor.topology = { ...monitor.topology, settled: false };
      events.publish(faultReport(fault, 'done'));
    },
    settle(master: string): void {
      monitor.topology = topologyOf(master);
      events.publish({ type: 'topology', topology: monitor.topology });
    },
    tick: () => load.intervals.next({ type: 'interval', at: 0, intervalMs: 250, stalled: false, lanes: [] }),
  };
}

test('with all lanes off, a page receives each state after its cause, and the result last', () => {
  const app = start([laneState({ enabled: false })]);
  app.inject('failover');
  app.settle('b');
  app.tick();
  expect(
    app.received.map((update) => (update.type === 'account' ? update.verdict.state : update.type)),
  ).toEqual(['fault', 'failing-over', 'fault', 'failing-over', 'topology', 'checking', 'final']);
});

test('overlapping faults share their counts, and a fault after the result resets them', () => {
  const app = start([laneState()]);
  app.inject('failover');
  app.inject('stop-sentinel');
  app.settle('b');
  app.tick();
  expect(app.load.recordFault).toHaveBeenCalledTimes(1);
  app.inject('stop-sentinel');
  expect(app.load.recordFault).toHaveBeenCalledTimes(2);
});

test('a failover without a fault starts the counts, and with them the downtime', () => {
  const app = start([laneState()]);
  for (const phase of ['down', 'elected', 'moved'] as const)
    app.events.publish({ type: 'phase', at: 100, failover: 1, phase, node: 'b' });
  expect(app.load.recordFault).toHaveBeenCalledTimes(1);
  app.inject('failover');
  expect(app.load.expectStoredSets).toHaveBeenLastCalledWith(false);
});

test('the numbers keep changing after the result, also for a lane that is off', () => {
  const app = start([laneState()]);
  app.inject('isolate');
  app.settle('b');
  app.tick();
  app.load.lanes = [laneState({ enabled: false }, { lost: 458, longestGapMs: 20_000 })];
  app.tick();
  expect(app.received.at(-1)).toMatchObject({ verdict: { state: 'final' }, lanes: app.load.lanes });
});

test.each<{ faults: FaultName[]; isExpected: boolean }>([
  { faults: ['failover', 'stop-sentinel'], isExpected: true },
  { faults: ['failover', 'kill'], isExpected: false },
  { faults: ['freeze'], isExpected: false },
])('after $faults, every set() of the cache must be stored: $isExpected', ({ faults, isExpected }) => {
  const app = start([]);
  for (const fault of faults) app.inject(fault);
  expect(app.load.expectStoredSets).toHaveBeenLastCalledWith(isExpected);
});
