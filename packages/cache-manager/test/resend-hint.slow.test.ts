import { createResolver } from '@switchmaster/core';
import { onRejection } from '@switchmaster/core/internal';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { startCluster } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { SwitchmasterStore } from '../src/index.ts';
import { longTimeouts } from './clients.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

it.each(['freeze', 'freeze and kill'])("ioredis' advice to resend excludes the store: %s", async (fault) => {
  allowWarning(/^The cache is unavailable/, waitingWarning);
  await using cluster = await startCluster();
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const store = await withoutNodeRedis(async () => {
    const opened = new SwitchmasterStore({ resolver, ...longTimeouts });
    await opened.ready();
    return opened;
  });
  // The NestJS module logs these errors, even if the store then resends the command.
  const logged: string[] = [];
  onTestFinished(onRejection(resolver, (_, error) => logged.push(String(error))));

  const master = await cluster.master();
  await cluster.freeze(master);
  const calls = [store.set('a', '1'), store.delete('a')];
  if (fault !== 'freeze') await cluster.kill(master);
  await Promise.all(calls);
  await store.disconnect();
  const hints = logged.flatMap((text) => /If .*autoResendUnfulfilledCommands.*/.exec(text) ?? []);
  expect([...new Set(hints)]).toEqual([expect.stringContaining("other than switchmaster's cache store")]);
});
