import { clientOptionNames } from '@switchmaster/core/internal';
import { expectWarnings, warningsOf } from '@switchmaster/test-support/warnings';
import type { RedisClientOptions } from 'redis';
import { expect, test } from 'vitest';
import { createClient, createClientPool, createSentinel, type FollowingOptions } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, database: 1, RESP: 3 };
  expect(() => createClient(options)).toThrow('createClient({ … }, { database, RESP })');
  expect(() => createClientPool(options)).toThrow('createClientPool({ … }, { database, RESP })');
});

const url = 'redis+sentinel://127.0.0.1:1/mymaster';
const sentinelRootNodes = [{ host: '127.0.0.1', port: 1 }];
const sentinelWith = (options: object): unknown =>
  createSentinel({ name: 'mymaster', sentinelRootNodes, ...options });

test.each<[string, (options: object) => unknown, string]>([
  ['sentinel', (options) => createClient(url, options), 'write { url, sentinel }'],
  ['node', (options) => createClient(url).duplicate(options), 'write { url, node }'],
  ['backoff', (options) => createClientPool(url, options), 'write { url, backoff }'],
  ['mapAddress', (options) => createClientPool(url, {}, options), 'write { url, mapAddress }'],
  ['guard', sentinelWith, 'Use createClient'],
  ['prefer', sentinelWith, 'Use createClient'],
  ['switchOn', (nodeClientOptions) => sentinelWith({ nodeClientOptions }), 'to the top level'],
  [
    'connectTimeoutMs',
    (sentinelClientOptions) => sentinelWith({ sentinelClientOptions }),
    'to the top level',
  ],
])("`%s` among the client's options causes one warning", (name, create, fix) => {
  const createOne = (): unknown => create({ [name]: 'any value' });
  expect(warningsOf(createOne)).toEqual([
    expect.stringMatching(new RegExp(`^\`${name}\` is ignored.*${fix}`)),
  ]);
  expect(warningsOf(createOne)).toEqual([]);
});

test('an option that is in effect, or that node-redis has too, causes no warning', () => {
  expectWarnings();
  const options = { name: 'mymaster', sentinels: sentinelRootNodes, node: { password: 'secret' } };
  const prefer = (): never[] => [];
  expect(createClient(options, options).isOpen).toBe(false);
  createClient(url, { name: 'worker', prefer } as object);
  sentinelWith({ ...options, nodeClientOptions: { ...options.node, name: 'worker' }, hold: false });
  sentinelWith({ prefer, readReplicas: true });
});

test.each(['nodeClientOptions', 'sentinelClientOptions'])(
  'a socket option in `%s` causes a warning if it is not applied',
  (name) => {
    const warningsFor = (socket: object): string[] => warningsOf(() => sentinelWith({ [name]: { socket } }));
    expect(warningsFor({ tls: true, family: 0, localAddress: '127.0.0.1', lookup() {} })).toEqual([]);
    expect(warningsFor({ family: 6, localAddress: '127.0.0.1' })).toEqual([
      expect.stringContaining(`\`${name}.socket.family\` is ignored`),
      expect.stringContaining(`\`${name}.socket.localAddress\` is ignored`),
    ]);
  },
);

test.each(['db', 'database', 'databaseId'])('the advice for `%s` is `database`', (name) => {
  expect(() => createClient({ ...deployment, [name]: 3 })).toThrow('createClient({ … }, { database })');
});

test('the advice names only options that the client has', async () => {
  const options = { ...deployment, ...Object.fromEntries([...clientOptionNames].map((name) => [name, 1])) };
  const message = await Promise.resolve(options)
    .then(createClient)
    .then(() => '', String);
  const advised = message.match(/(?<=\(\{ … \}, \{ )\w+(, \w+)*/g)?.flatMap((names) => names.split(', '));
  // prettier-ignore
  const expected: (keyof FollowingOptions<RedisClientOptions>)[] = [
    'database', 'keyPrefix', 'role', 'socket', 'commandOptions', 'RESP', 'disableOfflineQueue',
    'pingInterval', 'modules', 'scripts', 'durable', 'readReplicas', 'repeat',
  ];
  expect(new Set(advised)).toEqual(new Set(expected));
});

test.each([
  ['db', 'createClientPool({ … }, { database })'],
  ['keyPrefix', 'createClientPool({ … }, { keyPrefix })'],
  ['commandTimeout', 'for an alternative'],
  ['preferredSlaves', 'for an alternative'],
  ['lazyConnect', 'the node-redis adapter uses no such option'],
])('the advice of createClientPool() for `%s`', (name, advice) => {
  expect(() => createClientPool({ ...deployment, [name]: 1 })).toThrow(advice);
});
