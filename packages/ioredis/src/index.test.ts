import { clientOptionNames } from '@switchmaster/core/internal';
import { expectWarnings, warningsOf } from '@switchmaster/test-support/warnings';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { createRedis, sentinelConnection, type FollowingOptions } from './index.ts';

const deployment = { name: 'mymaster', sentinels: [] };

test('the error for misplaced options shows where they go', () => {
  const options = { ...deployment, maxRetriesPerRequest: null, password: 'secret', db: 1 };
  expect(() => createRedis(options)).toThrow(
    [
      'unknown options `maxRetriesPerRequest`, `password`, `db` in the first argument of createRedis()',
      '- `maxRetriesPerRequest`, `db`: use the second argument: createRedis({ … }, { maxRetriesPerRequest, db })',
      '- `password`: use `node.password` or `sentinel.password`',
    ].join('\n'),
  );
  expect(() => sentinelConnection(options)).toThrow(
    '{ ...sentinelConnection({ … }), maxRetriesPerRequest, db }',
  );
  expect(() => createRedis({ sentinals: [] } as never)).toThrow(
    '(did you mean `sentinels`?); client options go in the second argument; valid options: sentinels, ',
  );
  expect(() => createRedis(deployment, { client: {} as never })).toThrow('`client`: expected a class');
  expect(() => createRedis(undefined as never)).toThrow('createRedis() expects options or a URL');
  expect(() => createRedis(deployment, deployment as object)).toThrow(
    /`sentinels`.*`name`.*first argument of createRedis/,
  );
});

const url = 'redis+sentinel://127.0.0.1:1/mymaster';
const lazy = (options: object): object => ({ lazyConnect: true, ...options });

test.each<[string, (options: object) => unknown]>([
  ['switchOn', (options) => createRedis(url, lazy(options))],
  ['hold', (options) => createRedis(url, lazy({})).duplicate(options)],
  ['onMinority', (options) => sentinelConnection(url, options)],
  ['guard', (options) => new Redis({ ...sentinelConnection(url), ...lazy(options) })],
])("`%s` among the client's options causes one warning", (name, create) => {
  const createOne = (): unknown => create({ [name]: 'any value' });
  expect(warningsOf(createOne)).toEqual([
    expect.stringMatching(new RegExp(`^\`${name}\` is ignored.*write { url, ${name} }`)),
  ]);
  expect(warningsOf(createOne)).toEqual([]);
});

test('one object may be both arguments, and `name` is an option of ioredis', () => {
  expectWarnings();
  const options = { url, switchOn: 'promotion' } as const;
  const client = createRedis(options, lazy(options));
  expect(client.duplicate({ name: 'other' }).status).toBe('wait');
});

test.each(['db', 'database', 'databaseId'])('the advice for `%s` is `db`', (name) => {
  expect(() => createRedis({ ...deployment, [name]: 3 })).toThrow('createRedis({ … }, { db })');
});

test('the advice names only options that the client has', async () => {
  const options = { ...deployment, ...Object.fromEntries([...clientOptionNames].map((name) => [name, 1])) };
  const message = await Promise.resolve(options)
    .then(createRedis)
    .then(() => '', String);
  const advised = message.match(/(?<=\(\{ … \}, \{ )\w+(, \w+)*/g)?.flatMap((names) => names.split(', '));
  // prettier-ignore
  const expected: (keyof FollowingOptions)[] = [
    'db', 'keyPrefix', 'role', 'preferredSlaves', 'connectionName', 'readOnly', 'lazyConnect',
    'retryStrategy', 'reconnectOnError', 'maxRetriesPerRequest', 'connectTimeout', 'commandTimeout',
    'enableReadyCheck', 'enableOfflineQueue', 'enableAutoPipelining', 'autoResendUnfulfilledCommands',
    'keepAlive', 'autoResubscribe', 'showFriendlyErrorStack', 'scripts', 'durable',
    'readReplicas',
  ];
  expect(new Set(advised)).toEqual(new Set(expected));
});

test.each([
  ['database', '{ ...sentinelConnection({ … }), db }'],
  ['role', 'use sentinelConnection({ … }, { role })'],
  ['readReplicas', 'use createRedis({ … }, { readReplicas })'],
  ['commandOptions', 'for an alternative'],
  ['socket', 'for an alternative'],
  ['pingInterval', 'the ioredis adapter uses no such option'],
])('the advice of sentinelConnection() for `%s`', (name, advice) => {
  expect(() => sentinelConnection({ ...deployment, [name]: 1 })).toThrow(advice);
});
