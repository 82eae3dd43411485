import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { describe, expect, it } from 'vitest';
import { optionsFromEnv } from './environment.ts';
import { parseResolverOptions } from './deployment.ts';
import { envVarNamesFor, type EnvironmentKey } from './variables.ts';

const two = [
  { host: 's1', port: 26379 },
  { host: 's2', port: 5000 },
];

const ofServer = ['username', 'password', 'passwordFile', 'tls', 'ca', 'cert', 'key', 'servername'] as const;
const keys: readonly EnvironmentKey[] = [
  ...(['name', 'url', 'sentinels', 'sentinelPort', 'host', 'port', 'database'] as const),
  ...(['mapAddress', 'timeoutMs', 'singleNode'] as const),
  ...ofServer.flatMap((key) => [`sentinel.${key}`, `node.${key}`] as const),
];

describe('optionsFromEnv()', () => {
  it.each<[Record<string, string>, RegExp?]>([
    [{ REDIS_SENTINELS: 's1:26379, s2:5000,', REDIS_SENTINEL_NAME: 'mymaster' }],
    [{ REDIS_SENTINEL_HOSTS: 's1,s2:5000\r\n', REDIS_SENTINEL_MASTER_NAME: 'mymaster\r' }],
    [
      { REDIS_SENTINEL_NODES: 's1 s2:5000', REDIS_MASTER_NAME: 'mymaster', REDIS_URL: 'redis://localhost' },
      /^REDIS_URL is ignored/,
    ],
    [
      { REDIS_URL: 'redis+sentinel://s1,s2:5000/mymaster', REDIS_SENTINEL_NAME: 'other' },
      /^REDIS_SENTINEL_NAME is ignored/,
    ],
    [{ REDIS_URL: 'redis+sentinel://s1,s2:5000', REDIS_SENTINEL_NAME: 'mymaster' }],
    [{ REDIS_SENTINELS: 's1:26379; s2:5000;', REDIS_MASTER_NAME: 'mymaster' }],
    [
      { REDIS_URL: 'sentinel://s1;s2:5000/mymaster', SWITCHMASTER_URL: 'redis://localhost' },
      /^SWITCHMASTER_URL is ignored/,
    ],
    [{ SWITCHMASTER_SENTINELS: 's1,s2:5000', SWITCHMASTER_NAME: 'mymaster', REDIS_SENTINELS: 's3' }],
  ])('%o', (env, warning) => {
    if (warning) expectWarnings(warning);
    expect(parseResolverOptions(optionsFromEnv(env))).toMatchObject({
      name: 'mymaster',
      source: { addresses: two },
    });
  });

  it('keeps node and sentinel passwords separate, and treats an empty one as unset', () => {
    const env = {
      REDIS_SENTINELS: 's1',
      REDIS_PASSWORD: 'a',
      REDIS_SENTINEL_PASSWORD: '',
      REDIS_USERNAME: 'app',
    };
    expect(optionsFromEnv(env)).toMatchObject({
      node: { username: 'app', password: 'a' },
      sentinel: undefined,
    });
  });

  it.each([
    { REDIS_URL: 'redis://:secret@localhost/2\r' },
    { SWITCHMASTER_URL: '', REDIS_URL: 'redis://localhost' },
    { REDIS_HOST: 'localhost', REDIS_PORT: '6379' },
    { REDIS_HOST: 'localhost:6379' },
    { REDIS_HOST: 'localhost', REDIS_PORT: 'tcp://10.0.0.1:6379' },
  ])('uses the standalone node of %o if no sentinels are set', (env) => {
    expect(parseResolverOptions(optionsFromEnv(env))).toMatchObject({
      source: { kind: 'node', addresses: [{ host: 'localhost', port: 6379 }] },
    });
  });

  it.each([
    [{ REDIS_HOST: 'redis://localhost' }, '`REDIS_HOST`: expected host'],
    [
      { REDIS_HOST: 'localhost', REDIS_PORT: 'abc' },
      "`REDIS_PORT`: expected a port from 1 to 65535, got 'abc'",
    ],
    [{ REDIS_SENTINELS: 's1', REDIS_SENTINEL_PORT: '0' }, '`REDIS_SENTINEL_PORT`: expected a port'],
    [{ REDIS_SENTINELS: 's1', REDIS_DB: 'two' }, '`REDIS_DB`: expected a database number'],
    [{ REDIS_SENTINELS: 's1', REDIS_TLS: 'maybe' }, '`REDIS_TLS`: expected 1 or 0'],
    [{ REDIS_SENTINELS: 's1', SWITCHMASTER_TIMEOUT_MS: '1.5' }, '`SWITCHMASTER_TIMEOUT_MS`: expected'],
    [{ REDIS_SENTINELS: 's1', SWITCHMASTER_MAP_ADDRESS: 'a' }, '`SWITCHMASTER_MAP_ADDRESS`: expected'],
    [{ REDIS_SENTINELS: 's1:x', REDIS_SENTINEL_PORT: '1' }, '`REDIS_SENTINELS`: expected host'],
    [{ REDIS_SENTINEL_HOSTS: 's1,s2:x', REDIS_DB: '1' }, '`REDIS_SENTINEL_HOSTS[1]`: expected host'],
    [{ REDIS_URL: 'http://s1' }, '`REDIS_URL`: expected a URL'],
    [{ REDIS_HOST: 'r1', SWITCHMASTER_NODE_CA: '/nowhere' }, '`SWITCHMASTER_NODE_CA`: cannot read the file'],
  ])('names the invalid variable: %o', (env, message) => {
    expect(() => optionsFromEnv(env)).toThrow(message);
  });

  it('reads the common variables for port, database and TLS', () => {
    const checked = parseResolverOptions(
      optionsFromEnv({
        REDIS_SENTINEL_HOST: 's1,s2:5000,::1',
        REDIS_SENTINEL_PORT: 'tcp://10.0.0.1:26380',
        REDIS_SENTINEL_NAME: 'mymaster',
        REDIS_DB: '2',
        REDIS_TLS: 'true',
      }),
    );
    expect(checked).toMatchObject({
      source: {
        addresses: [
          { host: 's1', port: 26_380 },
          { host: 's2', port: 5000 },
          { host: '::1', port: 26_380 },
        ],
        server: { tls: {} },
      },
      node: { tls: {} },
      database: 2,
    });
  });

  it('adds REDIS_DB to a URL without a database', () => {
    const databaseOf = (url: string): unknown =>
      parseResolverOptions(optionsFromEnv({ REDIS_URL: url, REDIS_DB: '2' })).database;
    expect(databaseOf('redis+sentinel://s1/mymaster')).toBe(2);
    expect(databaseOf('redis://localhost')).toBe(2);
  });

  it.each([
    'redis-sentinel://s1#m',
    'redis-sentinel://s1?sentinelMasterId=m',
    'redis+sentinel://:a?b#c@s1/m',
  ])('adds REDIS_DB to %s', (REDIS_URL) => {
    const checked = parseResolverOptions(optionsFromEnv({ REDIS_URL, REDIS_DB: '2' }));
    expect(checked).toMatchObject({ name: 'm', database: 2 });
  });

  const body = `${'hunter22'.repeat(8)}\nhunter22`;
  const pem = `-----BEGIN PRIVATE KEY-----\n${body}\n-----END PRIVATE KEY-----\n`;
  it.each([
    ['SWITCHMASTER_NODE_KEY', pem],
    ['SWITCHMASTER_SENTINEL_CERT', JSON.stringify(pem)],
    ['SWITCHMASTER_NODE_CA', btoa(pem)],
    ['SWITCHMASTER_NODE_PASSWORD_FILE', body],
  ])('does not show PEM content from %s', async (name, text) => {
    if (name === 'SWITCHMASTER_SENTINEL_CERT') expectWarnings(/^SWITCHMASTER_SENTINEL_CERT is ignored/);
    const printed = await Promise.resolve({ REDIS_HOST: 'r1', [name]: text })
      .then(optionsFromEnv)
      .catch(inspect);
    expect(printed).toContain(`\`${name}\`: expected the path of a file, got PEM content`);
    expect(printed).not.toMatch(/hunter22|LS0t/);
  });

  it('reads the same variables as the CLI', () => {
    const options = optionsFromEnv({
      SWITCHMASTER_SENTINEL: 's1',
      SWITCHMASTER_NAME: 'mymaster',
      SWITCHMASTER_MAP_ADDRESS: '10.0.0.1:6379=localhost:7001',
      SWITCHMASTER_TIMEOUT_MS: '300',
      SWITCHMASTER_NODE_SERVERNAME: 'redis.internal',
      SWITCHMASTER_SENTINEL_TLS: 'no',
    });
    expect(options).toMatchObject({ commandTimeoutMs: 300, node: { tls: { servername: 'redis.internal' } } });
    expect(options.sentinel).toBeUndefined();
    expect(options.mapAddress?.({ host: '10.0.0.1', port: 6379 })).toEqual({ host: 'localhost', port: 7001 });
  });

  it('accepts the numbers and booleans of a validated configuration', () => {
    const env = { REDIS_HOST: 'r1', REDIS_PORT: 7000, REDIS_DB: 1, REDIS_PASSWORD: 1234, REDIS_TLS: false };
    expect(parseResolverOptions(optionsFromEnv({ ...env, REDIS_USERNAME: null }))).toMatchObject({
      database: 1,
      node: { credentials: { password: '1234' }, tls: undefined },
      source: { addresses: [{ host: 'r1', port: 7000 }] },
    });
  });

  const notPem = fileURLToPath(import.meta.url);
  it.each([
    [{ REDIS_SENTINELS: 's1' }, 'set REDIS_SENTINEL_MASTER_NAME'],
    [{ REDIS_SENTINELS: 's1', REDIS_MASTER_NAME: 'my master' }, '`REDIS_MASTER_NAME`: expected'],
    [{ REDIS_HOST: 'r1', REDIS_PASSWORD: {} as string }, '`REDIS_PASSWORD`: expected a string, a number'],
    [{ REDIS_HOST: 'r1', SWITCHMASTER_NODE_KEY: notPem }, '`SWITCHMASTER_NODE_KEY`: expected'],
  ])('names the variable in the error for %o', (env, message) => {
    expect(() => parseResolverOptions(optionsFromEnv(env))).toThrow(message);
  });

  it.each<[Record<string, string>, object]>([
    [
      { REDIS_URL: 's1,s2:5000', REDIS_MASTER_NAME: 'm', REDIS_DB: '2' },
      { name: 'm', database: 2, source: { kind: 'sentinel', addresses: two } },
    ],
    [
      { REDIS_SENTINELS: 'redis://:pw@s1/2', REDIS_MASTER_NAME: 'm' },
      {
        database: 2,
        node: { credentials: { password: 'pw' } },
        source: { kind: 'sentinel', addresses: [two[0]] },
      },
    ],
    [{ REDIS_SENTINELS: 'redis://r1:7000' }, { source: { kind: 'node' } }],
    [{ REDIS_URL: 'redis://:a@r1', REDIS_PASSWORD: 'b' }, { node: { credentials: { password: 'b' } } }],
  ])('reads %o', (env, expected) => {
    expect(parseResolverOptions(optionsFromEnv(env))).toMatchObject(expected);
  });

  it('names the variables to set if there is no address', () => {
    expect(() => optionsFromEnv({ REDIS_PASSWORD: 'secret' })).toThrow(
      'No Redis address was found in the environment. Set REDIS_SENTINELS',
    );
  });

  it('reads exactly the variables listed in docs/reference/options.md', async () => {
    const page = await readFile(new URL('../../../../docs/reference/options.md', import.meta.url), 'utf8');
    const [table = ''] = /^\| setting +\| variables .*(\n\|.*)+/m.exec(page) ?? [];
    const listed = table.split('\n').flatMap(variablesIn);
    expect(new Set(listed)).toEqual(new Set(keys.flatMap((key) => envVarNamesFor(key))));
  });
});

/** The variables in a table row. It may abbreviate them: "`SWITCHMASTER_NODE_CA`, `_KEY`, and the same with `SENTINEL`". */
function variablesIn(row: string): string[] {
  const written = row.match(/(?<=`)(SWITCHMASTER|REDIS)?_\w+(?=`)/g) ?? [];
  const prefix = written[0]?.replace(/_[A-Z]+$/, '');
  const names = written.map((name) => (name.startsWith('_') ? `${prefix}${name}` : name));
  return row.includes('`SENTINEL`')
    ? names.flatMap((name) => [name, name.replace('NODE', 'SENTINEL')])
    : names;
}
