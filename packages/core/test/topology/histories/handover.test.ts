import { expect, test } from 'vitest';
import type { NodeAddress } from '../../../src/address.ts';
import { isHandoverPending } from '../../../src/topology/holds/handover.ts';
import { diagnose } from '../../../src/topology/reporting/diagnosis.ts';
import { dialTarget } from '../../../src/topology/reporting/dial-target.ts';
import type { Settings } from '../../../src/topology/state/topology.ts';
import {
  A,
  B,
  C,
  cases,
  isDown,
  isMaster,
  isReplicaOf,
  lists,
  reports,
  runHistory,
  settled,
  start,
  threeSentinels,
  tick,
  type History,
  type ObservationAt,
} from './history.ts';

const allReport = (master: NodeAddress, configEpoch: number): ObservationAt[] =>
  threeSentinels.map((one) => reports(one, master, configEpoch));
const losesLink = isReplicaOf(A, B, 0, false);
const handedOver: History = [...settled, [100, isReplicaOf(A, B)], [110, isMaster(B)]];
const moved = [start, '100 hold demoted', '110 move A→B demotion'];
const held = [...moved, '500 hold announced'];

cases('after a handover that the sentinels have not announced, traffic', [
  {
    title: 'flows while the former master replicates',
    history: [...handedOver, [60_000, tick]],
    actions: moved,
  },
  {
    title: 'flows if the former master knows the new one by another name',
    history: [...handedOver, [500, lists(B, A), isReplicaOf(A, { ...B, host: 'redis-1' })], [9000, tick]],
    actions: moved,
  },
  {
    title: 'is held if the former master replicates from a third node',
    history: [...handedOver, [500, lists(B), isReplicaOf(A, C)], [9000, tick]],
    actions: held,
  },
  {
    title: 'is held from the stop of the former master until the failover',
    history: [...handedOver, [500, isDown(A)], [60_000, ...allReport(C, 2), isMaster(C)]],
    actions: [...held, '60000 move B→C announcement'],
  },
  {
    title: 'is held until SENTINEL MONITOR if there is no failover',
    history: [...handedOver, [500, isDown(A)], [60_000, ...allReport(B, 0)]],
    actions: [...held, '60000 release confirmed'],
  },
  {
    title: 'is held while the former master has no link',
    history: [...handedOver, [500, losesLink], [9000, isReplicaOf(A, B)]],
    actions: [...held, '9000 release confirmed'],
  },
  {
    title: 'returns to a former master that restarts as a master',
    history: [...handedOver, [500, isDown(A)], [1500, isMaster(A)], [1510, ...allReport(A, 1)]],
    actions: [...held, '1500 move B→A announcement', '1500 hold failover', '1510 release confirmed'],
  },
  {
    title: 'no longer depends on the former master once the sentinels name the new one',
    history: [...handedOver, [200, ...allReport(B, 0)], [500, isDown(A)], [9000, tick]],
    actions: moved,
  },
  {
    title: 'is not held for sentinels that have lost their state',
    history: [...handedOver, [200, ...allReport(A, 0)], [500, losesLink], [9000, isDown(A)]],
    actions: moved,
  },
  {
    title: 'is not held with `hold: false`',
    settings: { holdTimeoutMs: undefined },
    history: [...handedOver, [500, isDown(A)], [9000, tick]],
    actions: [start, '110 move A→B demotion'],
  },
]);

test.each<[string, boolean, ObservationAt[], Partial<Settings>]>([
  ['the sentinels name the former master', true, [], {}],
  ['the sentinels have announced the new master', false, allReport(B, 2), {}],
  ['the sentinels monitor the new master', false, allReport(B, 0), {}],
  ['the sentinels have lost their state', false, allReport(A, 0), {}],
  ['`hold` is `false`', false, [], { holdTimeoutMs: undefined }],
])('if %s, a replica confirms each write: %s', (_, expected, observations, settings) => {
  const { end } = runHistory([...handedOver, [200, ...observations]], settings);
  expect(isHandoverPending(end, 200)).toBe(expected);
});

test.each([
  ['has stopped', isDown(A)],
  ['synchronizes', losesLink],
])('while the former master %s, connections wait, and the diagnosis names the fix', (_, observation) => {
  const { end } = runHistory([...handedOver, [500, observation]]);
  expect(dialTarget(end, 500)).toBeUndefined();
  expect(diagnose('mymaster', end).message).toMatch(
    /handed over to 10\.0\.0\.2:6379 .*REPLICAOF.*SENTINEL REMOVE.*SENTINEL MONITOR/,
  );
});
