import { isFullRun } from '@switchmaster/test-support/test-level';
import { retryOnStall } from '@switchmaster/testing';
import { expect, test, vi } from 'vitest';
import { contestant } from '../src/contestants/index.ts';
import { play } from '../src/trial/play.ts';
import { scenarioNamed } from '../src/trial/scenarios.ts';

vi.setConfig({ testTimeout: 300_000 });

const names = ['switchmaster-ioredis6', 'switchmaster-ioredis6-minority', 'switchmaster-ioredis6-durable'];

// Core's tests have the partition, and `durable.test.ts` the replica.
test.runIf(isFullRun)(
  'a client that is cut off with the old master loses what it writes there, unless it is held or waits for a replica',
  () =>
    retryOnStall(async () => {
      const contestants = names.map(contestant);
      const { accounts, writers } = await play({
        scenario: scenarioNamed('S7b'),
        contestants,
        mode: 'brisk',
      });
      const [trusting, held, durable] = [...(accounts?.values() ?? [])];
      expect(trusting).toMatchObject({ failed: 0, hung: 0 });
      expect(trusting?.lost).toBeGreaterThan(held?.lost ?? Infinity);
      expect(held).toMatchObject({ failed: 0, hung: 0 });
      const hold = writers[1]?.moves.find((move) => move.kind === 'held' && move.reason === 'minority');
      // What was under way when traffic was held is answered a round trip later.
      expect(held?.acks.findLast(({ lost }) => lost)?.at).toBeLessThan((hold?.at ?? 0) + 250);
      expect(durable).toMatchObject({ lost: 0, hung: 0 });
      expect(durable?.failed).toBeGreaterThan(0);
    }),
);
