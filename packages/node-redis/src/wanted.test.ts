import { closedPort } from '@switchmaster/test-support/closed-port';
import { selfSignedCertificate } from '@switchmaster/testing';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { describe, expect, test } from 'vitest';
import { createFailoverClient, createFailoverPool } from './create-client.ts';
import { createClient, createClientPool, createSentinel } from './index.ts';
import type { Library } from './library.ts';
import { patchClass } from './register/hook.ts';
import { createFailoverSentinel } from './sentinel/create-sentinel.ts';

const url = `redis+sentinel://127.0.0.1:${closedPort}/mymaster`;
const deployment = { name: 'mymaster', sentinelRootNodes: [{ host: '127.0.0.1', port: closedPort }] };

/** Stands in for the class of node-redis, which other tests use without the hook. */
function hookOf(library: Library): (options: object) => unknown {
  const Hooked = { factory: () => (options: object) => library.createSentinel(options as never) as object };
  patchClass(
    Hooked,
    () => library,
    'node-redis',
    () => {},
  );
  return Hooked.factory();
}

const hooked = (options: object): unknown => hookOf(redis)({ ...deployment, ...options });
const imported = (options: object): unknown => createSentinel({ ...deployment, ...options });

test('`node.tls` in the second argument is refused', () => {
  expect(() => createClient(url, { node: { tls: true } } as object)).toThrow('`node` cannot be applied');
});

test.each([
  { durable: true },
  { readReplicas: true },
  { role: 'replica' },
  { database: 2 },
  { keyPrefix: 'a:' },
  { password: 'secret' },
])("%j among a pool's options is refused, unless its clients have it", (options) => {
  const advice = `createClientPool({ … }, { ${Object.keys(options).join()} }, { … })`;
  expect(() => createClientPool(url, {}, options as object)).toThrow(advice);
  expect(() => createClient(url).createPool(options as object)).toThrow(advice);
  expect(createClientPool(url, options as object, options as object).isOpen).toBe(false);
});

test("a pool's options cannot turn on TLS, and may have values that ask for nothing", () => {
  expect(() => createClientPool(url, {}, { socket: { tls: true } } as object)).toThrow('`node: { tls }`');
  expect(createClientPool(url, {}, { durable: false, database: 0, role: 'master' } as object).isOpen).toBe(
    false,
  );
});

describe.each(Object.entries({ hooked, imported }))('createSentinel(), %s', (_, create) => {
  test.each([
    [{ socket: { tls: true } }, /^`socket.tls` cannot be applied.* at the top level/],
    [{ username: 'app', password: 'secret' }, /^`username`, `password` cannot be applied.* at the top level/],
  ])('refuses %j, unless `nodeClientOptions` has it too', (options, message) => {
    expect(() => create(options)).toThrow(message);
    expect(() => create({ ...options, nodeClientOptions: options })).not.toThrow();
  });

  test.each([
    [{ node: { tls: true } }, '`node` cannot be applied'],
    [{ nodeClientOptions: { onMinority: 'hold' } }, '`onMinority` cannot be applied'],
    [{ singleNode: true }, '`singleNode` cannot be applied'],
    [{ nodeClientOptions: { singleNode: true } }, '`singleNode` cannot be applied'],
    [{ onMinority: 'stop' }, '`onMinority`: expected'],
    [{ nodeClientOptions: { socket: { ca: 'a' } } }, '`nodeClientOptions.socket.ca` cannot be applied'],
    [{ sentinelClientOptions: { socket: { cert: 'a' } } }, '`sentinelClientOptions.socket.cert` cannot'],
  ])('refuses %j', (options, message) => {
    expect(() => create(options)).toThrow(message);
  });

  test('accepts values that ask for nothing', () => {
    expect(() => create({ socket: { tls: false }, username: 'default', password: '' })).not.toThrow();
    for (const socket of [{ tls: false, ca: 'a' }, { tls: undefined, ca: 'a' }, { ca: undefined }, false])
      expect(() => create({ nodeClientOptions: { socket } })).not.toThrow();
    expect(() => create({ sentinelClientOptions: '' })).not.toThrow();
  });
});

test('a duplicate of a sentinel object refuses `socket.tls` too', () => {
  const overrides = { ...deployment, socket: { tls: true } };
  expect(() => createSentinel(deployment).duplicate(overrides as object)).toThrow('`socket.tls`');
});

test('the hook refuses a key prefix that node-redis would ignore', () => {
  expect(() => hooked({ nodeClientOptions: { keyPrefix: 'a:' } })).toThrow('Move it to the top level');
});

test('the hook leaves a client to node-redis only if it asks for nothing that node-redis would ignore', () => {
  const sentinelRootNodes = [{ host: '127.0.0.1', port: 0 }];
  expect(() => hooked({ sentinelRootNodes })).not.toThrow();
  expect(() => hooked({ sentinelRootNodes, durable: true })).toThrow('`sentinelRootNodes');
});

test.each([
  ['rediss://r1', { socket: { tls: true } }],
  ['redis://app:secret@r1', { username: 'app', password: 'secret' }],
  ['redis://r1/2', { database: 2 }],
])('the hook accepts the unused `url` %s only beside %j', (unused, nodeClientOptions) => {
  expect(() => hooked({ url: unused })).toThrow(/^`url` cannot be applied.*remove the URL/);
  expect(() => hooked({ url: unused, nodeClientOptions })).not.toThrow();
  expect(() => hooked({ url: 'redis://r1/0', nodeClientOptions })).not.toThrow();
});

test("a certificate in a client's `socket` is refused, unless the resolver has it", () => {
  const { cert: ca } = selfSignedCertificate();
  const options: object = { socket: { ca } };
  const advice = '`node: { tls: { ca } }`';
  expect(() => createClient(url, options)).toThrow(advice);
  expect(createClient(url, { socket: false } as object).isOpen).toBe(false);
  expect(() => createClientPool({ url, node: { tls: true } }, options)).toThrow(advice);
  expect(() => createClient(url).duplicate(options)).toThrow(advice);
  expect(createClient({ url, node: { tls: { ca } } }, options).duplicate().isOpen).toBe(false);
});

test.each<[string, (library: Library, options: object) => unknown]>([
  ['a client', (library, options) => createFailoverClient(library, url, options)],
  ['a duplicate', (library, options) => createFailoverClient(library, url).duplicate(options)],
  ['a pool', (library, options) => createFailoverPool(library, url, options)],
  ['a sentinel object', (library, options) => createFailoverSentinel(library, { ...deployment, ...options })],
  ['the hook', (library, options) => hookOf(library)({ ...deployment, ...options })],
])('%s refuses `keyPrefix` with node-redis 5, which would ignore it', (_, create) => {
  expect(() => create(redis5, { keyPrefix: 'a:' })).toThrow('needs node-redis 6.1');
  expect(() => create(redis5, { keyPrefix: '' })).not.toThrow();
  expect(() => create(redis, { keyPrefix: 'a:' })).not.toThrow();
});
