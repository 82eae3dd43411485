import { createResolver } from '@switchmaster/core';
import { startCluster, until } from '@switchmaster/testing';
import type { Keyv } from 'keyv';
import { expect, it, onTestFinished } from 'vitest';
import { createStore, type SwitchmasterStore } from '../src/index.ts';
import { clientKinds } from './clients.ts';
import { sessionOptions, Visitors } from './sessions.ts';

it.each(['failover', 'kill'] as const)('no session is lost in a %s, with any client', async (fault) => {
  const cluster = await startCluster({ replicas: 2, sentinels: 3 });
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const clients = await Promise.all(clientKinds.map(({ connect }) => connect(resolver)));
  const stores: Keyv[] = [
    createStore({ resolver, namespace: 'own', ...sessionOptions }),
    ...clients.map(({ client }, i) =>
      createStore({ client, resolver, namespace: `client-${i}`, ...sessionOptions }),
    ),
  ];
  onTestFinished(async () => {
    await Promise.all(stores.map((store) => store.disconnect()));
    for (const { end } of clients) end();
    await resolver.close();
    await cluster.stop();
  });
  // A visitor who logs out and in again under the same key keeps the new session.
  for (const store of stores) await store.set('again', 'old');
  for (const store of stores) await store.delete('again');
  for (const store of stores) await store.set('again', 'new');

  const visitors = stores.map((store) => new Visitors(store, 100));
  await Promise.all(visitors.map((group) => group.start(200)));
  const old = await cluster.master();
  if (fault === 'failover') await cluster.failover();
  else await cluster.kill(old);
  await cluster.masterAfter(old);
  await until(() => resolver.topology.master?.port !== old.port);
  const before = visitors.map(({ visits }) => visits);
  await until(() => visitors.every(({ visits }, i) => visits > (before[i] ?? 0) + 100));
  const gone = await Promise.all(visitors.map((group) => group.stop()));

  expect(gone.flat()).toEqual([]);
  expect(visitors.flatMap(({ loggedOut }) => loggedOut)).toEqual([]);
  // A crash can lose both the logout and the new session.
  if (fault === 'kill') return;
  expect(await Promise.all(stores.map((store) => store.get('again')))).toEqual(['new', 'new', 'new']);
  expect(stores.map(({ store }) => (store as unknown as SwitchmasterStore).stats.failures)).toEqual([
    0, 0, 0,
  ]);
});
