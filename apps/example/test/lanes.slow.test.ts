import { createResolver } from '@switchmaster/core';
import { allowWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { openCustomClient } from '../src/lanes/custom-client.ts';
import { openIoredis } from '../src/lanes/ioredis.ts';
import { openNodeRedis } from '../src/lanes/node-redis.ts';
import { openGlide } from '../src/lanes/valkey-glide.ts';

test("each lane's write outlasts the default timeouts of node-redis (5 s) and GLIDE (10 s)", async () => {
  allowWarning(/is still waiting for/);
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 11_500 });
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const lanes = await Promise.all(
    [openIoredis, openNodeRedis, openGlide, openCustomClient].map((open) => open(resolver)),
  );
  const write = (): Promise<unknown[]> =>
    Promise.all(lanes.map((lane) => lane.set('key', 'value').catch(String)));
  try {
    expect(await write()).toEqual(['OK', 'OK', 'OK', 'OK']);
    const master = await cluster.master();
    await cluster.kill(master);
    // A write that is sent before the client sees the closed connection is in flight, and may fail.
    await eventually(() => expect(master.command('PING')).rejects.toThrow(/ECONNREFUSED/));
    expect(await write()).toEqual(['OK', 'OK', 'OK', 'OK']);
  } finally {
    for (const lane of lanes) lane.close();
  }
});
