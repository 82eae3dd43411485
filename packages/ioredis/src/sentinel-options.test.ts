import { describe, expect, it } from 'vitest';
import { rejectSentinelOptions, resolverOptions, usesTls, type SentinelOptions } from './sentinel-options.ts';

const required: SentinelOptions = { name: 'mymaster', sentinels: [{ host: 's1', port: 26379 }] };

const aFunction: unknown = expect.any(Function);

describe("ioredis' options for Sentinel", () => {
  it.each<[SentinelOptions, object]>([
    [{}, { name: 'mymaster', sentinels: [{ host: 's1', port: 26379 }], mapAddress: undefined }],
    [
      { sentinels: [{ port: '5000' }, { host: 's2' }] },
      {
        sentinels: [
          { host: '127.0.0.1', port: 5000 },
          { host: 's2', port: 26379 },
        ],
      },
    ],
    [
      { username: 'app', password: 'secret' },
      { node: { username: 'app', password: 'secret' }, sentinel: { password: undefined } },
    ],
    [{ username: null, password: '' }, { node: { username: undefined, password: undefined } }],
    [
      { sentinelUsername: 'app', sentinelPassword: 'secret' },
      { sentinel: { username: 'app', password: 'secret' } },
    ],
    [
      { sentinelTLS: { servername: 's' } },
      { sentinel: { tls: { servername: 's' } }, node: { tls: undefined } },
    ],
    [{ tls: { servername: 'r' } }, { node: { tls: undefined } }],
    [{ tls: { servername: 'r' }, enableTLSForSentinelMode: true }, { node: { tls: { servername: 'r' } } }],
    [{ family: 6 }, { node: { lookup: aFunction }, sentinel: { lookup: aFunction } }],
    [{ natMap: null }, { mapAddress: undefined }],
  ])('%o', (options, expected) => {
    expect(resolverOptions({ ...required, ...options })).toMatchObject(expected);
  });

  it.each<[string, SentinelOptions['natMap']]>([
    ['a table', { '10.0.0.1:6379': { host: 'localhost', port: 7001 } }],
    ['a function', (key) => (key === '10.0.0.1:6379' ? { host: 'localhost', port: 7001 } : null)],
  ])('natMap may be %s, and leaves other addresses unchanged', (_, natMap) => {
    const { mapAddress } = resolverOptions({ ...required, natMap });
    expect(mapAddress?.({ host: '10.0.0.1', port: 6379 })).toEqual({ host: 'localhost', port: 7001 });
    expect(mapAddress?.({ host: '10.0.0.2', port: 6379 })).toEqual({ host: '10.0.0.2', port: 6379 });
  });

  it.each([
    ['sentinels', [], '`sentinels`'],
    ['name', 'mymaster', '`name`'],
    ['natMap', {}, '`mapAddress`'],
    ['sentinelUsername', 'app', '`sentinel.username`'],
    ['sentinelPassword', 'secret', '`sentinel.password`'],
    ['sentinelTLS', {}, '`sentinel.tls`'],
    ['sentinelRetryStrategy', () => 10, '`backoff`'],
    ['sentinelReconnectStrategy', () => 10, '`backoff`'],
    ['sentinelCommandTimeout', 100, '`commandTimeoutMs`'],
  ])(
    'with a resolver, `%s` is rejected and the error names its replacement',
    (option, value, replacement) => {
      expect(() => rejectSentinelOptions({ [option]: value })).toThrow(replacement);
      expect(() => rejectSentinelOptions({ [option]: null })).not.toThrow();
      expect(() => rejectSentinelOptions({ [option]: value }, { [option]: value })).not.toThrow();
    },
  );

  it.each(['RedisCloudFixed', { profile: 'RedisCloudFlexible' }])(
    'the profile %o is left to ioredis',
    (sentinelTLS) => {
      expect(() => resolverOptions({ ...required, sentinelTLS })).toThrow('A TLS profile is not supported');
    },
  );

  it.each([{ ca: 'own' }, { rejectUnauthorized: false }])('a profile is accepted with %o', (own) => {
    const sentinelTLS = { profile: 'RedisCloudFixed', ...own };
    expect(resolverOptions({ ...required, sentinelTLS }).sentinel?.tls).toMatchObject(own);
  });

  it('`tls` alone enables TLS only for a client without `sentinels`', () => {
    expect(usesTls({ tls: {} })).toBe(true);
    expect(usesTls({ ...required, tls: {} })).toBe(false);
  });
});

it.each([
  ['s1:26379', '`sentinels`: expected an array of { host, port }, got a string'],
  [{ host: 's1' }, '`sentinels`: expected an array of { host, port }, got an object'],
  [[null], '`sentinels[0]`: expected { host, port }, got null'],
])('the sentinels %j are an invalid option', (sentinels, message) => {
  expect(() => resolverOptions({ sentinels: sentinels as never })).toThrow(message);
});
