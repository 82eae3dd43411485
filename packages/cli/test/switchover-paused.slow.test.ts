import { mkdirSync, rmSync } from 'node:fs';
import { startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { cli, flagsOf, pollOften, sentinelField, switchover } from './switchover-support.ts';

test('a switchover during a pause finishes although a replica is down, and keeps the pause', async () => {
  await using cluster = await startCluster({ downAfterMs: 3000, failoverTimeoutMs: 180_000 });
  await pollOften(cluster);
  const [, candidate, stopped] = cluster.nodes;
  expect(await cli(['pause', ...flagsOf(cluster)])).toMatchObject({ exitCode: 0 });
  const paused = await sentinelField(cluster, 'down-after-milliseconds');
  const parallelSyncs = await sentinelField(cluster, 'parallel-syncs');
  if (stopped) await cluster.kill(stopped);

  expect(await switchover(cluster, '--force')).toMatchObject({ exitCode: 0 });
  expect(await candidate?.role()).toBe('master');
  expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual(paused);
  expect(await sentinelField(cluster, 'parallel-syncs')).toEqual(parallelSyncs);
});

test('pause, switchover and resume work if the sentinels cannot save sentinel.conf', async () => {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
  await pollOften(cluster);
  for (const sentinel of cluster.sentinelHandles) {
    const info = (await sentinel.command('INFO', 'server')) as string;
    const [, file = ''] = /^config_file:(.+)\r$/m.exec(info) ?? [];
    // Unlike file permissions, a folder in the file's place also stops root.
    rmSync(file);
    mkdirSync(file);
  }
  expect(await cli(['pause', ...flagsOf(cluster)])).toMatchObject({ exitCode: 0 });
  expect(await switchover(cluster)).toMatchObject({ exitCode: 0 });
  expect(await cli(['resume', ...flagsOf(cluster)])).toMatchObject({ exitCode: 0 });
  expect(await sentinelField(cluster, 'down-after-milliseconds')).toEqual([5000, 5000, 5000]);
});
