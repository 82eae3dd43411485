import { until } from '@switchmaster/testing';
import { createCache } from 'cache-manager';
import { caching } from 'cache-manager5';
import { createCache as createCache6 } from 'cache-manager6';
import { Keyv } from 'keyv';
import { describe, expect, it } from 'vitest';
import { createLegacyStore, createStore, SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import { secondCopies, withThrowOnErrors } from './keyvs.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

const commands = ['get', 'set', 'exists', 'unlink', 'scan'];
const throwing = { throwOnErrors: true };
const bareStore = (options?: StoreOptions): SwitchmasterStore =>
  new SwitchmasterStore(master.options(options));

async function outcomes(calls: readonly unknown[]): Promise<string[]> {
  return (await Promise.allSettled(calls)).map(({ status }) => status);
}

describe('throwOnErrors', () => {
  it.each<[string, string, () => unknown]>([
    ['in createStore()', 'rejected', () => createStore(master.options(throwing))],
    ['as a property', 'rejected', () => withThrowOnErrors(createStore(master.options()), true)],
    [
      "on the application's Keyv",
      'rejected',
      () => withThrowOnErrors(new Keyv({ store: bareStore() }), true),
    ],
    ["on a store in the application's Keyv", 'rejected', () => new Keyv({ store: bareStore(throwing) })],
    // cache-manager 8 adds one.
    ['with a listener', 'rejected', () => new Keyv({ store: bareStore(throwing) }).on('error', () => {})],
    ['in a second copy of Keyv 6', 'rejected', () => new secondCopies[6]({ store: bareStore(throwing) })],
    [
      'in a second copy of Keyv 6 with a listener',
      'fulfilled',
      () => new secondCopies[6]({ store: bareStore(throwing) }).on('error', () => {}),
    ],
    ['turned off again', 'fulfilled', () => withThrowOnErrors(createStore(master.options(throwing)), false)],
    ['not set in createStore()', 'fulfilled', () => createStore(master.options())],
    ["not set on the application's Keyv", 'fulfilled', () => new Keyv({ store: bareStore() })],
    ['not set on a second copy of Keyv 6', 'fulfilled', () => new secondCopies[6]({ store: bareStore() })],
  ])('%s: failed operations are %s', async (_, expected, create) => {
    const keyv = autoDisconnect(create() as Keyv);
    expect([await keyv.get('absent'), await keyv.delete('absent')]).toEqual([undefined, false]);
    const results = await master.denying(commands, () =>
      outcomes([
        keyv.get('a'),
        keyv.getRaw('a'),
        keyv.getMany(['a']),
        keyv.has('a'),
        keyv.hasMany(['a']),
        keyv.set('b', 1),
        keyv.setMany([{ key: 'b', value: 1 }]),
        keyv.delete('c'),
        keyv.deleteMany(['c']),
        keyv.clear(),
      ]),
    );
    expect(results).toEqual(results.map(() => expected));
  });

  it('keeps the previous value after a rejected set()', async () => {
    const keyv = autoDisconnect(createStore(master.options({ ...throwing, memory: true })));
    await keyv.set('revoked', [1]);
    await master.denying(['set'], () =>
      expect(keyv.set('revoked', [1, 2])).rejects.toThrow('SET failed: NOPERM'),
    );
    expect(await keyv.get('revoked')).toEqual([1]);
  });

  it.each([createCache6 as unknown as typeof createCache, createCache])(
    'cache-manager 6 to 8 turn a failed read into a miss (%#)',
    async (create) => {
      const cache = autoDisconnect(create({ stores: [createStore(master.options(throwing))] }));
      const run = (): Promise<string[]> =>
        outcomes([cache.get('a'), cache.set('a', 1), cache.wrap('a', () => 1), cache.del('b')]);
      expect(await master.denying(commands, run)).toEqual(['fulfilled', 'rejected', 'rejected', 'rejected']);
    },
  );

  it('cache-manager 5 passes errors on, except in wrap()', async () => {
    const cache = await caching(autoDisconnect(createLegacyStore(master.options(throwing))));
    const run = (): Promise<string[]> =>
      outcomes([cache.get('a'), cache.set('a', 1), cache.wrap('a', async () => 1), cache.del('b')]);
    expect(await master.denying(commands, run)).toEqual(['rejected', 'rejected', 'fulfilled', 'rejected']);
  });
});

it('rejects an iteration whose values could not be read', async () => {
  const store = autoDisconnect(bareStore());
  await store.set('a', '1');
  await master.denying(['get'], () =>
    expect(store.iterator().next()).rejects.toThrow('may be incomplete. GET failed'),
  );
});

it('createStore() rejects such an iteration although its Keyv has an error listener', async () => {
  const keyv = autoDisconnect(createStore(master.options()));
  keyv.on('error', () => {});
  await keyv.set('a', 1);
  await master.denying(['get'], () => expect(keyv.iterator().next()).rejects.toThrow('may be incomplete'));
});

it('while the breaker is open, listings reject, and throwOnErrors serves no stale value', async () => {
  const options = { readTimeoutMs: 50, memory: { ttlMs: 1 } };
  const store = autoDisconnect(bareStore(options));
  const throwingStore = autoDisconnect(bareStore({ ...options, ...throwing }));
  await Promise.all([store.ready(), throwingStore.set('a', '1')]);
  const messages: string[] = [];
  store.on('error', ({ message }) => messages.push(message));
  await master.whileDown(async () => {
    await until(() => store.state !== 'closed' && throwingStore.state !== 'closed');
    expect(await outcomes([store.keys(), store.iterator().next()])).toEqual(['rejected', 'rejected']);
    expect(messages.filter((message) => message.includes('may be incomplete'))).toHaveLength(2);
    await expect(throwingStore.keys()).rejects.toThrow('may be incomplete');
    await expect(throwingStore.get('a')).rejects.toThrow('GET was not sent');
  });
  await until(() => store.state === 'closed' && throwingStore.state === 'closed');
});
