import { createServers } from '@switchmaster/core/internal/cli';
import { startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { catchUp } from '../src/commands/switchover/pause.ts';

test.each([
  ['its address', undefined],
  ['another name', { host: 'redis-1', port: 6379 }],
])(
  'a candidate that knows the master by %s must also have the writes that an expired lease let through',
  async (_, masterAlias) => {
    await using master = await startFakeNode();
    await using candidate = await startFakeNode({ role: 'replica', master: masterAlias ?? master });
    await using sentinel = await startFakeSentinel({ master, replicas: [candidate] });
    const deployment = { name: 'mymaster', sentinels: [sentinel] };
    const plan = {
      ...{ ...deployment, master, masterAlias, candidate, preferences: [], withoutConfigFile: [] },
      ...{ downAfterOverride: undefined, downAfterMs: 30_000 },
    };
    const limits = { ...defaultLimits, maxPauseMs: 30_000 };
    using context = new SwitchoverContext(createServers(deployment), plan, limits);
    context.progress.renewedAt = performance.now() - 5000;
    master.offset = 100;
    candidate.offset = 100;
    // The master accepts writes until the lease is renewed.
    master.reply('client pause', () => {
      master.offset = 150;
      return '+OK\r\n';
    });
    // The candidate receives a part of them before each poll.
    candidate.reply('info server', () => {
      candidate.offset += 10;
      return '$0\r\n\r\n';
    });

    await catchUp(context, new AbortController().signal);
    expect(candidate.offset).toBe(150);
    expect(context.progress.offset).toBe(150n);
  },
);
