import { expect, test } from 'vitest';
import { parseSentinelOptions, type SentinelConfig, type SentinelOptions } from './options.ts';

const minimal: SentinelOptions = { name: 'mymaster', sentinelRootNodes: [{ host: 's1', port: 26379 }] };
const parse = (options: object): SentinelConfig => parseSentinelOptions({ ...minimal, ...options });

test('splits the options between the resolver and the clients', () => {
  const { resolver, client, masterPoolSize } = parse({
    RESP: 2,
    masterPoolSize: 5,
    scanInterval: 1000,
    nodeClientOptions: {
      username: 'app',
      password: 'secret',
      database: 2,
      socket: { tls: true, servername: 'redis', connectTimeout: 1000 },
    },
    sentinelClientOptions: { password: 'other' },
  });
  expect(resolver).toMatchObject({
    name: 'mymaster',
    sentinels: minimal.sentinelRootNodes,
    node: { tls: { servername: 'redis' } },
    sentinel: { tls: undefined },
  });
  expect(resolver.node?.credentials?.()).toEqual({ username: 'app', password: 'secret' });
  expect(resolver.sentinel?.credentials?.()).toEqual({ password: 'other' });
  expect(client).toMatchObject({ RESP: 2, database: 2, socket: { connectTimeout: 1000 } });
  expect(client).toMatchObject({ password: undefined });
  expect(client).not.toHaveProperty('scanInterval');
  expect(masterPoolSize).toBe(5);
});

const known = { host: '10.0.0.1', port: 6379 };
const mapped = { host: 'localhost', port: 16379 };
test.each([
  ['a table', { '10.0.0.1:6379': mapped }],
  ['a function', (address: string) => (address === '10.0.0.1:6379' ? mapped : undefined)],
])('accepts %s as nodeAddressMap', (_, nodeAddressMap) => {
  const { mapAddress } = parse({ nodeAddressMap }).resolver;
  const unknown = { host: '10.0.0.2', port: 6379 };
  expect([known, unknown].map((address) => mapAddress?.(address))).toEqual([mapped, unknown]);
});

test('passes a credentials provider to the resolver', async () => {
  const credentials = async (): Promise<object> => ({ username: 'app', password: 'now' });
  const credentialsProvider = { type: 'async-credentials-provider', credentials };
  const { node } = parse({ nodeClientOptions: { credentialsProvider } }).resolver;
  expect(await node?.credentials?.()).toEqual({ username: 'app', password: 'now' });
});

test('rejects a URL and names the alternative', () => {
  expect(() => parse({ nodeClientOptions: { url: 'redis://h' } })).toThrow(
    '`username`, `password` and `socket.tls`',
  );
});

test.each([
  ['3', 4000],
  [null, 17_000],
  [false, 1000],
  [-1, 1000],
  [Infinity, 2 ** 31 - 1],
  ['many', 2 ** 31 - 1],
])('maxCommandRediscovers: %o waits %i ms for a master', (maxCommandRediscovers, expected) => {
  expect(parse({ maxCommandRediscovers }).masterTimeoutMs).toBe(expected);
});

test('accepts strings as pool sizes', () => {
  expect(parse({ masterPoolSize: '2', replicaPoolSize: '0' })).toMatchObject({
    masterPoolSize: 2,
    replicaPoolSize: 0,
  });
});

test.each([
  ['switchOn', 'promotion'],
  ['hold', false],
  ['onMinority', 'hold'],
  ['discoveryTimeoutMs', 900],
  ['connectTimeoutMs', 900],
  ['commandTimeoutMs', 900],
])('passes `%s` to the resolver, and not to the clients', (name, value) => {
  const { resolver, client } = parse({ [name]: value });
  expect(resolver).toHaveProperty(name, value);
  expect(client).not.toHaveProperty(name);
});

test.each([
  [0, false],
  ['0', false],
  [-1, false],
  [1, true],
  [null, true],
  ['many', true],
])('maxCommandRediscovers: %o resends commands in flight: %s', (maxCommandRediscovers, repeat) => {
  expect(parse({ maxCommandRediscovers }).client).toMatchObject({ repeat });
});

test('passes each `lookup` to the resolver', () => {
  const [node, sentinel] = [{ lookup() {} }, { lookup() {} }];
  const { resolver } = parse({
    nodeClientOptions: { socket: node },
    sentinelClientOptions: { socket: sentinel },
  });
  expect(resolver).toMatchObject({ node, sentinel });
  expect(parse({ nodeClientOptions: { socket: { lookup: null } } }).resolver.node?.lookup).toBeUndefined();
});
