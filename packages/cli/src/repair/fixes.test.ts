import { describe, expect, it } from 'vitest';
import {
  aSentinel,
  config,
  healthySnapshot,
  masterRow,
  nodes,
  sentinels,
} from '../../test/healthy-snapshot.ts';
import type { Snapshot } from '../doctor/snapshot.ts';
import { repairBlocker, type Fix, planFixes } from './fixes.ts';

const master = { host: '10.0.0.1', port: 6379 };
const replica = { host: '10.0.0.2', port: 6379 };
const patient = masterRow({ 'down-after-milliseconds': 20_001 });

describe('a repair', () => {
  it.each<[string, Partial<Snapshot>, readonly Fix[]]>([
    ['has nothing to do', {}, []],
    [
      'makes a second master follow',
      nodes({ '10.0.0.2': { role: 'master', replicates: undefined } }),
      [{ kind: 'demote', at: replica, master }],
    ],
    [
      'sets priorities back',
      nodes({ '10.0.0.2': { config: config({ 'replica-priority': 1_000_007 }) } }),
      [{ kind: 'priority', at: replica, now: 1_000_007, right: 7 }],
    ],
    [
      'leaves a preference that somebody chose',
      nodes({ '10.0.0.2': { config: config({ 'replica-priority': 1 }) } }),
      [],
    ],
    [
      'gives a patient sentinel what the others have',
      sentinels({ 2: { master: patient } }),
      [{ kind: 'down-after', at: aSentinel(2).address, now: 20_001, right: 5000 }],
    ],
    [
      'restores the value that a switchover saved on the only sentinel',
      {
        sentinels: [
          aSentinel(1, {
            master: masterRow({ 'down-after-milliseconds': 20_001, 'parallel-syncs': 1_000_800_001 }),
          }),
        ],
      },
      [{ kind: 'down-after', at: aSentinel(1).address, now: 20_001, right: 8000 }],
    ],
    [
      'ends a pause of the sentinels',
      sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 1_800_500 }) } }),
      [{ kind: 'down-after', at: aSentinel(2).address, now: 1_800_500, right: 5000 }],
    ],
    [
      'sets back what a guard has raised',
      sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 2601 }) } }),
      [{ kind: 'down-after', at: aSentinel(2).address, now: 2601, right: 600 }],
    ],
    [
      'does not know what an only sentinel had',
      { sentinels: [aSentinel(1, { master: patient })] },
      [{ kind: 'down-after', at: aSentinel(1).address, now: 20_001, right: undefined }],
    ],
  ])('%s', (_, change, expected) => {
    expect(planFixes(healthySnapshot(change))).toEqual(expected);
  });

  it.each<[string, Partial<Snapshot>, string | undefined]>([
    ['nothing', {}, undefined],
    [
      'a failover',
      sentinels({ 1: { master: masterRow({ flags: 'master,failover_in_progress' }) } }),
      'sentinel 10.0.1.1:26379 is failing over',
    ],
    [
      'sentinels that disagree',
      sentinels({ 3: { masterAddress: replica } }),
      'the sentinels name 10.0.0.1:6379 and 10.0.0.2:6379 as the master',
    ],
    [
      'a master that is none',
      nodes({ '10.0.0.1': { role: 'replica' } }),
      '10.0.0.1:6379, which the sentinels name as the master, says that it is none',
    ],
    [
      'a master that is down',
      nodes({ '10.0.0.1': { role: undefined, failure: { reason: 'unreachable', message: '' } } }),
      '10.0.0.1:6379, which the sentinels name as the master, does not answer',
    ],
  ])('waits for %s', (_, change, expected) => {
    expect(repairBlocker(healthySnapshot(change))).toBe(expected);
  });
});
