import { fileURLToPath } from 'node:url';
import { warningsOf } from '@switchmaster/test-support/warnings';
import { describe, expect, it } from 'vitest';
import { parseResolverOptions, parseSetOptions, type ParsedResolverOptions } from '../deployment.ts';
import { optionsFromEnv } from '../environment.ts';

/** Reads `HOST=r1 DB=2` as `REDIS_HOST` and `REDIS_DB`. Other names are written in full. */
function envOf(line: string): Record<string, string> {
  const pairs = line.split(' ').map((pair) => pair.split(/=(.*)/));
  return Object.fromEntries(
    pairs.map(([name = '', value = '']) => [
      /^(SWITCHMASTER|NODE)_|REDIS/.test(name) ? name : `REDIS_${name}`,
      value === 'FILE' ? fileURLToPath(import.meta.url) : value,
    ]),
  );
}

it.each([
  ...['SSL=true', 'TLS_ENABLED=yes', 'USE_TLS=1', 'ENABLE_SSL=on', 'TLS_MODE=required', 'SSL_ENABLE=1'].map(
    (pair) => [`${pair} HOST=r1`, 'Set REDIS_TLS=1'],
  ),
  ...['SCHEME=tls', 'PROTOCOL=rediss', 'SECURE=true', 'TLS_REQUIRED=1', 'REQUIRE_SSL=1'].map((pair) => [
    `${pair} HOST=r1`,
    'Set REDIS_TLS=1',
  ]),
  ['SSL=true HOST=r1 TLS=0', 'Set REDIS_TLS=1'],
  ['SSL=true URL=rediss+sentinel://s1/m SWITCHMASTER_NODE_TLS=0', 'Set REDIS_TLS=1'],
  ...['SSL=true', 'TLS_ENABLED=yes', 'SCHEME=tls', 'SSL=true TLS=0 SWITCHMASTER_NODE_TLS=1'].map((pairs) => [
    `${pairs} SENTINELS=s1 SWITCHMASTER_NODE_CA=FILE`,
    'Set REDIS_TLS=1 .* REDIS_SENTINEL_TLS=0',
  ]),
  ['SWITCHMASTER_TLS=1 SENTINELS=s1 SWITCHMASTER_NODE_TLS=1', 'SWITCHMASTER_SENTINEL_TLS=1'],
  ['SENTINEL_ENABLE_TLS=true SENTINELS=s1 SWITCHMASTER_NODE_TLS=1', 'Set REDIS_SENTINEL_TLS=1'],
  ['TLS_CA_FILE=ca.pem HOST=r1', 'SWITCHMASTER_NODE_CA'],
  ['SSL_CA_CERTS=ca.pem HOST=r1 TLS=1', 'SWITCHMASTER_NODE_CA'],
  ['TLS_CA=ca.pem SENTINELS=s1 TLS=1 SWITCHMASTER_NODE_CA=FILE', 'SWITCHMASTER_SENTINEL_CA'],
  ['TLS_CERT=cert.pem SENTINELS=s1', 'SWITCHMASTER_NODE_CERT'],
  ['SSL_KEY_PATH=key.pem HOST=r1', 'SWITCHMASTER_NODE_KEY'],
  ['USER=app HOST=r1 PASSWORD=secret', 'Set REDIS_USERNAME'],
  ['USERNAME=app HOST=r1 PASSWORD=', 'Set REDIS_PASSWORD too'],
  ['USERNAME=app URL=redis://:secret@r1', 'Set REDIS_PASSWORD too'],
  ['SENTINEL_USERNAME=app SENTINELS=s1', 'Set REDIS_SENTINEL_PASSWORD too'],
  ['PASSWORD_FILE=a HOST=r1', 'SWITCHMASTER_NODE_PASSWORD_FILE'],
  ['SENTINEL_PASSWORD_FILE=a SENTINELS=s1 PASSWORD=secret', 'SWITCHMASTER_SENTINEL_PASSWORD_FILE'],
  ['PASSWORD=secret URL=redis://app:secret@r1', 'Set REDIS_USERNAME as well'],
  ['PASSWORD=secret URL=redis://app@r1', 'Set REDIS_USERNAME as well'],
  [
    'SENTINEL_PASSWORD=b URL=sentinel://s1/m?sentinelUsername=a&sentinelPassword=b',
    'REDIS_SENTINEL_USERNAME',
  ],
  ['DATABASE=2 HOST=r1', 'Set REDIS_DB'],
  ['DB_INDEX=2 HOST=r1', 'Set REDIS_DB'],
  ['CA_CERT=ca.pem HOST=r1', 'SWITCHMASTER_NODE_CA'],
  ['DATABASE=2 HOST=r1 DB=3', 'Set REDIS_DB'],
  ['SENTINEL_DB=3 SENTINELS=s1', 'Set REDIS_DB'],
  ['DB=2 URL=redis+sentinel://s1/m/3', 'The URL in REDIS_URL has another database'],
  ['URL=rediss://r1 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=rediss://r1?ssl_cert_reqs=required SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://:secret@r1 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://app:secret@r1 SENTINELS=s1 PASSWORD=secret', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://r1/3 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://r1/3?connectTimeout=5000 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://r1:6379?timeout=1&db=3 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=redis://r1:6380?ssl=true SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL="rediss://r1" SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=tls://r1:6380 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['URL=tcp://r1:6379?database=2 SENTINELS=s1', 'REDIS_SENTINELS takes precedence'],
  ['SENTINEL_URLS=rediss://s1,rediss://s2 SENTINELS=s1', 'Set REDIS_SENTINEL_TLS'],
  ['SENTINEL_URL=rediss://s1 SENTINELS=s1 SWITCHMASTER_NODE_TLS=1', 'Set REDIS_SENTINEL_TLS'],
  ['SENTINEL_URL=redis+sentinel://s1/m/2 SENTINELS=s1', 'REDIS_DB'],
  ['SENTINEL_TLS_CA_FILE=ca.pem SENTINELS=s1', 'Set REDIS_SENTINEL_TLS=1'],
  ['SENTINEL_USER=app SENTINELS=s1', 'Set REDIS_SENTINEL_USERNAME'],
  ['SWITCHMASTER_TLS=1 SENTINELS=s1', 'Set SWITCHMASTER_NODE_TLS=1 .* SWITCHMASTER_SENTINEL_TLS=1'],
  ['SWITCHMASTER_NODE_SSL=true HOST=r1', 'Set SWITCHMASTER_NODE_TLS=1'],
  ['SWITCHMASTER_SENTINEL_SSL=1 SENTINELS=s1', 'Set SWITCHMASTER_SENTINEL_TLS=1'],
  ['SWITCHMASTER_NODE_CA_FILE=ca.pem HOST=r1', 'Set SWITCHMASTER_NODE_CA'],
  ['SWITCHMASTER_USERNAME=app HOST=r1', 'Set SWITCHMASTER_NODE_USERNAME'],
  ['SWITCHMASTER_DB=3 HOST=r1', 'Set REDIS_DB'],
])('the first variable of %s is refused', (line, advice) => {
  const env = envOf(line);
  const read = (): unknown => optionsFromEnv(env);
  expect(read).toThrow(new RegExp(`^${Object.keys(env)[0]} cannot be applied\\. .*${advice}`));
  expect(read).not.toThrow('secret');
});

describe('the words of a name', () => {
  const read = (name: string, value: string): unknown => optionsFromEnv({ REDIS_HOST: 'r1', [name]: value });

  it.each([
    [
      'true',
      'ENABLE_REDIS_TLS USE_REDIS_SSL USEREDISTLS REDISTLS REDIS_USETLS TLS_REDIS REDIS__SSL__ENABLED',
    ],
    ['true', 'REDIS_DB_TLS REDIS_DATABASE_SSL_ENABLED REDIS_SECURE_TLS REDIS_DB_SECURE REDIS_URL_TLS'],
    ['rediss', 'REDIS_URL_SCHEME REDIS_TLS_SCHEME REDIS_DB_PROTOCOL'],
    ['5', 'REDIS_USE_DB REDIS_DATABASE_INDEX REDIS_DB_NUM REDIS_INDEX_DB REDISDB REDIS_DBINDEX'],
    ['"5"', 'REDIS_DATABASE'],
    ['ca.pem', 'REDIS_CACERT REDIS_CA REDIS_CA_FILE REDIS_SSL_CERTFILE REDIS_SSL_KEYFILE REDIS_CERTIFICATE'],
    ['rediss://r1', 'REDIS_TLS_URL REDIS_URI REDISURL REDIS_DB_URL SECURE_REDIS_URL'],
    ['redis://r1/3', 'REDIS_URI'],
    ['redis://:secret@r1', 'REDIS_URI'],
    ['app', 'REDISUSER REDIS_USER_NAME'],
  ])('%s is refused in %s', (value, names) => {
    for (const name of names.split(' ')) {
      expect(() => read(name, value)).toThrow(`${name} cannot be applied`);
      for (const nothing of ['', ' ', '""']) expect(() => read(name, nothing)).not.toThrow();
    }
  });

  it.each([
    ['another connection', '2', 'REDIS_QUEUE_DB CACHE_REDIS_DB REDIS_USER_DB REDIS_DB_2 DB_INDEX'],
    ['another connection', 'rediss://:a@r2/1', 'REDIS_CACHE_URL BULL_REDIS_URL REDIS_USER_URL DATABASE_URL'],
    [
      'another purpose',
      '1234',
      'REDIS_DB_PASSWORD REDIS_KEY REDIS_DATABASES USE_REDIS REDIS_INDEX REDIS_DB_FILE',
    ],
    ['another purpose', 'a/b', 'REDIS_PASSWORD_PATH REDIS_SECURE_KEY REDIS_KEY_FILE REDIS_SSL_CERT_REQS'],
    ['Kubernetes', 'tcp://10.0.0.1:6379', 'REDIS_TLS_PORT REDIS_DB_PORT REDIS_DB_PORT_6379_TCP'],
    ['Kubernetes', '6380', 'REDIS_SERVICE_PORT_TLS REDIS_TLS_SERVICE_PORT REDIS_DB_SERVICE_PORT'],
    ['Bitnami', 'yes', 'REDIS_TLS_AUTH_CLIENTS REDIS_AOF_ENABLED REDIS_TLS_KEY_FILE_PASS REDIS_TLS_CA_DIR'],
    ['Bitnami', '6379', 'REDIS_TLS_PORT_NUMBER REDIS_PORT_NUMBER REDIS_MASTER_PASSWORD_FILE'],
    ['nothing', 'false', 'ENABLE_REDIS_TLS REDISTLS REDIS_CACERT REDIS_DATABASE_INDEX REDIS_URI'],
    ['nothing', 'redis://localhost:6379/0', 'REDIS_URI REDIS_TLS_URL'],
    ['nothing', 'tcp://localhost:6379', 'REDIS_URI REDIS_URLS REDIS_URL_SCHEME'],
    ['nothing', 'TLSv1.2', 'REDIS_TLS_PROTOCOL'],
    ['nothing', '0', 'REDIS_TLS_DB REDIS_USE_DB'],
  ])('a variable for %s is left alone: %s in %s', (_, value, names) => {
    for (const name of names.split(' ')) expect(warningsOf(() => read(name, value))).toEqual([]);
  });
});

describe('TLS from a variable', () => {
  const parse = (line: string, overrides: object): ParsedResolverOptions =>
    parseResolverOptions({ ...optionsFromEnv(envOf(`MASTER_NAME=m SENTINELS=s1 ${line}`)), ...overrides });

  it('survives a spread that replaces `node` and `sentinel`', () => {
    const overrides = { node: { password: 'a' }, sentinel: { password: 'b' } };
    expect(parse('TLS=1', overrides)).toMatchObject({ node: { tls: {} }, source: { server: { tls: {} } } });
    expect(parse('SWITCHMASTER_NODE_SERVERNAME=r', overrides)).toMatchObject({
      node: { tls: { servername: 'r' }, credentials: { password: 'a' } },
      source: { server: { tls: undefined } },
    });
  });

  it.each([
    ['structuredClone()', structuredClone],
    ['JSON', (options: object): unknown => JSON.parse(JSON.stringify(options))],
  ])('survives a copy with %s', (_, copy) => {
    const options = optionsFromEnv(envOf('MASTER_NAME=m SENTINELS=s1 TLS=1'));
    const { name, node: _node, ...forSet } = copy(options) as typeof options;
    const sentinel = { password: 'b' };
    expect(parseResolverOptions({ ...forSet, name, sentinel, node: { password: 'a' } })).toMatchObject({
      node: { tls: {} },
      source: { server: { tls: {} } },
    });
    expect(parseSetOptions({ ...forSet, sentinels: 's1', sentinel }).server.tls).toEqual({});
  });

  it.each([
    [false, undefined],
    [{ servername: 'own' }, { servername: 'own' }],
  ])('is replaced by `tls: %j`', (tls, expected) => {
    expect(parse('TLS=1', { node: { tls } }).node.tls).toEqual(expected);
  });
});

it('a URL for TLS on another port is selected as the error advises', () => {
  const env = envOf('URL=redis://:a@r1:6379 TLS_URL=rediss://:a@r1:6380');
  expect(() => optionsFromEnv(env)).toThrow('set SWITCHMASTER_URL=$REDIS_TLS_URL.');
  const options = optionsFromEnv({ ...env, SWITCHMASTER_URL: env['REDIS_TLS_URL'] });
  expect(options.sentinels).toBe('rediss://:a@r1:6380');
});

it('one error names all refused variables', () => {
  expect(() => optionsFromEnv(envOf('HOST=r1 SSL=1 USE_TLS=1 DATABASE=2'))).toThrow(
    /^REDIS_SSL, REDIS_USE_TLS cannot .* REDIS_DATABASE cannot /,
  );
});

it.each([
  ['URL=redis://localhost/0 SENTINELS=s1', 'REDIS_URL'],
  ['URL=rediss://:a@r1/2 SENTINELS=s1 TLS=1 PASSWORD=a DB=2', 'REDIS_URL'],
  ['URL=unix:///run/redis.sock SENTINELS=s1', 'REDIS_URL'],
  ['SWITCHMASTER_URL=redis://r1 URL=redis+sentinel://s1/m', 'SWITCHMASTER_URL'],
  ['URL=sentinel://s1/m MASTER_NAME=other SENTINEL_PORT=1', 'REDIS_MASTER_NAME; REDIS_SENTINEL_PORT'],
  ['HOST=r1 SENTINEL_NAME=m SENTINEL_PORT=26379', 'REDIS_SENTINEL_NAME, REDIS_SENTINEL_PORT'],
  ['HOST=r1 SENTINEL_TLS=1 SENTINEL_PASSWORD=a', 'REDIS_SENTINEL_TLS, REDIS_SENTINEL_PASSWORD'],
  ['SENTINELS=redis://r1:6379 MASTER_NAME=m', 'REDIS_MASTER_NAME'],
  ['HOST=r1 TLS=0 SWITCHMASTER_NODE_SERVERNAME=a', 'SWITCHMASTER_NODE_SERVERNAME'],
  ['SENTINELS=s1 SENTINEL_ENABLED=false USE_SENTINEL=0', 'REDIS_SENTINEL_ENABLED, REDIS_USE_SENTINEL'],
  ['SENTINELS=s1 MODE=standalone', 'REDIS_MODE'],
  ['HOST=r1 MODE=sentinel', 'REDIS_MODE'],
  ['HOST=r1 SENTINEL=true SENTINEL_ADDRS=s1', 'REDIS_SENTINEL; REDIS_SENTINEL_ADDRS'],
  ['HOST=r1 SENTINEL_ENDPOINTS=tcp://s1:26379', 'REDIS_SENTINEL_ENDPOINTS'],
  ['HOST=r1 SENTINEL_1_HOST=s1 SENTINEL_PORT_1=26379', 'REDIS_SENTINEL_1_HOST, REDIS_SENTINEL_PORT_1'],
  ['HOST=r1 SENTINEL1=s1:26379 SENTINEL_3_URL=tcp://s3', 'REDIS_SENTINEL1, REDIS_SENTINEL_3_URL'],
  ['SENTINELS=s1,s2 SENTINEL_3=s1:26381', 'REDIS_SENTINEL_3'],
])('%s only causes a warning about %s', (line, names) => {
  const warnings = warningsOf(() => optionsFromEnv(envOf(line)));
  expect(warnings.map((text) => text.split(/ (?:is|are) ignored/)[0]).join('; ')).toBe(names);
});

it.each([
  'HOST=r1 SSL=false TLS_MODE=Disabled DATABASE=0 USER=default USERNAME=default',
  'HOST=r1 SSL= DATABASE= TLS_CA= PASSWORD_FILE= SENTINEL_1_HOST=',
  'URL=rediss://app:a@r1/2 USER=app USERNAME=app DATABASE=2 DB=2 TLS_ENABLED=true',
  'URL=rediss://r1/2 SSL=false TLS=0 DATABASE=0 DB=0',
  'URL=redis://b@r1 PASSWORD=b',
  'URL=redis://default:a@r1 PASSWORD=b',
  'URL=redis://app:a@r1 USERNAME=app PASSWORD=b',
  'URL=sentinel://s1/m SENTINEL_TLS=1 SENTINEL_ENABLE_TLS=1',
  'SENTINELS=s1 SSL=true TLS=1',
  'SENTINELS=s1 SSL=true TLS=1 SENTINEL_TLS=0',
  'SENTINELS=s1 SSL=true SWITCHMASTER_NODE_CA=FILE SWITCHMASTER_SENTINEL_CA=FILE',
  'SENTINELS=s1 TLS_ENABLED=yes SENTINEL_TLS_ENABLED=no SWITCHMASTER_NODE_CA=FILE',
  'URL=rediss+sentinel://s1/m SSL=true',
  'HOST=r1 SSL=true SWITCHMASTER_NODE_CA=FILE',
  'HOST=r1 TLS=1 TLS_MODE=required SCHEME=tls',
  'HOST=r1 SCHEME=tcp PROTOCOL=3 SECURE=false DATABASE=redis',
  'HOST=r1 SSL_ENABLED=false SSL_CA=ca.pem',
  'HOST=r1 TLS=0 TLS_CA=ca.pem',
  'HOST=r1 TLS=1 TLS_CA_FILE=ca.pem NODE_EXTRA_CA_CERTS=ca.pem',
  'SENTINELS=s1 TLS_CA=ca.pem SWITCHMASTER_NODE_CA=FILE',
  'SENTINELS=s1 PASSWORD_FILE=a PASSWORD=a SENTINEL_PASSWORD_FILE=b SENTINEL_PASSWORD=b',
  'SENTINELS=s1 SENTINEL_ENABLED=true MODE=Sentinel SENTINEL_DB=0 SENTINEL_ENABLE_TLS=false',
  'SENTINELS=s1,s2:26380 SENTINEL_1_HOST=s1 SENTINEL_1_PORT=26379 SENTINEL_2=redis://s2:26380/0',
  'HOST=r1 SENTINEL_SSL=true SENTINEL_DB=3 SENTINEL_PASSWORD_FILE=a',
  'HOST=r1 MODE=single SENTINEL_URL=s1',
  'URL=rediss://:a@r1/2 URI=rediss://:a@r1/2 TLS_URL=rediss://:a@r1:6380 CERT=ca.pem',
  'SENTINELS=s1 SENTINEL_TLS_ENABLED=no SENTINEL_TLS_CERT_FILE=a SENTINEL_URL=redis://:a@s1',
  'SENTINELS=s1 TLS=1 SENTINEL_TLS_ENABLED=yes SENTINEL_TLS_CERT_FILE=a SENTINEL_TLS_KEY_FILE=b',
  'HOST=r1 USE_SENTINELS=no SENTINEL_URL=s1 SENTINEL_1_HOST=s1',
  'HOST=r1 SENTINEL_1_PORT=tcp://10.0.0.1:26379 SENTINEL_1_SERVICE_HOST=10.0.0.1',
  'HOST=r1 SENTINEL_SERVICE_HOST=s1 SENTINEL_SERVICE_PORT=26379 SENTINEL_PORT_26379_TCP_ADDR=s1',
])('%s is accepted without a warning', (line) => {
  expect(warningsOf(() => optionsFromEnv(envOf(line)))).toEqual([]);
});

it.each([
  ['SWITCHMASTER_NODE_TLS=0', undefined],
  ['SWITCHMASTER_NODE_TLS=0 TLS=0', undefined],
  ['TLS=0', {}],
])('beside a rediss+sentinel URL and %s, the TLS options of the nodes are %j', (line, tls) => {
  const options = optionsFromEnv(envOf(`URL=rediss+sentinel://s1/m ${line}`));
  expect(parseResolverOptions(options).node.tls).toEqual(tls);
});

it('names the sentinel variables of other programs if there is no address', () => {
  const env = envOf('SENTINEL_1_HOST=s1 SENTINEL_1_PORT=tcp://10.0.0.1:26379 SENTINEL_URL=redis://s1');
  expect(() => optionsFromEnv(env)).toThrow('does not read REDIS_SENTINEL_1_HOST, REDIS_SENTINEL_URL.');
});
