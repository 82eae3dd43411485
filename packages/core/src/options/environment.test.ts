import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { describe, expect, it, vi } from 'vitest';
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
  ...(['mapAddress', 'timeoutMs'] as const),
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

  it('prefers the database of a URL', () => {
    expectWarnings(/^REDIS_DB is ignored/);
    const databaseOf = (url: string): unknown =>
      parseResolverOptions(optionsFromEnv({ REDIS_URL: url, REDIS_DB: '2' })).database;
    expect(databaseOf('redis+sentinel://s1/mymaster/3')).toBe(3);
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

  it.each<[Record<string, string>, string | undefined, object]>([
    [
      { REDIS_SENTINELS: 's1', REDIS_MASTER_NAME: 'm', REDIS_URL: 'rediss://:secret@r1/3' },
      'REDIS_URL is ignored, because REDIS_SENTINELS is set.',
      { database: undefined, node: { credentials: {}, tls: undefined } },
    ],
    [
      { REDIS_HOST: 'r1', REDIS_SENTINEL_NAME: 'm', REDIS_SENTINEL_PORT: '26379' },
      'REDIS_SENTINEL_NAME, REDIS_SENTINEL_PORT are ignored, because REDIS_HOST names a standalone node.',
      { source: { kind: 'node', addresses: [{ host: 'r1', port: 6379 }] } },
    ],
    [
      { SWITCHMASTER_URL: 'redis://r1', REDIS_URL: 'redis+sentinel://s1/m' },
      'SWITCHMASTER_URL is ignored, because REDIS_URL is set.',
      { name: 'm' },
    ],
    [{ REDIS_URL: 'redis://r1/2', REDIS_DB: '2', REDIS_TLS: '1', REDIS_USERNAME: 'default' }, undefined, {}],
    [
      { REDIS_URL: 'rediss+sentinel://s1/m', SWITCHMASTER_NODE_TLS: '0' },
      undefined,
      { node: { tls: undefined } },
    ],
    [
      { REDIS_URL: 's1,s2:5000', REDIS_MASTER_NAME: 'm', REDIS_DB: '2' },
      undefined,
      { name: 'm', database: 2, source: { kind: 'sentinel', addresses: two } },
    ],
    [
      { REDIS_SENTINELS: 'redis://:pw@s1/2', REDIS_MASTER_NAME: 'm' },
      undefined,
      {
        database: 2,
        node: { credentials: { password: 'pw' } },
        source: { kind: 'sentinel', addresses: [two[0]] },
      },
    ],
    [{ REDIS_SENTINELS: 'redis://r1:7000' }, undefined, { source: { kind: 'node' } }],
    [
      { REDIS_SENTINELS: 'redis://r1:6379', REDIS_MASTER_NAME: 'm' },
      'REDIS_MASTER_NAME is ignored, because REDIS_SENTINELS names a standalone node.',
      { source: { kind: 'node' } },
    ],
    [
      { REDIS_URL: 'redis://app:a@r1', REDIS_PASSWORD: 'b' },
      "The node username in REDIS_URL is ignored, because REDIS_PASSWORD replaces the URL's credentials.",
      { node: { credentials: { username: undefined, password: 'b' } } },
    ],
    [
      { REDIS_URL: 'sentinel://s1/m?sentinelUsername=app&sentinelPassword=a', REDIS_SENTINEL_PASSWORD: 'b' },
      "The sentinel username in REDIS_URL is ignored, because REDIS_SENTINEL_PASSWORD replaces the URL's credentials.",
      {},
    ],
    [
      { REDIS_URL: 'redis://app@r1', REDIS_PASSWORD: 'b' },
      "The node username in REDIS_URL is ignored, because REDIS_PASSWORD replaces the URL's credentials.",
      {},
    ],
    [{ REDIS_URL: 'redis://b@r1', REDIS_PASSWORD: 'b' }, undefined, {}],
    [{ REDIS_URL: 'redis://default:a@r1', REDIS_PASSWORD: 'b' }, undefined, {}],
    [{ REDIS_URL: 'redis://app:a@r1', REDIS_USERNAME: 'app', REDIS_PASSWORD: 'b' }, undefined, {}],
    [
      { REDIS_HOST: 'r1', REDIS_USER: 'app' },
      'REDIS_USER is ignored, because the variable for this setting is REDIS_USERNAME.',
      {},
    ],
    [
      { REDIS_HOST: 'r1', REDIS_DATABASE: '2' },
      'REDIS_DATABASE is ignored, because the variable for this setting is REDIS_DB.',
      { database: undefined },
    ],
    [
      { REDIS_HOST: 'r1', REDIS_TLS_ENABLED: 'yes' },
      'REDIS_TLS_ENABLED is ignored, because the variable for this setting is REDIS_TLS.',
      { node: { tls: undefined } },
    ],
    [
      { REDIS_URL: 'rediss://app:a@r1/2', REDIS_USER: 'app', REDIS_DATABASE: '2', REDIS_TLS_ENABLED: 'true' },
      undefined,
      {},
    ],
    ...Object.entries({
      'REDIS_SENTINEL_ENABLED=false': 'REDIS_SENTINELS names sentinels',
      'REDIS_SENTINEL_ENABLED=true': undefined,
      'REDIS_USE_SENTINEL=0': 'REDIS_SENTINELS names sentinels',
      'REDIS_MODE=standalone': 'REDIS_SENTINELS names sentinels',
      'REDIS_MODE=Sentinel': undefined,
      'REDIS_SENTINEL_DB=3': 'the variable for this setting is REDIS_DB',
      'REDIS_SENTINEL_DB=0': undefined,
      'REDIS_ENABLE_TLS=true': 'the variable for this setting is REDIS_TLS',
      'REDIS_SSL=1': 'the variable for this setting is REDIS_TLS',
      'REDIS_SENTINEL_ENABLE_TLS=true': 'the variable for this setting is REDIS_SENTINEL_TLS',
      'REDIS_SENTINEL_ENABLE_TLS=false': undefined,
    }).map(([line, reason]): [Record<string, string>, string | undefined, object] => {
      const [name = '', value = ''] = line.split('=');
      return [
        { REDIS_SENTINELS: 's1', REDIS_MASTER_NAME: 'm', [name]: value },
        reason && `${name} is ignored, because ${reason}.`,
        {
          source: { kind: 'sentinel' },
          database: undefined,
          node: { tls: undefined },
        },
      ];
    }),
    [
      { REDIS_HOST: 'r1', REDIS_MODE: 'sentinel' },
      'REDIS_MODE is ignored, because REDIS_HOST names a standalone node.',
      { source: { kind: 'node' } },
    ],
    [{ REDIS_URL: 'rediss://r1/2', REDIS_SENTINEL_SSL: 'false', REDIS_SENTINEL_DB: '0' }, undefined, {}],
    [
      { REDIS_HOST: 'r1', REDIS_SENTINEL_ENABLED: 'true' },
      'REDIS_SENTINEL_ENABLED is ignored, because REDIS_HOST names a standalone node.',
      {},
    ],
    [{ REDIS_HOST: 'r1', REDIS_MODE: 'single', REDIS_SENTINEL_ENABLED: 'false' }, undefined, {}],
    [
      { REDIS_URL: 'sentinel://s1/m', REDIS_SENTINEL_TLS: '1', REDIS_SENTINEL_ENABLE_TLS: '1' },
      undefined,
      {},
    ],
  ])('warns about %o: %s', (env, message, expected) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    expect(parseResolverOptions(optionsFromEnv(env))).toMatchObject(expected);
    expect(warn.mock.calls.map(([text]) => String(text).split(/(?<=\.) /)[0])).toEqual(
      message ? [message] : [],
    );
  });

  it.each([
    ['SENTINEL_ENDPOINTS=tcp://s1:26379 SENTINEL_SERVICE=m', true],
    ['SENTINEL=true SENTINEL_ADDRS=s1', true],
    ['TLS_MODE=required TLS_CA_FILE=ca.pem', true],
    ['SSL_CA_CERTS=ca.pem', true],
    ['SSL_ENABLED=true', true],
    ['TLS_ENABLE=1', true],
    ['SENTINEL_MODE=true', true],
    ['SENTINEL_1_HOST=s1 SENTINEL_1_PORT=26379 SENTINEL_2_HOST=s2', true],
    ['SENTINEL_HOST_1=s1 SENTINEL_PORT_1=26379', true],
    ['SENTINEL_HOSTS_1=s1 SENTINEL_NODE2_HOST=s2 SENTINEL_NODE_3=s3', true],
    ['SENTINEL1=s1:26379 SENTINEL2_HOST=s2 SENTINEL_3_URL=tcp://s3 SENTINEL_HOST4=s4', true],
    ['SENTINEL_HOST_PORT_PAIRS=s1:26379 SENTINEL_MASTER_SET=m', true],
    ['PASSWORD_FILE=/run/secrets/redis', true],
    ['SENTINEL_PASSWORD_FILE=/run/secrets/redis', false],
    ['SENTINEL_ENABLED=false SENTINEL_1_HOST=s1', false],
    ['SENTINEL_1_HOST= PASSWORD_FILE=', false],
    [
      'SENTINEL_1_PORT=tcp://10.0.0.1:26379 SENTINEL_1_SERVICE_HOST=10.0.0.1 SENTINEL_1_SERVICE_PORT=26379',
      false,
    ],
    ['SENTINEL_1_PORT_26379_TCP_PORT=26379 SENTINEL_1_PORT_26379_TCP_ADDR=10.0.0.1', false],
    ['SSL_ENABLED=false SSL_CA=ca.pem', false],
    ['ENABLE_SSL=false SSL_CA=ca.pem', false],
    ['TLS_ENABLE=0 TLS_CA=ca.pem', false],
    ['TLS=1 SSL_ENABLED=false', false],
    ['SENTINEL_MODE=false SENTINEL_URL=s1', false],
    ['USE_SENTINELS=no SENTINEL_URL=s1', false],
    ['SENTINEL_URL= TLS_CA=', false],
    ['SENTINEL=false SENTINEL_URL=s1', false],
    ['SENTINEL_ENABLED=0 SENTINEL_URL=s1', false],
    ['MODE=standalone SENTINEL_URL=s1', false],
    ['SENTINELS=s1 SENTINEL=false', false],
    ['SENTINELS=s1 SENTINEL=true', false],
    ['TLS_MODE=Disabled TLS_CA=ca.pem', false],
    ['TLS=0 TLS_CA=ca.pem', false],
    ['TLS=1 TLS_MODE=required', false],
    ['SENTINEL_SERVICE_HOST=s1 SENTINEL_SERVICE_PORT=26379 SENTINEL_PORT_26379_TCP_ADDR=s1', false],
  ])('only warns about the REDIS_ variables %s: %s', (line, warns) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    const pairs = line.split(' ').map((pair) => `REDIS_${pair}`.split('=') as [string, string]);
    const options = optionsFromEnv({ REDIS_HOST: 'r1', ...Object.fromEntries(pairs) });
    const named = warn.mock.calls.map(([text]) => String(text).split(/ (?:is|are) ignored/)[0]);
    expect(named.join(', ')).toBe(warns ? pairs.map(([name]) => name).join(', ') : '');
    const supported = pairs.filter(([name]) => ['REDIS_SENTINELS', 'REDIS_TLS'].includes(name));
    expect(options).toEqual(optionsFromEnv({ REDIS_HOST: 'r1', ...Object.fromEntries(supported) }));
  });

  it.each<[Record<string, string>, string?]>([
    [{ REDIS_TLS_CA_FILE: 'ca.pem' }, 'SWITCHMASTER_NODE_CA.'],
    [{ REDIS_TLS_CA_FILE: 'ca.pem', REDIS_TLS: '1' }, 'SWITCHMASTER_NODE_CA.'],
    [{ REDIS_SSL_KEY_PATH: 'key.pem' }, 'SWITCHMASTER_NODE_KEY.'],
    [
      { REDIS_TLS_CERT: 'cert.pem', REDIS_SENTINELS: 's1' },
      'SWITCHMASTER_NODE_CERT, and SWITCHMASTER_SENTINEL_CERT for the sentinels.',
    ],
    [{ REDIS_TLS_CA_FILE: 'ca.pem', REDIS_TLS: '1', NODE_EXTRA_CA_CERTS: 'ca.pem' }],
  ])('names the variable that applies the file in %o', (env, advice) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    optionsFromEnv({ REDIS_HOST: 'r1', ...env });
    const advised = warn.mock.calls.map(([text]) => String(text).split('this setting is ')[1]);
    expect(advised).toEqual(advice ? [advice] : []);
  });

  it.each<[Record<string, string>, string?]>([
    [{ REDIS_SENTINEL_1_HOST: 's1', REDIS_SENTINEL_1_PORT: '26379', REDIS_SENTINEL_2: 'redis://s2:26380/0' }],
    [{ REDIS_SENTINEL_3_HOST: 's3' }, 'REDIS_SENTINELS.'],
    [{ REDIS_SENTINEL_3: 's1:26381' }, 'REDIS_SENTINELS.'],
    [{ REDIS_PASSWORD_FILE: 'a' }, 'SWITCHMASTER_NODE_PASSWORD_FILE.'],
    [{ REDIS_PASSWORD_FILE: 'a', REDIS_PASSWORD: 'secret' }],
    [{ REDIS_SENTINEL_PASSWORD_FILE: 'a', REDIS_PASSWORD: 'secret' }, 'SWITCHMASTER_SENTINEL_PASSWORD_FILE.'],
    [{ REDIS_SENTINEL_PASSWORD_FILE: 'a', REDIS_SENTINEL_PASSWORD: 'secret' }],
  ])('beside a list of sentinels, warns about %o only if it is not in effect', (env, advice) => {
    using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    optionsFromEnv({ REDIS_SENTINELS: 's1,s2:26380', ...env });
    const advised = warn.mock.calls.map(([text]) => String(text).split('this setting is ')[1]);
    expect(advised).toEqual(advice ? [advice] : []);
  });

  it('names the unsupported variables if there is no address', () => {
    const env = {
      REDIS_SENTINEL_1_HOST: 's1',
      REDIS_SENTINEL_1_PORT: 'tcp://10.0.0.1:26379',
      REDIS_SENTINEL_URL: 'redis://:secret@s1',
      REDIS_PASSWORD_FILE: 'a',
    };
    expect(() => optionsFromEnv(env)).toThrow(
      'or REDIS_HOST. REDIS_SENTINEL_1_HOST, REDIS_SENTINEL_URL, REDIS_PASSWORD_FILE are ignored',
    );
  });

  it('names the variables to set if there is no address', () => {
    expect(() => optionsFromEnv({ REDIS_PASSWORD: 'secret' })).toThrow(
      'No Redis address was found in the environment. Set REDIS_SENTINELS',
    );
  });

  it('reads exactly the variables listed in docs/options.md', async () => {
    const page = await readFile(new URL('../../../../docs/options.md', import.meta.url), 'utf8');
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
