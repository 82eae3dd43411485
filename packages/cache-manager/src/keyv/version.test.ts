import { runInThisContext } from 'node:vm';
import { CacheModule } from '@nestjs/cache-manager';
import { Test } from '@nestjs/testing';
import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { expect, it } from 'vitest';
import { createStore } from '../cache-manager/create-store.ts';
import { assertKeyv5, assertNotWrappedByNest } from './version.ts';
import { SwitchmasterStore } from './store.ts';

const client = {
  isOpen: true,
  isReady: true,
  sendCommand: async () => null,
  connect: async () => {},
  destroy() {},
  on() {},
};

/** Wraps a store in a Keyv from a stack frame inside @nestjs/cache-manager, as CacheModule does. */
const wrapAsNest = runInThisContext('(Keyv, store) => new Keyv({ store })', {
  filename: '/app/node_modules/@nestjs/cache-manager/dist/cache.providers.js',
}) as (Constructor: typeof Keyv | typeof Keyv6, store: object) => object;

it('accepts Keyv 5 as the dependency', () => {
  expect(() => assertKeyv5(Keyv)).not.toThrow();
});

it('rejects Keyv 6 as the dependency, with the reason and the fix', () => {
  expect(() => assertKeyv5(Keyv6)).toThrow(
    /needs its own dependency keyv@5.*wrap\(\) never hits.*Remove the override/,
  );
});

it('lets an application wrap the store in Keyv 6, and CacheModule in Keyv 5', () => {
  expect(() => new Keyv6({ store: new SwitchmasterStore({ client }) })).not.toThrow();
  expect(() => wrapAsNest(Keyv, new SwitchmasterStore({ client }))).not.toThrow();
});

it.each([
  ['a SwitchmasterStore', () => new SwitchmasterStore({ client })],
  ['the result of createStore()', () => createStore({ client })],
])('throws if CacheModule wraps %s in Keyv 6', (_, create) => {
  expect(() => wrapAsNest(Keyv6, create())).toThrow(/wrapped the store in Keyv 6.*wrap\(\) never hits/);
});

it('recognizes the installed CacheModule in a stack trace', async () => {
  // Here Nest loads Keyv 5, whose constructor sets `namespace` instead of reading `capabilities`.
  const store = Object.defineProperty(new Map(), 'namespace', { set: assertNotWrappedByNest });
  const imports = [CacheModule.register({ stores: [store as never] })];
  await expect(Test.createTestingModule({ imports }).compile()).rejects.toThrow('wrapped the store');
});
