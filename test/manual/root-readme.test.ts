import { readFile } from 'node:fs/promises';
import { type Example, parseExamples, runExample } from '@switchmaster/test-support/readme';
import { retryOnStall, startCluster, until } from '@switchmaster/testing';
import { expect, test } from 'vitest';

const examples = parseExamples(await readFile(new URL('../../README.md', import.meta.url), 'utf8'));

test('the program of the root README counts every write through a planned failover', async () => {
  expect(examples).toHaveLength(1);
  await retryOnStall(
    async () => {
      await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 5000 });
      const [example] = examples as [Example];
      const old = await cluster.master();
      const failOver = async (): Promise<void> => {
        await until(() => old.command('GET', 'counter'));
        await cluster.failover();
      };
      const code = example.code.replace('setTimeout(100)', 'setTimeout(10)');
      const [{ output }] = await Promise.all([
        runExample({ ...example, code }, { from: import.meta.url, sentinels: cluster.sentinels }),
        failOver(),
      ]);
      const lines = Array.from({ length: 300 }, (_, i) => `write ${i + 1}, counter ${i + 1}`);
      expect(output).toEqual([...lines, ...example.expectedOutput]);
      expect(await (await cluster.masterAfter(old)).command('GET', 'counter')).toBe('300');
    },
    // A stall at the promotion leaves a write in doubt.
    { stallMs: 8, during: 'failover', shouldRetry: (error) => /is unknown|may be lost/.test(String(error)) },
  );
});
