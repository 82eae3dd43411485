import { describe, expect, it } from 'vitest';
import {
  aNode,
  aSentinel,
  config,
  healthySnapshot,
  infoRow,
  masterRow,
  nodes,
  replicaRow,
  row,
  sentinels,
  settings,
} from '../../../test/healthy-snapshot.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';
import { planFailover, planPause, remainingFailoverBlockers } from './plan.ts';
import { pauseOf } from './state.ts';

const changesTo = (snapshot: Partial<Snapshot>, minutes: number): number[] => {
  const plan = planPause(healthySnapshot(snapshot), minutes);
  return plan.kind === 'go' ? plan.changes.map(({ to }) => to) : [];
};
const down = { failure: { reason: 'unreachable', message: '' }, masterAddress: undefined } as const;

describe('a pause', () => {
  it("encodes each sentinel's own value", () => {
    const one = { 2: { master: masterRow({ 'down-after-milliseconds': 900 }) } };
    expect(changesTo(sentinels(one), 30)).toEqual([1_800_500, 1_800_090, 1_800_500]);
  });

  it('changes the value when it is renewed, even with the same length', () => {
    const paused = settings({ 'down-after-milliseconds': 1_800_500 });
    expect(changesTo(paused, 45)).toEqual(Array(3).fill(2_700_500));
    expect(changesTo(paused, 30)).toEqual(Array(3).fill(1_860_500));
  });

  it.each([
    ['the value of a pause', { 'down-after-milliseconds': 1_800_500 }, 1_800_000],
    ['a killed resume', { 'down-after-milliseconds': 9000, 'parallel-syncs': 1_000_500_001 }, 9000],
  ])('is recognized by %s', (_, fields, lengthMs) => {
    expect(pauseOf(healthySnapshot(sentinels({ 2: { master: masterRow(fields) } })))).toEqual({
      lengthMs,
      changes: [{ at: aSentinel(2).address, from: fields['down-after-milliseconds'], to: 5000 }],
    });
  });

  it.each([
    {},
    { 'parallel-syncs': 1_000_000_000 },
    { 'parallel-syncs': 2_147_483_647 },
    { 'down-after-milliseconds': 20_001, 'parallel-syncs': 1_000_500_001 },
  ])('is not read into %j', (fields) => {
    expect(pauseOf(healthySnapshot(settings(fields)))).toBeUndefined();
  });

  const old = { info: infoRow({ redis_version: '6.2.14' }) };
  it.each<[string, Partial<Snapshot>, readonly string[]]>([
    [
      'a master that would restart empty',
      nodes({ '10.0.0.1': { config: config({ appendonly: 'no', save: '' }) } }),
      ['comes back empty'],
    ],
    ['master-reboot-down-after-period, which it cannot read', {}, ['master-reboot-down-after-period']],
    ['nothing if the sentinels predate that setting', sentinels({ 1: old, 2: old, 3: old }), []],
  ])('warns of %s', (_, change, expected) => {
    const warnings = expected.map((text) => expect.stringContaining(text) as string);
    expect(planPause(healthySnapshot(change), 30)).toMatchObject({ warnings });
  });

  const otherName = row({ master0: 'name=old,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3' });
  it.each<[string, Partial<Snapshot>, string]>([
    ['a failover', settings({ flags: 'master,failover_in_progress' }), 'is running a failover'],
    ['a killed switchover', settings({ 'down-after-milliseconds': 20_001 }), 'switchmaster repair'],
    ['a value that it cannot encode', settings({ 'down-after-milliseconds': 1234 }), 'a multiple of 10'],
    ['a quorum of unreachable sentinels', sentinels({ 2: down, 3: down }), 'cannot reach'],
    ['a second name of the master', sentinels({ 1: { info: otherName } }), "under the name 'old'"],
  ])('is refused because of %s', (_, change, reason) => {
    expect(JSON.stringify(planPause(healthySnapshot(change), 30))).toContain(reason);
  });

  it('is rolled back on failure, except to the temporary value of a killed resume', () => {
    const killed = {
      master: masterRow({ 'down-after-milliseconds': 9000, 'parallel-syncs': 1_000_500_001 }),
    };
    expect(planPause(healthySnapshot(sentinels({ 1: killed, 2: killed })), 30)).toMatchObject({
      rollback: [{ at: aSentinel(3).address, from: 1_800_500, to: 5000 }],
    });
  });

  it('skips a single unreachable sentinel', () => {
    expect(changesTo({ ...sentinels({ 3: down }), nodes: [aNode('10.0.0.1')] }, 30)).toHaveLength(2);
  });
});

it.each<[string, Partial<Snapshot>, number]>([
  ['complete when all sentinels are reachable', {}, 0],
  ['sufficient when one of three is unreachable', sentinels({ 3: down }), 0],
  ['unfinished when two of three are unreachable', sentinels({ 2: down, 3: down }), 1],
  [
    'unfinished when the quorum needs the unreachable sentinel',
    sentinels({ 1: { master: masterRow({ quorum: 3 }) }, 3: down }),
    1,
  ],
  [
    'unfinished when a switchover may restore the pause',
    sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 20_001 }) } }),
    1,
  ],
])('a resume is %s', (_, change, gaps) => {
  expect(remainingFailoverBlockers(healthySnapshot(change))).toHaveLength(gaps);
});

describe('after a pause with down-after-milliseconds 5000', () => {
  const cutOff = (ms: number, more = {}) => ({ 'master-link-down-time': ms, ...more });
  it.each([
    ['a recent crash needs no change', 3000, cutOff(3000), cutOff(3000), '10.0.0.2', undefined],
    ['an old crash needs a raised value', 600_000, cutOff(600_000), cutOff(600_000), '10.0.0.2', 65_000],
    [
      'replicas last polled before the crash count as cut off',
      60_000,
      cutOff(0),
      cutOff(0),
      '10.0.0.2',
      11_000,
    ],
    [
      'a replica that was cut off long before the crash stays excluded',
      600_000,
      cutOff(900_000, { 'slave-priority': 1 }),
      cutOff(600_000),
      '10.0.0.3',
      65_000,
    ],
    [
      'there may be no eligible replica',
      600_000,
      cutOff(600_000, { 'slave-priority': 0 }),
      cutOff(600_000, { flags: 'slave,disconnected' }),
      undefined,
      undefined,
    ],
  ])('%s', (_, lostMs, first, second, host, raisedMs) => {
    const master = masterRow({ 'down-after-milliseconds': 1_800_500, 'last-ok-ping-reply': lostMs });
    const replicas = [replicaRow('10.0.0.2', first), replicaRow('10.0.0.3', second)];
    expect(planFailover([{ master, replicas }])).toEqual({ replica: host && { host, port: 6379 }, raisedMs });
  });
});
