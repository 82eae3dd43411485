import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { eventually, startCluster } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import * as redis from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import { patchClass } from '../../ioredis/src/register/patch-class.ts';
import { creators } from './sentinels.ts';

function ignore(): void {}

function recordSwitchReasons(): string[] {
  const reasons: string[] = [];
  const record = (event: unknown): void => void reasons.push((event as { reason: string }).reason);
  subscribe('switchmaster:switch', record);
  onTestFinished(() => void unsubscribe('switchmaster:switch', record));
  return reasons;
}

test.each([
  ['announcement', {}],
  ['promotion', { switchOn: 'promotion' }],
])('both hooks, createSentinel() and their duplicates move at the %s with %j', async (reason, own) => {
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  onTestFinished(() => cluster.stop());
  await cluster.settled();
  const options = { name: cluster.name, ...own };

  class HookedRedis extends Redis {}
  patchClass(HookedRedis as never, 'ioredis', ignore);
  const original = new HookedRedis({ ...options, sentinels: [...cluster.sentinels] });
  for (const client of [original, original.duplicate()]) {
    onTestFinished(() => client.disconnect());
    await client.on('error', ignore).ping();
  }
  for (const mode of ['import', 'preload hook'] as const) {
    const sentinel = creators(redis)[mode]({ ...options, sentinelRootNodes: cluster.sentinels });
    for (const client of [sentinel, sentinel.duplicate()]) {
      onTestFinished(() => client.destroy());
      await client.on('error', ignore).connect();
    }
  }

  const reasons = recordSwitchReasons();
  await cluster.failover();
  await eventually(() => expect(reasons).toContain(reason), { timeoutMs: 20_000 });
  expect(new Set(reasons)).toEqual(new Set([reason]));
});
