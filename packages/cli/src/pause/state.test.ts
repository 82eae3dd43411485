import { describe, expect, it } from 'vitest';
import {
  aNode,
  aSentinel,
  config,
  healthySnapshot,
  masterRow,
  nodes,
  row,
  sentinels,
  settings,
} from '../../test/healthy-snapshot.ts';
import type { Snapshot } from '../doctor/snapshot.ts';
import { pauseOf, planPause } from './state.ts';

const changesTo = (snapshot: Partial<Snapshot>, minutes: number): number[] => {
  const plan = planPause(healthySnapshot(snapshot), minutes);
  return plan.kind === 'go' ? plan.changes.map(({ to }) => to) : [];
};

describe('a pause', () => {
  it('is set at every sentinel, each with what it had', () => {
    const one = { 2: { master: masterRow({ 'down-after-milliseconds': 900 }) } };
    expect(changesTo(sentinels(one), 30)).toEqual([1_800_500, 1_800_090, 1_800_500]);
  });

  it('gets another length, and is another one even if that is the same', () => {
    const paused = settings({ 'down-after-milliseconds': 1_800_500 });
    expect(changesTo(paused, 45)).toEqual(Array(3).fill(2_700_500));
    expect(changesTo(paused, 30)).toEqual(Array(3).fill(1_860_500));
  });

  it('is known by the settings', () => {
    const one = { 2: { master: masterRow({ 'down-after-milliseconds': 1_800_500 }) } };
    expect(pauseOf(healthySnapshot(sentinels(one)))).toEqual({
      lengthMs: 1_800_000,
      changes: [{ at: aSentinel(2).address, from: 1_800_500, to: 5000 }],
    });
    expect(pauseOf(healthySnapshot())).toBeUndefined();
  });

  it('warns of a master that would come back empty', () => {
    const forgetful = nodes({ '10.0.0.1': { config: config({ appendonly: 'no', save: '' }) } });
    expect(JSON.stringify(planPause(healthySnapshot(forgetful), 30))).toContain('comes back empty');
    expect(planPause(healthySnapshot(), 30)).toMatchObject({ warning: undefined });
  });

  const gone = { failure: { reason: 'unreachable', message: '' }, masterAddress: undefined } as const;
  const old = row({ master0: 'name=old,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3' });
  it.each<[string, Partial<Snapshot>, string]>([
    ['a failover', settings({ flags: 'master,failover_in_progress' }), 'is failing over'],
    ['a switchover that was killed', settings({ 'down-after-milliseconds': 20_001 }), 'switchmaster repair'],
    ['a value that it could not keep', settings({ 'down-after-milliseconds': 1234 }), 'a multiple of 10'],
    ['sentinels that could go on without the others', sentinels({ 2: gone, 3: gone }), 'cannot be told'],
    ['another name of the same master', sentinels({ 1: { info: old } }), "under the name 'old'"],
  ])('is refused because of %s', (_, change, reason) => {
    expect(JSON.stringify(planPause(healthySnapshot(change), 30))).toContain(reason);
  });

  it('leaves out one sentinel that is gone', () => {
    expect(changesTo({ ...sentinels({ 3: gone }), nodes: [aNode('10.0.0.1')] }, 30)).toHaveLength(2);
  });
});
