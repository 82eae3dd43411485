import { expectWarnings } from '@switchmaster/test-support/warnings';
import { Keyv } from 'keyv';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isKeyv6, secondCopies } from '../../test/keyvs.ts';
import { ScriptedClient } from '../../test/scripted-store.ts';
import { autoDisconnect } from '../../test/single-master.ts';
import { createStore } from '../cache-manager/create-store.ts';
import { installedMajorOf } from './installed-major.ts';
import { SwitchmasterStore } from './store.ts';
import { zeroTtlBeside } from './version.ts';

const open = (): Keyv => autoDisconnect(createStore({ client: new ScriptedClient() }));

it("createStore() returns the application's Keyv, whose store is a SwitchmasterStore", () => {
  const keyv = open();
  expect(keyv).toBeInstanceOf(Keyv);
  expect(keyv.store).toBeInstanceOf(SwitchmasterStore);
});

it.each(isKeyv6 ? ([5, 6] as const) : ([6] as const))(
  'a Keyv %i around createStore(), as a library for the other version creates it, throws with the fix',
  (major) => {
    const create = (): Keyv => new secondCopies[major]({ store: open() });
    const installed = isKeyv6 ? 6 : 5;
    expect(create).toThrow(new RegExp(`cannot be the store of a Keyv ${major}.*3\\.1\\.3.*such as got`));
    expect(create).toThrow(major === installed ? /^(?!.*keyv@)/ : `install keyv@${major}.`);
    expect(create).toThrow(new RegExp(`^(?!.*keyv@${installed})`));
  },
);

it.each(
  isKeyv6
    ? [
        ['serialize', 'Keyv 6 has no `serialize`. Set `serialization` instead.'],
        ['deserialize', 'Keyv 6 has no `deserialize`. Set `serialization` instead.'],
        ['throwOnErrors', 'Keyv 6 has no `throwOnErrors`. Set `throwOnEmitError` instead.'],
        ['useKeyPrefix', 'Keyv 6 has no `useKeyPrefix`. Set the option `keyPrefix` instead.'],
      ]
    : [
        ['serialization', 'Keyv 5 has no `serialization`. Set `serialize` and `deserialize` instead.'],
        ['throwOnEmitError', 'Keyv 5 has no `throwOnEmitError`. Set `throwOnErrors` instead.'],
      ],
)('setting `%s`, which only the other version has, throws', (name, message) => {
  expect(() => Object.assign(open(), { [name]: {} })).toThrow(message);
});

it.each([
  ['Keyv 4', undefined],
  [
    'Keyv 5.3',
    class Keyv53 {
      get(): void {}
    },
  ],
])('loading the store beside %s throws, and names the versions to install', async (name, Class) => {
  vi.doMock('keyv', () => ({ Keyv: Class }));
  onTestFinished(() => vi.doUnmock('keyv'));
  const freshCopy = `./version.ts?${name.replaceAll(/\W/g, '')}`;
  await expect(import(freshCopy)).rejects.toThrow(/too old.*Install keyv@6 for .* install keyv@5/);
});

it.each([
  [5, Infinity],
  [7, Infinity],
  [8, 0],
])('beside cache-manager %i, Keyv 6 gets the TTL 0 as %d', (major, ttl) => {
  expect(zeroTtlBeside(major)).toBe(ttl);
});

it('if the version of cache-manager is unknown, the TTL 0 keeps its meaning in Keyv 6, with a warning', () => {
  expectWarnings(/deletes a key that is set with the TTL 0.*npm install keyv@5/);
  expect(zeroTtlBeside(undefined)).toBe(0);
});

it.each([
  ['cache-manager', 8],
  ['cache-manager7', 7],
  ['not-installed', undefined],
])('the installed version of %s is %s', (name, major) => {
  expect(installedMajorOf(name)).toBe(major);
});
