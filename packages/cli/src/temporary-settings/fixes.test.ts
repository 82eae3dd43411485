import { describe, expect, it } from 'vitest';
import {
  aSentinel,
  config,
  healthySnapshot,
  masterRow,
  nodes,
  sentinels,
} from '../../test/healthy-snapshot.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { repairBlocker, type Fix, planFixes } from './fixes.ts';

const master = { host: '10.0.0.1', port: 6379 };
const replica = { host: '10.0.0.2', port: 6379 };
const temporary = masterRow({ 'down-after-milliseconds': 20_001 });

describe('repair', () => {
  it.each<[string, Partial<Snapshot>, readonly Fix[]]>([
    ['has nothing to do', {}, []],
    [
      'demotes a second master',
      nodes({ '10.0.0.2': { role: 'master', replicates: undefined } }),
      [{ kind: 'demote', at: replica, master }],
    ],
    [
      'restores priorities',
      nodes({ '10.0.0.2': { config: config({ 'replica-priority': 1_000_007 }) } }),
      [{ kind: 'priority', at: replica, current: 1_000_007, original: 7 }],
    ],
    [
      'restores the ping period',
      nodes({ '10.0.0.1': { config: config({ 'repl-ping-replica-period': 1_000_010 }) } }),
      [{ kind: 'ping-period', at: master, current: 1_000_010, original: 10 }],
    ],
    [
      'keeps a priority that the user set',
      nodes({ '10.0.0.2': { config: config({ 'replica-priority': 1 }) } }),
      [],
    ],
    [
      'copies down-after-milliseconds from another sentinel',
      sentinels({ 2: { master: temporary } }),
      [{ kind: 'down-after', at: aSentinel(2).address, current: 20_001, original: 5000 }],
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
      [{ kind: 'down-after', at: aSentinel(1).address, current: 20_001, original: 8000 }],
    ],
    [
      'ends a pause of the sentinels',
      sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 1_800_500 }) } }),
      [{ kind: 'down-after', at: aSentinel(2).address, current: 1_800_500, original: 5000 }],
    ],
    [
      'restores a value that a guard raised',
      sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 2601 }) } }),
      [{ kind: 'down-after', at: aSentinel(2).address, current: 2601, original: 600 }],
    ],
    [
      'cannot restore the value of a single sentinel if it was not saved',
      { sentinels: [aSentinel(1, { master: temporary })] },
      [{ kind: 'down-after', at: aSentinel(1).address, current: 20_001, original: undefined }],
    ],
  ])('%s', (_, change, expected) => {
    expect(planFixes(healthySnapshot(change))).toEqual(expected);
  });

  it.each<[string, Partial<Snapshot>, string | undefined]>([
    ['nothing', {}, undefined],
    [
      'a failover',
      sentinels({ 1: { master: masterRow({ flags: 'master,failover_in_progress' }) } }),
      'sentinel 10.0.1.1:26379 is running a failover',
    ],
    [
      'sentinels that disagree',
      sentinels({ 3: { masterAddress: replica } }),
      'the sentinels report 10.0.0.1:6379 and 10.0.0.2:6379 as the master',
    ],
    [
      'a master that is a replica',
      nodes({ '10.0.0.1': { role: 'replica' } }),
      'the reported master 10.0.0.1:6379 is a replica',
    ],
    [
      'a master that is down',
      nodes({ '10.0.0.1': { role: undefined, failure: { reason: 'unreachable', message: '' } } }),
      'the reported master 10.0.0.1:6379 does not respond',
    ],
  ])('waits for %s', (_, change, expected) => {
    expect(repairBlocker(healthySnapshot(change))).toBe(expected);
  });
});
