import { closedPort } from '@switchmaster/test-support/closed-port';
import * as redis from 'redis';
import { describe, expect, test } from 'vitest';
import { createClient, createClientPool, createSentinel } from './index.ts';
import { patchClass } from './register/hook.ts';

const url = `redis+sentinel://127.0.0.1:${closedPort}/mymaster`;
const deployment = { name: 'mymaster', sentinelRootNodes: [{ host: '127.0.0.1', port: closedPort }] };

/** Stands in for the class of node-redis, which other tests use without the hook. */
const Hooked = { factory: () => (options: object) => redis.createSentinel(options as never) };
patchClass(
  Hooked,
  () => redis,
  'node-redis',
  () => {},
);

const hooked = (options: object): unknown => Hooked.factory()({ ...deployment, ...options });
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
    [{ socket: { tls: true } }, '`socket.tls` at the top level'],
    [{ username: 'app', password: 'secret' }, '`username`, `password` at the top level'],
  ])('refuses %j, unless `nodeClientOptions` has it too', (options, message) => {
    expect(() => create(options)).toThrow(message);
    expect(() => create({ ...options, nodeClientOptions: options })).not.toThrow();
  });

  test.each([
    [{ node: { tls: true } }, '`node` cannot be applied'],
    [{ nodeClientOptions: { onMinority: 'hold' } }, '`onMinority` cannot be applied'],
    [{ onMinority: 'stop' }, '`onMinority`: expected'],
  ])('refuses %j', (options, message) => {
    expect(() => create(options)).toThrow(message);
  });

  test('accepts values that ask for nothing', () => {
    expect(() => create({ socket: { tls: false }, username: 'default', password: '' })).not.toThrow();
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
