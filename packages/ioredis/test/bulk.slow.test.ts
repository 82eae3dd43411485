import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { startTestCluster, resolverOf, track } from './support.ts';

/** With this many commands per client, one event-loop iteration takes longer than Sentinel needs for a promotion. */
const inFlight = 5000;

test('a planned failover loses and fails nothing with thousands of commands in flight', async () => {
  const cluster = await startTestCluster();
  await cluster.settled();
  const resolver = resolverOf(cluster);
  const moved = new AbortController();
  const loads = [true, false].map((autoResendUnfulfilledCommands) => {
    const redis = track(createRedis(resolver, { autoResendUnfulfilledCommands }));
    const key = `resends:${autoResendUnfulfilledCommands}`;
    const sendBatch = (): Promise<unknown> =>
      Promise.all(Array.from({ length: inFlight }, () => redis.incr(key)));
    const first = sendBatch();
    const all = async (): Promise<readonly [key: string, sent: number]> => {
      await first;
      let sent = inFlight;
      for (; !moved.signal.aborted; sent += inFlight) await sendBatch();
      return [key, sent];
    };
    return { first, all: all() };
  });
  await Promise.all(loads.map(({ first }) => first));
  const old = await cluster.master();
  await cluster.failover();
  const master = await cluster.masterAfter(old);
  moved.abort();
  for (const { all } of loads) {
    const [key, sent] = await all;
    // A command that was in flight during the move may have run twice.
    expect(Number(await master.command('GET', key))).toBeGreaterThanOrEqual(sent);
  }
});
