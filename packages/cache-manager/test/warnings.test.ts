import { Keyv } from 'keyv';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type * as KeyvOwner from '../src/keyv/owner.ts';
import type { StoreOptions } from '../src/options/options.ts';
import { SwitchmasterStore } from '../src/keyv/store.ts';
import { isKeyv6 } from './keyvs.ts';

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
  const name = isKeyv6 ? 'setTtl' : '_isValidStorageAdapter';
  const original: unknown = Reflect.get(Keyv.prototype, name);
  onTestFinished(() => void Reflect.set(Keyv.prototype, name, original));
  Reflect.set(Keyv.prototype, name, undefined);
  const freshCopy = '../src/keyv/owner.ts?unpatched';
  const { onOwner } = (await import(freshCopy)) as typeof KeyvOwner;
  for (const store of [{}, {}]) onOwner(store, () => {});
  expect(warnings).toEqual([expect.stringMatching(`lacks ${name}.*throwOnErrors`)]);
});
