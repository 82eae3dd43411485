import { createResolver } from '@switchmaster/core';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { Redis } from 'ioredis';
import { describe, expect, test } from 'vitest';
import { createRedis, sentinelConnection } from './index.ts';
import { patchClass } from './register/patch-class.ts';
import { SentinelConnector } from './register/sentinel-connector.ts';

const deployment = { name: 'mymaster', sentinels: [{ host: '127.0.0.1', port: closedPort }] };
const lazy = { lazyConnect: true };

class Hooked extends Redis {}
patchClass(Hooked as never, 'ioredis', () => {});

const hooked = (options: object): Redis => new Hooked({ ...deployment, ...lazy, ...options });
const beside = (options: object, own: object = {}): Redis =>
  new Redis({ ...sentinelConnection({ ...deployment, ...own }), ...lazy, ...options });
const duplicate = (options: object): Redis => createRedis(deployment, lazy).duplicate(options);
const inArgument = (options: object): unknown => sentinelConnection(deployment, options);

describe.each(Object.entries({ hooked, beside, duplicate, inArgument }))('%s', (_, create) => {
  test.each([
    [{ durable: { replicas: 1, timeout: 100 } }, '`timeout`'],
    [{ durable: { replicas: '1' } }, '`durable.replicas`'],
    [{ readReplicas: true }, 'Use createRedis({ … }, { readReplicas })'],
    [{ node: { tls: true } }, '`node` cannot be applied'],
    [{ guard: true }, '`guard` cannot be applied'],
    [{ tls: {} }, '`tls`'],
    [{ enableTLSForSentinelMode: true }, '`enableTLSForSentinelMode` cannot be applied'],
    [{ enableTLSForSentinelMode: 'true' }, '`enableTLSForSentinelMode` cannot be applied'],
  ])('%j is refused', (options, message) => {
    expect(() => create(options)).toThrow(message);
  });

  test.each([
    { durable: false, readReplicas: false, tls: null, node: { tls: false } },
    { enableTLSForSentinelMode: false },
    { enableTLSForSentinelMode: 'false' },
    { enableTLSForSentinelMode: true, tls: false },
    { enableTLSForSentinelMode: true, tls: null },
  ])('%j asks for nothing', (options) => {
    expect(() => create(options)).not.toThrow();
  });
});

test.each([
  [{ sentinelTLS: {} }, { sentinel: { tls: true } }, '`sentinel.tls`'],
  [{ sentinelPassword: 'a' }, { sentinel: { password: 'a' } }, '`sentinel.password`'],
  [{ enableTLSForSentinelMode: true }, { node: { tls: true } }, '`node.tls`'],
  [{ tls: {}, sentinels: deployment.sentinels }, { node: { tls: true } }, '`node.tls`'],
])('%j beside sentinelConnection() needs a resolver with %j', (options, own, message) => {
  expect(() => beside(options)).toThrow(message);
  expect(beside(options, own).status).toBe('wait');
});

test.each(['password', 'db', 'keyPrefix'])(
  'sentinelConnection() refuses `%s`, which it would drop',
  (name) => {
    expect(() => inArgument({ [name]: '1' })).toThrow(`{ ...sentinelConnection({ … }), ${name} }`);
  },
);

test('sentinelConnection() refuses `durable` for a replica', () => {
  expect(() => inArgument({ role: 'replica', durable: true })).toThrow('cannot be combined');
});

test('`tls` is adopted by an own resolver, and refused with a shared one that lacks it', async () => {
  expect(createRedis(deployment, { ...lazy, tls: {} }).duplicate().status).toBe('wait');
  await using resolver = createResolver(deployment);
  expect(() => createRedis(resolver, { ...lazy, tls: {} })).toThrow('Set its `node.tls`');
});

test('a duplicate may repeat the `readReplicas` of its parent', () => {
  const options = { ...lazy, readReplicas: true };
  expect(createRedis(deployment, options).duplicate(options).status).toBe('wait');
});

describe('the preload hook', () => {
  test.each([{ tls: {} }, { enableTLSForSentinelMode: true }])(
    'names a way out of %j without a change of code',
    (options) => {
      expect(() => hooked(options)).toThrow('remove the TLS setting from the configuration');
    },
  );

  test.each([true, false])(
    'accepts `tls` with `enableTLSForSentinelMode: %s`',
    (enableTLSForSentinelMode) => {
      const client = hooked({ tls: {}, enableTLSForSentinelMode });
      expect(client.options.Connector).toBe(SentinelConnector);
      expect(() => client.duplicate()).not.toThrow();
    },
  );

  test.each([
    ['rediss://r1', { tls: {}, enableTLSForSentinelMode: true }],
    ['redis://app:secret@r1', { username: 'app', password: 'secret' }],
    ['redis://r1/2', { db: 2 }],
    ['redis://r1/2?connectTimeout=5000', { db: 2 }],
  ])('accepts the unused `url` %s only beside %j', (url, options) => {
    expect(() => hooked({ url })).toThrow(/^`url` cannot be applied.*remove the URL/);
    expect(hooked({ url, ...options }).options.Connector).toBe(SentinelConnector);
    expect(hooked({ url: 'redis://r1/0', ...options }).options.Connector).toBe(SentinelConnector);
  });

  test.each(['durable', 'readReplicas'])('refuses `%s` without `sentinels`', (name) => {
    expect(() => hooked({ sentinels: null, [name]: true })).toThrow(`createRedis(url, { ${name} })`);
    expect(hooked({ sentinels: null, [name]: false }).options.Connector).toBeUndefined();
  });

  test('leaves a client to ioredis only if it asks for nothing that ioredis would ignore', () => {
    const sentinels = [{ host: 'no host' }];
    expect(hooked({ sentinels }).options.Connector).toBeUndefined();
    expect(() => hooked({ sentinels, durable: true })).toThrow('`sentinels[0].host`');
    expect(() => hooked({ sentinels, node: { tls: true } })).toThrow('`node` cannot be applied');
  });
});
