import { afterEach, expect, it, vi } from 'vitest';
import { parseResolverOptions, parseSetOptions } from './deployment.ts';
import { optionsFromEnv } from './environment.ts';
import type { Deployment } from './types.ts';

afterEach(() => void vi.restoreAllMocks());

const sentinels = [
  { host: 's1', port: 26379 },
  { host: 's2', port: 5000 },
];

it.each([
  ['redis://h/0?family=0', undefined],
  ['redis://h?family=4', 4],
  ['redis+sentinel://s1/m?family=6', 6],
])('%s resolves host names to IP version %s', (url, family) => {
  expect(parseResolverOptions(url)).toMatchObject({ node: { family }, source: { server: { family } } });
});

it.each([
  ['sentinelPassword=a%26b', { password: 'a&b' }],
  ['sentinelUsername=watcher&sentinelPassword=a+b==', { username: 'watcher', password: 'a+b==' }],
  ['sentinel_password=p@ss?db=3', { password: 'p@ss?db=3' }],
  ['sentinelPassword=', { password: 'no?de@' }],
])('?%s is for the sentinels only', (query, credentials) => {
  expect(
    parseResolverOptions(`redis-sentinel://:no?de@@s1,s2:5000/?${query}&sentinelMasterId=m`),
  ).toMatchObject({
    name: 'm',
    node: { credentials: { password: 'no?de@' } },
    source: { addresses: sentinels, server: { credentials } },
  });
});

it.each(['a?b=c', '1x?b=c', 'a,b', '12,b', 'a@b,c', 'a/b?c=d'])(
  'the unescaped password %s works',
  (password) => {
    expect(parseResolverOptions(`redis://app:${password}@h`).node.credentials).toEqual({
      username: 'app',
      password,
    });
  },
);

it.each<[Deployment, string]>([
  ['redis+sentinel://:pw@s1/m, redis+sentinel://:pw@s2:5000/m/2', 'sentinel'],
  [{ name: 'm', sentinels: ['redis://:pw@s1/2', 'redis://:pw@s2:5000'] }, 'sentinel'],
  [{ name: 'm', url: 'sentinel://:pw@s1/2;sentinel://:pw@s2:5000/2;' }, 'sentinel'],
  ['sentinel://:pw@s1;s2:5000/m/2', 'sentinel'],
  ['redis://:pw@s1:26379,redis://:pw@s2:5000/2', 'node'],
  [optionsFromEnv({ REDIS_URL: 'redis://:pw@s1:26379;redis://:pw@s2:5000', REDIS_DB: 2 }), 'node'],
  [
    optionsFromEnv({
      REDIS_SENTINELS: 'redis://:pw@s1,redis://:pw@s2:5000,',
      REDIS_MASTER_NAME: 'm',
      REDIS_DB: 2,
    }),
    'sentinel',
  ],
])('the list %o names every %s', (deployment, kind) => {
  expect(parseResolverOptions(deployment)).toMatchObject({
    database: 2,
    node: { credentials: { password: 'pw' } },
    source: { kind, addresses: sentinels },
  });
});

it.each([
  '["s1", "s2:5000"]',
  '[\n  { "host": "s1" },\n  { "host": "s2", "port": "5000" }\n]',
  '[["s1", 26379], ["s2", 5000]]',
])('the JSON array %j lists sentinels', (text) => {
  const fromEnv = optionsFromEnv({
    REDIS_SENTINELS: text,
    REDIS_SENTINEL_PORT: 26379,
    REDIS_MASTER_NAME: 'm',
  });
  for (const options of [fromEnv, { name: 'm', sentinels: text }])
    expect(parseResolverOptions(options).source).toMatchObject({ addresses: sentinels });
});

it.each([
  ['redis://h/0?no_such_option=hidden', "unknown URL parameter 'no_such_option'"],
  ['redis://h:6379?clientName=a@hidden', "unknown URL parameter 'clientName'"],
  ['redis+sentinel://s1/m?sentinelPass=a@hidden', "unknown URL parameter 'sentinelPass'"],
  ['redis://h?ssl', "unknown URL parameter 'ssl'"],
  ['redis+sentinel://s1/m?sentinelPassword=a&hidden', 'Write & as %26'],
  ['redis://h?sentinelPassword=hidden', "'sentinelPassword' requires the scheme redis+sentinel://"],
  ['redis+sentinel://s1/m?sentinelUsername=hidden', "expected 'sentinelPassword' in the URL"],
  ['redis+sentinel://s1/m?sentinelPassword=hidden&sentinelPassword=b', "expected one 'sentinelPassword'"],
  ['redis://h?family=hidden', "expected 0, 4 or 6 as 'family'"],
  ['redis://:hidden@a,redis://b', 'URLs with different credentials'],
  ['redis://a,rediss://b', 'URLs with different schemes'],
  ['redis+sentinel://a/m,redis+sentinel://b/n', 'URLs with different master names'],
  ['redis+sentinel://:hidden@s1:26379,:other@s2:26379/m', 'credentials only before its first host'],
  ['redis+sentinel://:hidden@s1,:hidden@s2/m', 'credentials only before its first host'],
  ['redis+sentinel://:hidden@s1', "the master's name at the end of the URL, as in"],
  ["['s1:26379']", 'or a JSON array of'],
  ['[{"host":"s1","password":"hidden"}]', 'or a JSON array of'],
])('%s is refused: %s', (text, message) => {
  expect(() => parseResolverOptions({ sentinels: text })).toThrow(message);
  expect(() => parseResolverOptions({ sentinels: text })).not.toThrow('hidden');
});

it('`null` credentials count as unset', () => {
  const none = { username: null, password: null } as object;
  expect(parseResolverOptions({ url: 'redis://:pw@h', node: none }).node.credentials).toEqual({
    password: 'pw',
  });
  expect(parseSetOptions({ sentinels: ['s1; s2:5000'], sentinel: none })).toMatchObject({
    addresses: sentinels,
    server: { credentials: { password: undefined } },
  });
});

it.each([
  ['redis://h/14?db=15', "`url`: expected one database in the URL, got '14' and '15'"],
  ['redis-sentinel://s1?sentinelMasterId=a#b', "`url`: expected one master name in the URL, got 'a' and 'b'"],
])('%s is refused, because one part cannot be applied', (url, message) => {
  expect(() => parseResolverOptions(url)).toThrow(message);
});

it('a database may be repeated', () => {
  expect(parseResolverOptions('redis://h/13?db=13').database).toBe(13);
});

it('a sentinel set refuses a database other than 0, and warns about a master name', () => {
  expect(() => parseSetOptions({ sentinels: 'redis+sentinel://s1/m/2' })).toThrow(
    /cannot apply the database 2 in the URL.*`db`/,
  );
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  parseSetOptions({ sentinels: 'redis+sentinel://s1/unused/0' });
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    expect.stringContaining("createSentinelSet() ignores the master name 'unused'"),
  ]);
});
