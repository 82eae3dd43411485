import { createResolver } from '@switchmaster/core';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { isFullRun, runsAllOutages } from '@switchmaster/test-support/test-level';
import { startCluster, Writer } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createGlideClient } from '../src/index.ts';
import './quiet.ts';

const failovers = runsAllOutages ? 30 : 1;

test.runIf(isFullRun)(
  `${failovers} planned failovers lose and fail nothing with 500 commands in flight`,
  async () => {
    await using cluster = await startCluster({ replicas: 1 });
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    // GLIDE's default timeout of 250 ms is too short for a busy machine.
    const client = createGlideClient(resolver, { requestTimeout: 10_000 });
    let count = 0;
    const failOver = async (): Promise<void> => {
      const writer = new Writer({
        set: (key, value) => client.set(key, value),
        ...{ perSecond: 1_000_000, maxPending: 500, prefix: `${count++}:` },
      });
      const old = await cluster.settled();
      writer.start();
      await writer.more(1000);
      await cluster.failover();
      const master = await cluster.masterAfter(old);
      await writer.more(1000);
      await writer.stop();
      const stats = await writer.check(async (keys) => (await master.command('MGET', ...keys)) as string[]);
      const { lost, failed, hung, errors, acked, longestGapMs } = stats;
      if (process.env['SWITCHMASTER_FIGURES'])
        process.stdout.write(`${JSON.stringify({ acked, lost, failed, longestGapMs })}\n`);
      expectLossless({ lost, failed, hung, errors });
      await master.command('FLUSHALL');
    };
    for (let i = 0; i < failovers; i++) await retryIfRejected(failOver);
    expect(await client.ping()).toBe('PONG');
    client.close();
  },
  runsAllOutages ? 600_000 : 60_000,
);
