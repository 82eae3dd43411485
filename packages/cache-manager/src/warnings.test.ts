import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createStore } from './create-store.ts';
import type * as KeyvOwner from './keyv-owner.ts';
import type { StoreOptions } from './options.ts';
import { SwitchmasterStore } from './store.ts';

const client = {
  isOpen: true,
  isReady: true,
  sendCommand: async () => null,
  connect: async () => {},
  destroy() {},
  on() {},
};

let warnings: string[];
beforeEach(() => {
  warnings = [];
  const warn = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((text) => void warnings.push(String(text)));
  return () => warn.mockRestore();
});

function open(options: StoreOptions = {}): SwitchmasterStore {
  const store = new SwitchmasterStore({ client, ...options });
  onTestFinished(() => store.disconnect());
  return store;
}

it.each<[version: 5 | 6, StoreOptions, ofKeyvs: (string | undefined)[], result: string, replaced: string[]]>([
  [5, { namespace: 'a' }, [undefined], 'keyv', ['a']],
  [5, { namespace: 'a' }, ['b'], 'b', ['a']],
  [5, {}, ['a', 'b', 'c'], 'c', ['a']],
  [5, {}, [undefined, 'b'], 'b', ['keyv']],
  [5, { layout: 'keyv' }, ['a', ''], 'cache', ['a']],
  [6, { namespace: 'a' }, ['b'], 'b', ['a']],
  [6, {}, ['a', 'b'], 'b', ['a']],
  [5, {}, [undefined], 'keyv', []],
  [5, {}, ['a', 'a'], 'a', []],
  [5, { namespace: 'a' }, ['a', ''], 'a', []],
  [5, { layout: 'json' }, ['a', 'b'], 'b', []],
  [6, { namespace: 'a' }, [undefined], 'a', []],
  [6, {}, ['a'], 'a', []],
  [6, {}, [undefined, 'b'], 'b', []],
  [6, {}, ['keyv', 'b'], 'b', []],
])(
  'on Keyv %i, a store with %j under %j uses %s, and warns about %j',
  async (version, options, ofKeyvs, result, replaced) => {
    const store = open(options);
    for (const namespace of ofKeyvs) {
      const keyvOptions = { store, ...(namespace !== undefined && { namespace }) };
      const read = version === 5 ? new Keyv(keyvOptions).get('key') : new Keyv6(keyvOptions).get('key');
      await Promise.allSettled([read]);
    }
    expect(store.namespace).toBe(result);
    expect(warnings.map((text) => /namespace '(\w+)' with.*its own store/.exec(text)?.[1])).toEqual(replaced);
  },
);

it.each<[string, (store: SwitchmasterStore) => unknown, StoreOptions, isRefused: boolean]>([
  ['Keyv 5 replaces its option', (store) => new Keyv({ store }), { namespace: 'a' }, true],
  ['Keyv 6 replaces its option', (store) => new Keyv6({ store, namespace: 'b' }), { namespace: 'a' }, true],
  [
    'Keyv 5 agrees with its option',
    (store) => new Keyv({ store, namespace: 'a' }),
    { namespace: 'a' },
    false,
  ],
  [
    'two of Keyv 6 share it',
    (store) => ['a', 'b'].map((namespace) => new Keyv6({ store, namespace })),
    {},
    true,
  ],
  [
    'two of Keyv 5 share it without prefixes',
    (store) => ['a', 'b'].map((namespace) => new Keyv({ store, namespace, useKeyPrefix: false })),
    {},
    true,
  ],
  [
    'two of Keyv 5 share it with prefixes',
    (store) => ['a', 'b'].map((namespace) => new Keyv({ store, namespace })),
    {},
    false,
  ],
  [
    'Keyv 6 changes its own namespace',
    (store) => (new Keyv6({ store, namespace: 'a' }).namespace = 'b'),
    {},
    false,
  ],
])('refuses operations only if caches could mix: %s', async (_, take, options, isRefused) => {
  const store = open(options);
  take(store);
  const code = await store.has('key').catch((error: unknown) => (error as { code: string }).code);
  expect(code).toBe(isRefused && 'INVALID_OPTION');
});

it('lets a Keyv change its own namespace, as Nest does', async () => {
  const keyvs = [
    new Keyv({ store: open() }),
    createStore({ client }),
    createStore({ client, namespace: 'a' }),
  ];
  for (const keyv of keyvs) {
    await keyv.get('key');
    keyv.namespace = 'b';
    await keyv.disconnect();
  }
  expect(warnings).toEqual([]);
});

it('warns once when 500 stores use one client, and does not count disconnected ones', async () => {
  for (let count = 0; count < 498; count++) open();
  await open().disconnect();
  open();
  expect(warnings).toEqual([]);
  await open().disconnect();
  expect(warnings).toHaveLength(1);
  open();
  expect(warnings).toEqual([expect.stringMatching(/500 cache stores.*disconnect\(\)/)]);
});

it('warns once if Keyv lacks the method that the store patches', async () => {
  const name = '_isValidStorageAdapter';
  const original: unknown = Reflect.get(Keyv.prototype, name);
  onTestFinished(() => void Reflect.set(Keyv.prototype, name, original));
  Reflect.set(Keyv.prototype, name, undefined);
  const freshCopy = './keyv-owner.ts?unpatched';
  const { onOwner } = (await import(freshCopy)) as typeof KeyvOwner;
  for (const store of [{}, {}]) onOwner(store, () => {});
  expect(warnings).toEqual([expect.stringMatching(/lacks _isValidStorageAdapter.*throwOnErrors/)]);
});
