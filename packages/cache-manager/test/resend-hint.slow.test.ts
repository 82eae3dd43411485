import { inspect } from 'node:util';
import { createResolver } from '@switchmaster/core';
import { onRejection } from '@switchmaster/core/internal';
import { createRedis } from '@switchmaster/ioredis';
import { allowWarning, waitingWarning } from '@switchmaster/test-support/warnings';
import { startCluster } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { clientKinds, longTimeouts } from './clients.ts';
import { withoutNodeRedis } from './without-node-redis.ts';

const hint = /autoResendUnfulfilledCommands|`repeat/;

it.each(['freeze', 'freeze and kill'])(
  'only a client without a store is advised to resend: %s',
  async (fault) => {
    allowWarning(/^The cache is unavailable/, waitingWarning);
    await using cluster = await startCluster();
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const stores: SwitchmasterStore[] = [];
    const open = async (options?: StoreOptions): Promise<void> => {
      const store = new SwitchmasterStore({ resolver, ...longTimeouts, ...options });
      stores.push(store);
      await store.ready();
    };
    await open();
    await withoutNodeRedis(open);
    for (const kind of clientKinds) {
      const { client, end } = await kind.connect(resolver);
      onTestFinished(end);
      await open({ client });
    }
    const shared = createRedis(resolver).on('error', () => {});
    await open({ client: shared });
    const other = shared.duplicate().on('error', () => {});
    onTestFinished(() => [shared, other].forEach((client) => client.disconnect()));
    await other.ping();
    // The NestJS module logs these errors, even if the store then resends the command.
    const logged: string[] = [];
    onTestFinished(onRejection(resolver, (_, error) => logged.push(inspect(error))));

    const master = await cluster.master();
    await cluster.freeze(master);
    const calls = stores.flatMap((store) => [store.get('a'), store.set('a', '1'), store.delete('a')]);
    const increment = other.incr('n').catch(() => {});
    if (fault !== 'freeze') await cluster.kill(master);
    await Promise.all([...calls, increment]);
    await Promise.all(stores.map((store) => store.disconnect()));
    expect(logged.filter((text) => !text.includes('INCR'))).not.toEqual([]);
    expect(logged.filter((text) => hint.test(text))).toEqual([expect.stringContaining('INCR')]);
  },
);
