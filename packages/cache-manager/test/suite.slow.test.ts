import { createResolver, type Resolver } from '@switchmaster/core';
import { allowWarning } from '@switchmaster/test-support/warnings';
import { startCluster, type Cluster } from '@switchmaster/testing';
import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import * as vitest from 'vitest';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { clientKinds, longTimeouts, type TestClient } from './clients.ts';

const { afterAll, beforeAll, describe, vi } = vitest;

/** That test puts two namespaces on one store, which throws. contract.test.ts has it with two stores. */
const sharedStore = /doesn't yield values from other namespaces/;

function skipping(...titles: RegExp[]): typeof vitest {
  const it = (title: string, ...rest: [() => void]): void => {
    if (!titles.some((skipped) => skipped.test(title))) vitest.it(title, ...rest);
  };
  return { ...vitest, it } as typeof vitest;
}

const forKeyv5 = skipping(sharedStore);
// The suite expects Keyv 5's result of `deleteMany()`.
const forKeyv6 = skipping(sharedStore, /nonexistent keys resolves to false/);

let cluster: Cluster;
let resolver: Resolver;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
});

afterAll(async () => {
  await resolver.close();
  await cluster.stop();
});

// The suite disconnects none of its stores.
vitest.beforeEach(() => allowWarning(/500 cache stores/));

// These tests must read an entry within its TTL of one or three seconds, which a stalled process or server cannot promise.
// They check Keyv's own expiry, so stop its clock, and let Redis keep the entry longer.
vitest.beforeEach(({ task }) => {
  if (!/sets a value that expires|should return array values/.test(task.name)) return undefined;
  const set = Reflect.get(SwitchmasterStore.prototype, 'set');
  vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  vi.spyOn(SwitchmasterStore.prototype, 'set').mockImplementation(function (
    this: SwitchmasterStore,
    key,
    value,
    ttl,
  ) {
    return set.call(this, key, value, ttl && ttl * 100);
  });
  return () => vi.restoreAllMocks();
});

for (const kind of clientKinds) {
  describe(kind.name, () => {
    const stores: SwitchmasterStore[] = [];
    let userClient: TestClient;
    beforeAll(async () => {
      userClient = await kind.connect(resolver);
    });
    afterAll(async () => {
      for (const store of stores) await store.disconnect();
      userClient.end();
    });

    const variants: readonly [string, Partial<StoreOptions>][] = [
      ['Redis', {}],
      ['Redis behind memory', { memory: { staleIfErrorMs: 0 } }],
    ];
    describe.each(variants)('%s', (_, options) => {
      // The suite expects a new store on each call, on top of the same data.
      const store = (): SwitchmasterStore => {
        const opened = new SwitchmasterStore({ client: userClient.client, ...longTimeouts, ...options });
        stores.push(opened);
        return opened;
      };
      describe('Keyv 5', () => {
        keyvTestSuite(vitest, Keyv5, store);
        keyvIteratorTests(forKeyv5, Keyv5, store);
      });
      describe('Keyv 6', () => {
        keyvTestSuite(forKeyv6, Keyv6 as never, store);
        keyvIteratorTests(forKeyv6, Keyv6 as never, store);
        vitest.it('deleteMany() resolves with one boolean per key', async () => {
          const keyv = new Keyv6({ store: store() });
          await keyv.set('a', 1);
          vitest.expect(await keyv.deleteMany(['none', 'a'])).toEqual([false, true]);
        });
      });
    });
  });
}
