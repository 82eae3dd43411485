import { monitorEventLoopDelay } from 'node:perf_hooks';
import { retryOnStall } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { cluster, resolverOf, tend } from './support.ts';

/** Turns of the event loop in which two clients give so many last longer than a sentinel takes from its choice to the promotion. */
const inFlight = 5000;

/** Nothing is promised to a process whose turns last longer than this during a failover. */
const longestTurnMs = 100;

test('a planned failover loses and fails nothing with thousands of commands in flight', async () => {
  const turns = monitorEventLoopDelay({ resolution: 5 });
  const play = async (): Promise<void> => {
    const nodes = await cluster();
    const resolver = resolverOf(nodes);
    const moved = new AbortController();
    const loads = [true, false].map((autoResendUnfulfilledCommands) => {
      const redis = tend(createRedis(resolver, { autoResendUnfulfilledCommands }));
      const key = `resends:${autoResendUnfulfilledCommands}`;
      const give = (): Promise<unknown> =>
        Promise.all(Array.from({ length: inFlight }, () => redis.incr(key)));
      const first = give();
      const all = async (): Promise<readonly [key: string, given: number]> => {
        await first;
        let given = inFlight;
        for (; !moved.signal.aborted; given += inFlight) await give();
        return [key, given];
      };
      return { first, all: all() };
    });
    await Promise.all(loads.map(({ first }) => first));
    turns.reset();
    turns.enable();
    const old = await nodes.master();
    await nodes.failover();
    const master = await nodes.masterAfter(old);
    turns.disable();
    moved.abort();
    for (const { all } of loads) {
      const [key, given] = await all;
      // What a master has not answered when it is left is run again, unless the client forbids it.
      expect(Number(await master.command('GET', key))).toBeGreaterThanOrEqual(given);
    }
  };
  await retryOnStall(play, { shouldRetry: () => turns.max / 1e6 > longestTurnMs });
});
