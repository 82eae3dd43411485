import { expect, test } from 'vitest';
import type { EpisodeResult } from './episode.ts';
import { summarize } from './summary.ts';

function episode(maxStallMs: number, lost: number): EpisodeResult {
  return {
    plan: { steps: [{ fault: { name: 'failover', risk: 'planned' } }], mayLose: false },
    clientStats: [{ client: 'ioredis', stats: { acked: 100, lost, failed: 0, hung: 0, longestGapMs: 0 } }],
    maxStallMs,
    refused: [],
    violations: [],
  } as unknown as EpisodeResult;
}

test('writes that are lost during a stall are counted separately, also under the deprecated key', () => {
  const { clients } = summarize(1, [episode(1000, 2), episode(0, 1), episode(1000, 3)]);
  expect(clients['ioredis']).toMatchObject({ lostWithoutCrash: 1, lostDuringStall: 5 });
});
