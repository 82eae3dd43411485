import { createPrivateKey } from 'node:crypto';
import dns from 'node:dns';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { inspect } from 'node:util';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { selfSignedCertificate, startCluster } from '@switchmaster/testing';
import { Command } from 'commander';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  addConnectionOptions,
  type ConnectionOptions,
  readAllConnectionOptions,
  readConnectionOptions,
} from '../src/options/connection.ts';
import type { Context } from '../src/terminal/context.ts';
import { aContext } from './program.ts';

const systemLookup = dns.lookup;
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'switchmaster-cli-'));
});
afterAll(() => rm(folder, { recursive: true }));

// A `redis://` URL is dialed to find out whether it names a sentinel, and the host names here are made up.
beforeEach(() => {
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation((host: string, ...rest: unknown[]) => {
    const done = rest.at(-1) as (error: Error) => void;
    if (isIP(host)) Reflect.apply(systemLookup, dns, [host, ...rest]);
    else done(Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' }));
  });
  return () => lookup.mockRestore();
});

async function file(name: string, content: string | object): Promise<string> {
  const path = join(folder, name);
  await writeFile(path, typeof content === 'string' ? content : JSON.stringify(content));
  return path;
}

/** Reads the connection options from flags, an environment and stdin. */
async function read(
  flags: readonly string[],
  env: Context['env'] = {},
  stdin?: string | Buffer,
): Promise<ConnectionOptions> {
  const command = addConnectionOptions(new Command()).exitOverride();
  command.parse(flags, { from: 'user' });
  const { context } = aContext({ env, ...(stdin !== undefined && { stdin: Readable.from([stdin]) }) });
  return await readConnectionOptions(command, context);
}

const minimalFlags = ['-s', 's1:26379,s2', '-n', 'mymaster'];

describe('addresses and name', () => {
  it.each<[string, string[], Record<string, string>, string[] | string, string]>([
    ['flags', minimalFlags, {}, ['s1:26379', 's2:26379'], 'mymaster'],
    [
      'repeated flags',
      ['-s', 's1', '--sentinel', '[::1]:5', '--name', 'm'],
      {},
      ['s1:26379', '[::1]:5'],
      'm',
    ],
    ['a URL', ['-u', 'redis+sentinel://s1,s2/m'], {}, 'redis+sentinel://s1,s2/m', 'm'],
    [
      'the environment',
      [],
      { SWITCHMASTER_SENTINELS: 's1, s2', SWITCHMASTER_NAME: 'm' },
      ['s1:26379', 's2:26379'],
      'm',
    ],
    [
      'a variable that is named after the flag',
      [],
      { SWITCHMASTER_SENTINEL: 's1, s2,\r', SWITCHMASTER_NAME: ' m\r' },
      ['s1:26379', 's2:26379'],
      'm',
    ],
    [
      'a URL in the environment',
      [],
      { SWITCHMASTER_URL: 'redis+sentinel://s1/m' },
      'redis+sentinel://s1/m',
      'm',
    ],
    [
      'flags override the environment',
      minimalFlags,
      { SWITCHMASTER_URL: 'redis+sentinel://s9/mymaster' },
      ['s1:26379', 's2:26379'],
      'mymaster',
    ],
  ])('%s', async (_, flags, env, sentinels, name) => {
    expect(await read(flags, env)).toMatchObject({ sentinels, name });
  });

  it('flags override the environment, which overrides the file', async () => {
    const config = await file('all.json', {
      ...{ name: 'of-file', sentinels: ['s9'], timeoutMs: 900 },
      ...{ sentinel: { username: 'of-file', password: 'p' }, node: { username: 'of-file', password: 'p' } },
    });
    const env = {
      SWITCHMASTER_CONFIG: config,
      SWITCHMASTER_NODE_USERNAME: 'of-env',
      SWITCHMASTER_TIMEOUT_MS: '800',
    };
    const options = await read(['--timeout-ms', '700', '-n', 'of-flag'], env);
    expect(options).toMatchObject({
      ...{ name: 'of-flag', sentinels: ['s9:26379'], connectTimeoutMs: 700, commandTimeoutMs: 700 },
      ...{ sentinel: { username: 'of-file' }, node: { username: 'of-env', password: 'p' } },
    });
  });

  it.each<[string, string[], Record<string, string>, object, object]>([
    [
      'in --url override all others',
      ['-u', 'redis+sentinel://typed:pw/#@s1/m'],
      { SWITCHMASTER_NODE_PASSWORD: 'of-env', SWITCHMASTER_SENTINEL_PASSWORD: 'of-env' },
      { node: { username: 'of-file', password: 'of-file' } },
      { node: { username: undefined, password: undefined }, sentinel: { password: 'of-env' } },
    ],
    [
      'in SWITCHMASTER_URL override those in the file',
      [],
      { SWITCHMASTER_URL: 'redis+sentinel://:of-env@s1/m' },
      { sentinels: ['s1'], node: { username: 'of-file', passwordFile: '/nowhere' } },
      { node: { username: undefined, password: undefined } },
    ],
    [
      'in a variable override those in SWITCHMASTER_URL',
      [],
      { SWITCHMASTER_URL: 'redis+sentinel://:in-url@s1/m', SWITCHMASTER_NODE_PASSWORD: 'beside' },
      {},
      { node: { password: 'beside' } },
    ],
    [
      'from other sources apply if the URL has none',
      ['-u', 'redis+sentinel://s1/m'],
      { SWITCHMASTER_NODE_PASSWORD: 'of-env' },
      { sentinel: { password: 'of-file' } },
      { node: { password: 'of-env' }, sentinel: { password: 'of-file' } },
    ],
  ])('passwords %s', async (_, flags, env, config, expected) => {
    const SWITCHMASTER_CONFIG = await file('below.json', config);
    expect(await read(flags, { ...env, SWITCHMASTER_CONFIG })).toMatchObject(expected);
  });

  it.each<[string, string[], Record<string, string>, string]>([
    [
      'in --url overrides the environment',
      ['-u', 'redis+sentinel://s9/typed'],
      { SWITCHMASTER_NAME: 'm' },
      'typed',
    ],
    [
      'in --name overrides SWITCHMASTER_URL',
      ['-n', 'typed'],
      { SWITCHMASTER_URL: 'redis+sentinel://:pw@s9/m/2' },
      'typed',
    ],
    [
      'in SWITCHMASTER_URL overrides the file',
      [],
      { SWITCHMASTER_URL: 'redis+sentinel://s9/of-env' },
      'of-env',
    ],
    [
      'of a standalone node is always its address',
      ['-u', `redis://${closedAddress}`],
      { SWITCHMASTER_NAME: 'm' },
      closedAddress,
    ],
  ])('a name %s', async (_, flags, env, name) => {
    const SWITCHMASTER_CONFIG = await file('named.json', { name: 'of-file' });
    expect(await read(flags, { ...env, SWITCHMASTER_CONFIG })).toMatchObject({ name });
  });

  it('merges address mappings from all sources', async () => {
    const config = await file('map.json', { mapAddress: { '10.0.0.1:6379': 'localhost:7001' } });
    const { mapAddress } = await read([
      ...minimalFlags,
      '-c',
      config,
      '--map-address',
      '10.0.0.2:6379=localhost:7002',
    ]);
    expect([1, 2, 3].map((i) => mapAddress({ host: `10.0.0.${i}`, port: 6379 }).port)).toEqual([
      7001, 7002, 6379,
    ]);
  });
});

describe('credentials and TLS', () => {
  it('passwords come from files, from lines of stdin and from the environment', async () => {
    const path = await file('password', 'from file\n');
    const env = { SWITCHMASTER_SENTINEL_PASSWORD: 'from env', SWITCHMASTER_NODE_PASSWORD: 'from env' };
    const one = await read([...minimalFlags, '--node-password-file', path], env);
    expect([one.sentinel.password, one.node.password]).toEqual(['from env', 'from file']);
    const both = ['--sentinel-password-file', '-', '--node-password-file', '-'];
    const two = await read([...minimalFlags, ...both], env, 'first\nsecond\n');
    expect([two.sentinel.password, two.node.password]).toEqual(['first', 'second']);
  });

  it('any TLS option turns TLS on', async () => {
    const { cert, key } = selfSignedCertificate();
    const [ca, keyFile] = [await file('ca.pem', cert), await file('key.pem', key)];
    const flags = ['--sentinel-tls', '--node-ca', ca, '--node-cert', ca, '--node-key', keyFile];
    const options = await read([...minimalFlags, ...flags, '--node-servername', 'redis.example']);
    expect(options.sentinel.tls).toEqual({});
    expect(options.node.tls).toEqual({ ca: cert, cert, key, servername: 'redis.example' });
    expect((await read(minimalFlags)).node.tls).toBe(false);
    expect((await read(minimalFlags, { SWITCHMASTER_NODE_TLS: '1' })).node.tls).toEqual({});
  });

  it('paths in a config file are relative to it', async () => {
    await file('beside.txt', 'secret');
    const config = await file('relative.json', { node: { passwordFile: 'beside.txt' } });
    expect((await read([...minimalFlags, '--config', config])).node.password).toBe('secret');
  });
});

describe('a config file for another deployment', () => {
  const settings = { sentinels: ['s1', 's2'], name: 'm', node: { password: 'secret' }, timeoutMs: 7 };
  it.each<[string, object, string[], Record<string, string>, string | undefined]>([
    ['a flag points to other sentinels', settings, ['-s', 's9'], {}, undefined],
    ['--url points to other sentinels', settings, ['-u', 'redis+sentinel://s1,s9/m'], {}, undefined],
    ['the environment points to other sentinels', settings, [], { SWITCHMASTER_SENTINEL: 's9' }, undefined],
    [
      'a flag points to other sentinels than its URL',
      { ...settings, sentinels: undefined, url: 'redis+sentinel://s1/m' },
      ['-s', 's9'],
      {},
      undefined,
    ],
    ['a flag points to one of its sentinels', settings, ['-s', 's2:26379'], {}, 'secret'],
    [
      'a URL in --sentinel points to other sentinels',
      settings,
      ['-s', 'redis+sentinel://s9/m'],
      {},
      undefined,
    ],
    ['--url points to a standalone node', settings, ['-u', 'redis://s9'], {}, undefined],
    ['it has no sentinels', { ...settings, sentinels: undefined }, ['-s', 's9'], {}, 'secret'],
    ['nothing overrides its sentinels', settings, [], {}, 'secret'],
  ])('its password applies only to its own sentinels: %s', async (_, content, flags, env, password) => {
    const config = await file('ours.json', content);
    const options = await read(['-c', config, ...flags], env);
    expect(options.node.password).toBe(password);
    expect(options.commandTimeoutMs).toBe(7);
  });
});

it('address mappings apply only to the sentinels of their file', async () => {
  const mapAddress = { '10.0.0.1:6379': 'localhost:7001' };
  const config = await file('mapped.json', { sentinels: ['s1'], mapAddress });
  const dialled = async (sentinel: string): Promise<number> => {
    const options = await read(['-c', config, '-n', 'm', '-s', sentinel]);
    return options.mapAddress({ host: '10.0.0.1', port: 6379 }).port;
  };
  expect([await dialled('s1'), await dialled('s9')]).toEqual([7001, 6379]);
});

describe('passwords in the environment', () => {
  const sameSource = { SWITCHMASTER_SENTINELS: 's1,s2', SWITCHMASTER_NODE_PASSWORD: 'secret' };
  it.each<[string, Record<string, string>, string[], string | undefined]>([
    ['are dropped if a flag points to other sentinels', sameSource, ['-s', 's9'], undefined],
    ['apply if a flag points to one of the same sentinels', sameSource, ['-s', 's2'], 'secret'],
    [
      'apply if the environment has no sentinels',
      { SWITCHMASTER_NODE_PASSWORD: 'secret' },
      ['-s', 's9'],
      'secret',
    ],
  ])('%s', async (_, env, flags, password) => {
    expect((await read([...flags, '-n', 'm'], env)).node.password).toBe(password);
  });
});

describe('file encodings', () => {
  const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
  it.each<[string, (text: string) => string | Buffer]>([
    ['a byte order mark', (text) => `\ufeff${text}`],
    ['UTF-16, as PowerShell writes it', utf16],
    ['big-endian UTF-16', (text) => utf16(text).swap16()],
    ['CR line endings', (text) => text.replaceAll('\n', '\r')],
    ['CRLF line endings', (text) => text.replaceAll('\n', '\r\n')],
  ])('%s', async (_, write) => {
    const password = join(folder, 'password.txt');
    const config = join(folder, 'saved.json');
    await writeFile(password, write('s3crét\n'));
    await writeFile(config, write('{\n  "name": "m",\n  "sentinels": ["s1"]\n}\n'));
    const options = await read(['-c', config, '--node-password-file', password]);
    expect(options).toMatchObject({ name: 'm', sentinels: ['s1:26379'], node: { password: 's3crét' } });
    const piped = await read([...minimalFlags, '--node-password-file', '-'], {}, write('s3crét\n'));
    expect(piped.node.password).toBe('s3crét');
  });
});

it.each([
  ['Latin-1', Buffer.from('s3crét', 'latin1')],
  ['UTF-16 without a byte order mark', Buffer.from('secret', 'utf16le')],
])('rejects a password file in %s', async (_, bytes) => {
  const path = join(folder, 'encoded.txt');
  await writeFile(path, bytes);
  await expect(read([...minimalFlags, '--node-password-file', path])).rejects.toThrow('save it as UTF-8');
});

it('rejects a sentinel.conf with unbalanced quotes, as Sentinel does', async () => {
  const path = await file('quotes.conf', 'sentinel monitor m 10.0.0.1 6379 2\nrequirepass "secret\n');
  await expect(read(['-c', path])).rejects.toHaveProperty('message', `${path}: unbalanced quotes in line 2`);
});

it.each([
  ['sentinel monitor\u00A0n 10.0.0.1 6379 2', 'line 3 has a no-break space (U+00A0)'],
  ['sentinel auth-pass\u00A0m hunter2', 'line 3 has a no-break space (U+00A0)'],
  ['requirepass hunter2\u00A0', 'line 3 has a no-break space (U+00A0)'],
  ['\u200Brequirepass hunter2', 'line 3 has an invisible character (U+200B)'],
  ['port ${PORT}', "expected a port in line 3, got '${PORT}'. Variables are not expanded"],
  ['sentinel announce-port $PORT', "expected a port in line 3, got '$PORT'"],
])('names the mistake in the line %j of a sentinel.conf', async (line, message) => {
  await file('pasted-common.conf', 'dir /tmp\nloglevel notice\n');
  const path = await file(
    'pasted.conf',
    `include pasted-common.conf\nsentinel monitor m 10.0.0.1 6379 2\n${line}\n`,
  );
  await expect(read(['-c', path])).rejects.toThrow(`${path}: ${message}`);
  await expect(read(['-c', path])).rejects.not.toThrow('hunter2');
});

it('accepts a no-break space in a comment, an empty line or a quoted value of a sentinel.conf', async () => {
  const content = '#\u00A0ours\n\u00A0\nsentinel monitor m 10.0.0.1 6379 2\nrequirepass "a\u00A0b"\n';
  expect((await read(['-c', await file('spaces.conf', content)])).sentinel.password).toBe('a\u00A0b');
});

describe('hand-written config files', () => {
  it.each<[string, string, string]>([
    [
      'comments and trailing commas',
      'json',
      '{ // ours\n"name": "m", /* two */ "sentinels": ["s1", "s2",],\n}',
    ],
    ['sentinels as one string', 'JSON', '{"$schema": "x", "name": " m ", "sentinels": "s1:26379, s2"}'],
    [
      'addresses as objects',
      'json',
      '{"name": "m", "sentinels": [{"host": "s1", "port": "26379"}, {"host": "s2", "port": 26379}]}',
    ],
    ['YAML', 'yaml', '# ours\nname: m\nsentinels:\n  - s1:26379\n  - s2\nnode:\n  tls: yes\n'],
  ])('%s', async (_, extension, content) => {
    const options = await read(['-c', await file(`written.${extension}`, content)]);
    expect(options).toMatchObject({ name: 'm', sentinels: ['s1:26379', 's2:26379'] });
  });

  it('rejects Latin-1, which would change a password', async () => {
    const path = join(folder, 'latin1.json');
    await writeFile(path, Buffer.from('{"node": {"password": "s3crét"}}', 'latin1'));
    await expect(read(['-c', path])).rejects.toThrow('latin1.json: the file is neither UTF-8 nor UTF-16');
  });

  it.each([
    ['{\n"name": "m"\n"url": "hunter2"}', 'JSON', 3],
    ['name: m\n  url: hunter2\n', 'JSON or YAML', 2],
  ])('rejects %j with its line number, without quoting it', async (content, expected, line) => {
    const path = await file('wrong.txt', content);
    const message = `${path}: expected ${expected}, or a sentinel.conf with "sentinel monitor" (line ${line})`;
    await expect(read(['-c', path])).rejects.toHaveProperty('message', message);
  });
});

it.each([
  ['node:\n\tusername: app\n', 'line 2 is indented with a tab'],
  ['name: m\nsentinels:\u00A0s1\ntimeoutMs: 5\n', 'line 2 has a no-break space'],
  ['name: m\nsentinels: &all\n  - *all\n', '`sentinels`: expected a host name'],
])('names the mistake in the YAML %j', async (content, message) => {
  await expect(read(['-c', await file('mistake.yaml', content)])).rejects.toThrow(message);
});

it('accepts a YAML alias that is not circular', async () => {
  const path = await file('alias.yaml', 'sentinel: &login\n  password: secret\nnode: *login\n');
  expect((await read([...minimalFlags, '-c', path])).node.password).toBe('secret');
});

it('one redis:// URL in a list of sentinels may name a sentinel', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  const address = cluster.sentinels.map(({ host, port }) => `${host}:${port}`).join();
  const expected = { name: cluster.name, sentinels: `redis+sentinel://${address}` };
  expect(await read([], { REDIS_SENTINELS: `redis://${address}` })).toMatchObject(expected);
  expect(await read(['-s', `redis://${address}`])).toMatchObject(expected);
});

it('a URL keeps its TLS and credentials in every flag, variable and key', async () => {
  const url = 'rediss+sentinel://app:secret@s1,s2:5000/m?sentinelPassword=other';
  const files = [{ url }, { sentinels: url }, { sentinels: [url] }].map((one, i) =>
    file(`url${i}.json`, one),
  );
  const variables = ['SWITCHMASTER_URL', 'SWITCHMASTER_SENTINEL', 'REDIS_URL', 'REDIS_SENTINELS'];
  const all = await Promise.all([
    ...['-u', '-s'].map((flag) => read([flag, url, '-n', 'm'])),
    ...variables.map((name) => read([], { [name]: url })),
    ...files.map(async (path) => read(['-c', await path])),
  ]);
  for (const options of all)
    expect(options).toMatchObject({ name: 'm', sentinels: url, node: { tls: undefined } });
});

it.each<[string[], Record<string, string>, RegExp]>([
  [[], { REDIS_URL: 'sentinel://app:a@s1/m', REDIS_PASSWORD: 'b' }, /^REDIS_PASSWORD .* --node-username/],
  [['-n', 'm'], { REDIS_SENTINELS: 's1', REDIS_SSL: 'true' }, /^REDIS_SSL cannot be applied/],
  [['-n', 'm'], { REDIS_SENTINELS: 's1', REDIS_URL: 'rediss://r1' }, /^REDIS_URL cannot be applied/],
  [['-n', 'm', '-s', 's1'], { SWITCHMASTER_TLS: '1' }, /^SWITCHMASTER_TLS .* SWITCHMASTER_NODE_TLS=1/],
  [['-n', 'm', '-s', 's1,password=a,ssl=True'], {}, /Write a connection string as a URL/],
  [['-n', 'm', '-s', 's1', '--node-servername', '::1'], {}, /--node-servername.* a host name/],
  [['-n', 'm', '-s', 'redis://s1?ssl=true'], {}, /unknown URL parameter 'ssl'/],
])('%j with %j is refused, because it would not be applied', async (args, env, message) => {
  await expect(read(args, env)).rejects.toThrow(message);
});

it.each<[string[], Record<string, string>]>([
  [['--tls'], { REDIS_SENTINELS: 's1', REDIS_SSL: 'true', REDIS_DATABASE: '2' }],
  [['-s', 's2'], { REDIS_SENTINELS: 's1', REDIS_SSL: 'true' }],
])('%j with %j is accepted', async (args, env) => {
  expect(await read(['-n', 'm', ...args], env)).toMatchObject({ name: 'm' });
});

it.each<[string[], Record<string, string>, string | undefined]>([
  [['-a', 'secret', '--node-tls'], {}, undefined],
  [['--node-servername', 'redis'], { REDISCLI_AUTH: 'secret' }, undefined],
  [['-a', 'secret', '--tls'], {}, 'secret'],
  [[], { REDISCLI_AUTH: 'secret' }, 'secret'],
])('with %j and %j, the password of the sentinels is %s', async (args, env, password) => {
  expect(await read(['-s', 's1', '-n', 'm', ...args], env)).toMatchObject({
    node: { password: 'secret' },
    sentinel: { password },
  });
});

it('the hints name the flags for a password and for nodes without TLS', async () => {
  const { context } = aContext({ env: {} });
  const command = addConnectionOptions(new Command());
  command.parse(['-s', 's1', '-n', 'm', '-a', 'secret', '--node-tls'], { from: 'user' });
  await readConnectionOptions(command, context);
  expect(context.translate('`sentinel.password`; `node.password`; set `node.tls` to false')).toBe(
    '--sentinel-password-file or SWITCHMASTER_SENTINEL_PASSWORD; --pass; pass --no-node-tls',
  );
});

it.each<[string[], Record<string, string>, false | undefined]>([
  [['--no-node-tls'], {}, false],
  [[], { SWITCHMASTER_NODE_TLS: '0' }, false],
  [[], { REDIS_TLS: '0' }, undefined],
])('beside a rediss+sentinel URL, %j and %j set `node.tls` to %s', async (args, env, tls) => {
  expect((await read(args, { REDIS_URL: 'rediss+sentinel://s1/m', ...env })).node.tls).toBe(tls);
});

describe('a sentinel.conf', () => {
  const conf = `# Made by hand
port 26379
dir "/tmp"
SENTINEL monitor mymaster 10.0.0.1 6379 2
sentinel auth-pass mymaster "pass \\"word\\x21"
sentinel auth-user mymaster app
sentinel monitor other 10.0.0.9 6379 2
sentinel known-replica mymaster 10.0.0.2 6379
sentinel known-sentinel mymaster 10.0.1.2 26379 ${'a'.repeat(40)}
sentinel known-sentinel mymaster fe80::1 26380 ${'b'.repeat(40)}
sentinel known-sentinel other 10.0.1.9 26379 ${'c'.repeat(40)}
`;

  it('may include other files', async () => {
    await file('common.conf', 'sentinel auth-pass mymaster included\n');
    const path = await file(
      'including.conf',
      `${conf.replace(/^sentinel auth-pass.*$/m, '')}include common.conf\n`,
    );
    expect((await read(['-c', path, '-n', 'mymaster'])).node.password).toBe('included');
  });

  it('provides the other sentinels and the node credentials', async () => {
    const path = await file('sentinel.conf', conf);
    expect(await read(['-c', path, '-n', 'mymaster'])).toMatchObject({
      name: 'mymaster',
      sentinels: ['10.0.1.2:26379', '[fe80::1]:26380'],
      node: { username: 'app', password: 'pass "word!' },
      sentinel: { password: undefined, tls: false },
    });
  });

  it('provides its own address if it announces one or knows no other sentinel', async () => {
    const announced = `${conf}sentinel announce-ip 10.0.1.1\nrequirepass 'own'\n`;
    const announcing = await read(['-c', await file('told.conf', announced), '-n', 'other']);
    expect(announcing).toMatchObject({
      sentinels: ['10.0.1.1:26379', '10.0.1.9:26379'],
      sentinel: { password: 'own' },
      node: { password: undefined },
    });
    const alone = 'port 5000\r\nsentinel monitor m 127.0.0.1 6379 1\r\n';
    expect((await read(['-c', await file('alone.conf', alone)])).sentinels).toEqual(['127.0.0.1:5000']);
  });

  it.each([
    ['port 0, tls-port 2, tls-replication yes', 2, true, true],
    ['port 1, tls-port 2, tls-replication yes', 2, true, true],
    ['tls-port 2, tls-replication yes, sentinel announce-port 0, sentinel announce-ip ""', 2, true, true],
    ['port 0, tls-port 2, sentinel known-sentinel m 127.0.0.2 0 id', 2, true, false],
    ['port 1, tls-port 2', 1, false, false],
  ])('with "%s" provides port %i, and TLS for sentinels (%s) and nodes (%s)', async (lines, port, ...tls) => {
    const text = `sentinel monitor m 127.0.0.1 6379 1\n${lines.replaceAll(', ', '\n')}`;
    const { sentinels, sentinel, node } = await read(['-c', await file('ports.conf', text)]);
    expect(sentinels).toEqual([`127.0.0.1:${port}`]);
    expect([sentinel.tls, node.tls].map(Boolean)).toEqual(tls);
  });

  it.each(['tls', 'tls-client'])('provides the encrypted key in %s-key-file', async (prefix) => {
    const { cert, key: plain } = selfSignedCertificate();
    const passphrase = 'two words';
    const key = createPrivateKey(plain).export({
      type: 'pkcs8',
      format: 'pem',
      cipher: 'aes-256-cbc',
      passphrase,
    });
    const text = `${conf}tls-replication yes
      tls-key-file unused.pem
      ${prefix}-cert-file ${await file('conf-cert.pem', cert)}
      ${prefix}-key-file ${await file('conf-key.pem', key)}
      ${prefix}-key-file-pass "${passphrase}"`;
    const { sentinel, node } = await read(['-c', await file('encrypted.conf', text), '-n', 'other']);
    for (const { tls } of [sentinel, node]) expect(tls).toEqual({ cert, key, passphrase });
  });

  it('provides the last of two passwords, as Sentinel reads it', async () => {
    const path = await file('twice.conf', `${conf}sentinel auth-pass mymaster last`);
    expect((await read(['-c', path, '-n', 'mymaster'])).node.password).toBe('last');
  });

  it('provides each master with its own settings, and with the same password from stdin', async () => {
    const command = addConnectionOptions(new Command());
    command.parse(['-c', await file('all.conf', conf), '--sentinel-password-file', '-'], { from: 'user' });
    const { context } = aContext({ stdin: Readable.from(['piped\r']) });
    const sentinel = { password: 'piped' };
    expect(await readAllConnectionOptions(command, context)).toMatchObject([
      { name: 'mymaster', sentinel, node: { password: 'pass "word!' } },
      { name: 'other', sentinels: ['10.0.1.9:26379'], sentinel, node: { password: undefined } },
    ]);
  });

  it('names auth-pass in a hint, also if a later master has none', async () => {
    const command = addConnectionOptions(new Command());
    command.parse(['-c', await file('hint.conf', conf)], { from: 'user' });
    const { context } = aContext({ env: {} });
    await readAllConnectionOptions(command, context);
    expect(context.translate('Check `node.password`.')).toMatch(/hint\.conf: `sentinel auth-pass`/);
  });

  it('names the TLS settings before their file, which a hint must not seem to remove', async () => {
    const settings = { name: 'mymaster', sentinels: ['s1'], node: { tls: true } };
    const path = await file('tls-hint.json', JSON.stringify(settings));
    const command = addConnectionOptions(new Command());
    command.parse(['-c', path], { from: 'user' });
    const { context } = aContext({ env: {} });
    await readAllConnectionOptions(command, context);
    expect(context.translate('remove `node.tls`.')).toBe(`remove \`node.tls\` in ${path}.`);
  });

  it('requires --name if it has several masters, and the command takes one', async () => {
    const path = await file('several.conf', conf);
    const message = '--name to be one of its masters, mymaster, other, got';
    await expect(read(['-c', path])).rejects.toThrow('Pass --name with one of: mymaster, other');
    await expect(read(['-c', path, '-n', 'x'])).rejects.toThrow(`${message} 'x'`);
  });

  it('is ignored for another deployment', async () => {
    const SWITCHMASTER_CONFIG = await file('elsewhere.conf', conf);
    const options = await read(['-u', 'redis+sentinel://s9/theirs'], { SWITCHMASTER_CONFIG });
    expect(options).toMatchObject({ name: 'theirs', node: { username: undefined, password: undefined } });
  });

  it('is told apart from broken JSON, which is not quoted', async () => {
    const path = await file('broken.json', '{\n"node": { "password": "hunter2 }');
    await expect(read(['-c', path])).rejects.toThrow(/^(?!.*hunter2).*broken.json: expected JSON/s);
  });
});

describe('errors name the flag, variable or key', () => {
  it.each<[string, string[], Record<string, string>, RegExp]>([
    ['nothing', [], {}, /no sentinel is configured. Use -h <host>/],
    ['both', [...minimalFlags, '-u', 'redis+sentinel://s1/m'], {}, /got both/],
    ['a port', ['-s', 's1:99999', '-n', 'm'], {}, /65535, got 99999/],
    ['a duration', [...minimalFlags, '--timeout-ms', 'soon'], {}, /^--timeout-ms: expected .* 'soon'/],
    [
      'a duration in the environment',
      minimalFlags,
      { SWITCHMASTER_TIMEOUT_MS: '0' },
      /^SWITCHMASTER_TIMEOUT_MS: expected/,
    ],
    [
      'a boolean',
      minimalFlags,
      { SWITCHMASTER_NODE_TLS: 'maybe' },
      /^SWITCHMASTER_NODE_TLS: expected 1 or 0/,
    ],
    ['a mapping', [...minimalFlags, '--map-address', 'a:1'], {}, /^--map-address: expected announced=actual/],
    ['a missing file', [...minimalFlags, '--node-ca', '/nowhere'], {}, /^--node-ca: cannot read/],
    [
      'a missing config file',
      [...minimalFlags, '-c', '/nowhere.json'],
      {},
      /^the config file: .*\/nowhere\.json/,
    ],
  ])('%s', async (_, flags, env, message) => {
    await expect(read(flags, env)).rejects.toThrow(message);
    await expect(read(flags, env)).rejects.toMatchObject({ name: 'UsageError' });
  });

  const broken = { SWITCHMASTER_NODE_USERNAME: 'app' };
  it.each<[string, string[], Record<string, string>, object, string]>([
    ['a sentinel', ['-s', 's1,s2:99999', '-n', 'm'], {}, {}, '--sentinel: expected a port'],
    [
      'a sentinel',
      ['-n', 'm'],
      { SWITCHMASTER_SENTINELS: 's1:0' },
      {},
      'SWITCHMASTER_SENTINELS: expected a port',
    ],
    ['a sentinel', ['-n', 'm'], {}, { sentinels: ['s1', 's 2'] }, '$FILE: `sentinels`: expected host'],
    ['sentinels', ['-n', 'm'], {}, { sentinels: 7 }, '$FILE: `sentinels`: expected one or more'],
    ['a URL', ['-u', 'redis://s1/m'], {}, {}, '--url: expected'],
    ['a URL', [], { SWITCHMASTER_URL: 'redis+sentinel://s1:x/m' }, {}, 'SWITCHMASTER_URL: expected host'],
    ['a URL', [], {}, { url: 'http://s1' }, '$FILE: `url`: expected'],
    ['a name', ['-s', 's1', '-n', 'a b'], {}, {}, '--name: expected'],
    [
      'two names',
      ['-u', 'redis+sentinel://s1/m', '-n', 'other'],
      {},
      {},
      "--name: expected 'm' to match the URL, got 'other'",
    ],
    [
      'a user without a password',
      [...minimalFlags, '--node-username', 'app'],
      {},
      {},
      '--node-password-file or SWITCHMASTER_NODE_PASSWORD: expected a string because --node-username is set',
    ],
    ['a user without a password', minimalFlags, broken, {}, 'because SWITCHMASTER_NODE_USERNAME is set'],
    [
      'a user without a password',
      minimalFlags,
      {},
      { sentinel: { username: 'app' } },
      '--sentinel-password-file or SWITCHMASTER_SENTINEL_PASSWORD: expected a string because $FILE: `sentinel.username`',
    ],
    ['a certificate', [...minimalFlags, '--node-cert', '$FILE'], {}, {}, '--node-cert: expected options'],
    [
      'a certificate',
      [...minimalFlags, '--node-cert', '$FILE'],
      { SWITCHMASTER_NODE_KEY: '$FILE' },
      {},
      '--node-cert, SWITCHMASTER_NODE_KEY: expected options',
    ],
    [
      'a file',
      minimalFlags,
      { SWITCHMASTER_NODE_CA: '/nowhere' },
      {},
      'SWITCHMASTER_NODE_CA: cannot read the file',
    ],
    ['a file', minimalFlags, {}, { node: { key: '/nowhere' } }, '$FILE: `node.key`: cannot read the file'],
    [
      'a password file',
      minimalFlags,
      { SWITCHMASTER_SENTINEL_PASSWORD_FILE: '/dev/null' },
      {},
      'SWITCHMASTER_SENTINEL_PASSWORD_FILE: expected a password',
    ],
    [
      'a duration',
      [...minimalFlags, '--timeout-ms', '99999999999'],
      {},
      {},
      '--timeout-ms: expected at most 2147483647 milliseconds',
    ],
    [
      'a duration',
      minimalFlags,
      { SWITCHMASTER_TIMEOUT_MS: '99999999999' },
      {},
      'SWITCHMASTER_TIMEOUT_MS: expected',
    ],
    ['a mapping', [...minimalFlags, '--map-address', 'a=b:x'], {}, {}, '--map-address: expected host'],
    [
      'a mapping',
      minimalFlags,
      { SWITCHMASTER_MAP_ADDRESS: 'a=b:0' },
      {},
      'SWITCHMASTER_MAP_ADDRESS: expected a port',
    ],
    [
      'one mapping of two',
      [...minimalFlags, '--map-address', 'c=d'],
      {},
      { mapAddress: { a: 'b:0' } },
      '$FILE: `mapAddress`: expected a port',
    ],
  ])('%s, from flags %j, environment %j and config %j', async (_, flags, env, config, message) => {
    const path = await file('given.json', config);
    const named = (text: string): string => text.replaceAll('$FILE', path);
    const variables = Object.entries({ ...env, SWITCHMASTER_CONFIG: path });
    const reading = read(
      flags.map(named),
      Object.fromEntries(variables.map(([key, value]) => [key, named(value)])),
    );
    await expect(reading).rejects.toThrow(named(message));
    await expect(reading).rejects.toMatchObject({
      name: 'UsageError',
      message: expect.not.stringContaining('undefined') as string,
    });
  });

  it.each<[object, RegExp]>([
    [{ nmae: 'm' }, /`nmae`: expected one of name, url/],
    [{ name: 1 }, /`name`: expected a string \(put the number in quotes/],
    [{ node: { tls: 'maybe' } }, /`node.tls`: expected true or false/],
    [{ node: { pass: 'x' } }, /`node.pass`: expected one of username, password/],
    [{ timeoutMs: -1 }, /`timeoutMs`: expected a whole number/],
  ])('a config file with %j', async (content, message) => {
    const config = await file('wrong.json', content);
    await expect(read([...minimalFlags, '-c', config])).rejects.toThrow(message);
  });

  it('does not print a password of the wrong type', async () => {
    const config = await file('secret.json', { node: { password: ['hunter2'] } });
    await expect(read([...minimalFlags, '-c', config])).rejects.toThrow(
      /^(?!.*hunter2).*`node.password`: expected a non-empty string$/,
    );
  });

  const pem = '-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----\n';
  it.each<[string, string[], Record<string, string>, object]>([
    ['--node-key', ['--node-key', pem], {}, {}],
    ['--node-password-file', ['--node-password-file', pem], {}, {}],
    ['the config file', ['--config', pem], {}, {}],
    ['SWITCHMASTER_SENTINEL_KEY', [], { SWITCHMASTER_SENTINEL_KEY: pem }, {}],
    ['`node.key`', [], {}, { node: { key: pem } }],
  ])('does not print PEM content that was passed as %s', async (where, flags, env, config) => {
    const SWITCHMASTER_CONFIG = await file('pem.json', config);
    const printed = await read([...minimalFlags, ...flags], { ...env, SWITCHMASTER_CONFIG }).catch(inspect);
    expect(printed).toContain(`${where}: expected the path of a file, got PEM content`);
    expect(printed).not.toContain('hunter2');
  });

  it('does not read a password from a terminal', async () => {
    const command = addConnectionOptions(new Command());
    command.parse([...minimalFlags, '--node-password-file', '-'], { from: 'user' });
    const { context } = aContext({ stdin: Object.assign(Readable.from([]), { isTTY: true }) });
    await expect(readConnectionOptions(command, context)).rejects.toThrow(
      'cannot read a password from a terminal',
    );
  });
});
