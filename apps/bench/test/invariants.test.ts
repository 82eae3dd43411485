import type { LostRun, WriterStats } from '@switchmaster/testing';
import { describe, expect, test } from 'vitest';
import { faults, type LossRisk } from '../src/chaos/faults.ts';
import type { Plan } from '../src/chaos/plan.ts';
import { isResetAfterSelection, type EpisodeRecord, violations } from '../src/chaos/invariants.ts';

const promotedMs = 3000;

describe('an episode has no violation', () => {
  test.each<[title: string, record: EpisodeRecord]>([
    ['nothing was lost', episode({ risks: ['planned'] })],
    ['a crash lost the most recent writes', episode({ runs: [run(1990, 2010, 3005)] })],
    ['no write followed the lost ones', episode({ runs: [run(1990, 2010, undefined)] })],
    [
      'replication stalled during a planned failover',
      episode({ risks: ['planned'], runs: [run(2950, 2990, 3100)], maxStallMs: 80 }),
    ],
  ])('when %s', (_, record) => {
    expect(violations(record)).toEqual([]);
  });
});

describe('an episode has a violation', () => {
  test.each<[title: string, record: EpisodeRecord, expected: RegExp]>([
    [
      'a planned failover lost a write',
      episode({ risks: ['planned'], runs: [run(2950, 2990, 3100)] }),
      /5 acknowledged writes lost without a crash/,
    ],
    ['a write got no reply', episode({ hung: 2 }), /2 writes never got a reply/],
    [
      'writes from before the fault are gone',
      episode({ runs: [run(10, 2010, 3005)] }),
      /lost outside a master change/,
    ],
    [
      'the lost writes end before the master change',
      episode({ runs: [run(1990, 2010, 2020)] }),
      /lost outside a master change/,
    ],
    [
      'the new master lost a write',
      episode({ runs: [run(3500, 3600, 3610)] }),
      /lost outside a master change/,
    ],
    [
      'the process stalled, but there was no failover',
      episode({ risks: ['none'], runs: [run(2950, 2990, 3100)], maxStallMs: 80 }),
      /lost without a crash/,
    ],
  ])('when %s', (_, record, expected) => {
    expect(violations(record)).toEqual([expect.stringMatching(expected)]);
  });
});

interface Case {
  readonly risks?: readonly LossRisk[];
  readonly runs?: readonly LostRun[];
  readonly hung?: number;
  readonly maxStallMs?: number;
}

function episode({ risks = ['master'], runs = [], hung = 0, maxStallMs = 0 }: Case): EpisodeRecord {
  const lost = runs.reduce((sum, { count }) => sum + count, 0);
  const stats: Omit<WriterStats, 'acks'> = {
    acked: 1000,
    lost,
    failed: 0,
    hung,
    longestGapMs: 0,
    lostForMs: 0,
    lostRuns: runs,
    errors: [],
  };
  return {
    plan: planOf(risks),
    beganMs: 2000,
    masterChangesMs: [promotedMs],
    clientStats: [{ client: 'one', stats }],
    maxStallMs,
  };
}

function planOf(risks: readonly LossRisk[]): Plan {
  const steps = risks.flatMap((cost) => {
    const fault = faults.find((candidate) => candidate.risk === cost);
    return fault ? [{ fault, afterMs: 0, random: 0 }] : [];
  });
  return { steps, mayLose: risks.includes('master') };
}

function run(fromMs: number, toMs: number, untilMs: number | undefined): LostRun {
  return { count: 5, fromMs, toMs, untilMs };
}

test.each([
  [['+selected-slave', '+reset-master'], true],
  [['+reset-master', '+selected-slave'], false],
  [['+try-failover', '+reset-master'], false],
  [['+selected-slave', '+switch-master'], false],
])('after the events %j, a reset can explain sentinels that do not agree: %s', (channels, expected) => {
  expect(isResetAfterSelection(channels.map((channel) => ({ channel })))).toBe(expected);
});
