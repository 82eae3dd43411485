import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { selfSignedCertificate } from '@switchmaster/testing';
import { afterAll, expect, it, vi } from 'vitest';
import { withClientDefaults } from '../../src/options/client.ts';
import { createSentinelSet, isSwitchmasterError, optionsFromEnv, type Deployment } from '../../src/index.ts';
import { parseResolverOptions, parseSetOptions } from '../../src/options/deployment.ts';
import { envVarNamesFor, type EnvironmentKey } from '../../src/options/variables.ts';
import { Random } from '@switchmaster/test-support/random';

/*
 * For any mix of URL parts and variables, each one changes the resulting options, is overridden by a precedence that
 * docs/reference/options.md states, or is named in a message.
 */

const folder = mkdtempSync(join(tmpdir(), 'settings-'));
const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
afterAll(() => {
  warn.mockRestore();
  rmSync(folder, { recursive: true });
});

function file(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

/** Two values for a setting. An input is applied if exchanging them changes the result. */
type Values = readonly [string, string];

const pem = selfSignedCertificate();
const pemFiles = (key: 'ca' | 'cert' | 'key'): Values => [
  file(key, pem[key]),
  file(`${key}2`, `${pem[key]}\n`),
];
const serverValues = (kind: string): [string, Values][] => [
  [`${kind}.username`, [`${kind}-user`, 'other-user']],
  [`${kind}.password`, [`${kind}-secret`, 'other-secret']],
  [`${kind}.passwordFile`, [file(kind, `${kind}-file-secret`), file('other', 'other-file-secret')]],
  [`${kind}.tls`, ['1', '0']],
  [`${kind}.servername`, ['a.test', 'b.test']],
  ...(['ca', 'cert', 'key'] as const).map((key): [string, Values] => [`${kind}.${key}`, pemFiles(key)]),
];
const settings = new Map([
  ['name', ['orders', 'carts']],
  ['sentinels', ['s1,s2:5000', '["s3","s4"]']],
  ['sentinelPort', ['26380', '26381']],
  ['host', ['r1', 'r2']],
  ['port', ['6380', '6381']],
  ['database', ['1', '2']],
  ['mapAddress', ['10.0.0.1:6379=a:1', '10.0.0.1:6379=b:1']],
  ['timeoutMs', ['300', '400']],
  ...serverValues('sentinel'),
  ...serverValues('node'),
] as [EnvironmentKey, Values][]);
const variables = new Map(
  [...settings].flatMap(([key, values]) => envVarNamesFor(key).map((name) => [name, values] as const)),
);

const urlParts = new Map<string, Values>([
  ['secure', ['s', '']],
  ['scheme', ['+sentinel', '']],
  ['username', ['url-user', 'url-other']],
  ['password', ['url@secret', 'url-secret%2F']],
  ['hosts', ['u1', 'u1:7000,[::1]']],
  ['second', ['u2', 'u3']],
  ['name', ['users', 'jobs']],
  ['db', ['3', '4']],
  ['family', ['6', '0']],
  ['sentinelUsername', ['query-user', 'query-other']],
  ['sentinelPassword', ['query@secret', 'query+secret']],
  ['unknownParameter', ['unknown-secret', 'unknown-secret-2']],
]);

/** Values by the name of a variable or of a part of the URL. */
type Mix = Readonly<Record<string, string>>;

function urlOf(mix: Mix): string {
  const { secure = '', scheme = '', username = '', password, hosts, second, name, db } = mix;
  const login = password === undefined ? '' : `${username}:${password}@`;
  const query = ['family', 'sentinelUsername', 'sentinelPassword', 'unknownParameter']
    .flatMap((key) => (key in mix ? `${key}=${mix[key]}` : []))
    .join('&');
  const path = [name, db].filter(Boolean).join('/');
  return [hosts, second]
    .filter(Boolean)
    .map((one) => `redis${secure}${scheme}://${login}${one}/${path}?${query}`)
    .join(',');
}

function generate(random: Random): { mix: Mix; urlVariable: string } {
  const hasUrl = !random.oneIn(3);
  const isSentinelUrl = random.oneIn(2);
  const isWanted = (part: string): boolean => {
    if (part === 'hosts' || part === 'scheme') return true;
    if (part === 'unknownParameter' || (!isSentinelUrl && /^(name|sentinel)/.test(part)))
      return random.oneIn(20);
    return random.oneIn(part === 'sentinelUsername' ? 5 : 2);
  };
  // TLS settings are rare because checking them is slow.
  const odds = (name: string): number =>
    /_(TLS|CA|CERT|KEY|SERVERNAME)$/.test(name) ? 30 : /_(NAME|HOST)$/.test(name) ? 5 : 10;
  const names = [...variables.keys()].filter((name) => random.oneIn(odds(name)));
  const parts = hasUrl ? [...urlParts.keys()].filter(isWanted) : [];
  const entries = [...names, ...parts].map((input) => [input, valuesOf(input)[random.between(0, 1)] ?? '']);
  const mix = Object.fromEntries(entries) as Record<string, string>;
  if (hasUrl) mix['scheme'] = isSentinelUrl ? '+sentinel' : '';
  if (!('password' in mix)) delete mix['username'];
  return { mix, urlVariable: random.pick(envVarNamesFor('url')) ?? '' };
}

function valuesOf(input: string): Values {
  return variables.get(input) ?? urlParts.get(input) ?? ['', ''];
}

function evaluate(mix: Mix, urlVariable: string): { options?: string; messages: string } {
  warn.mockClear();
  try {
    const parsed = parseResolverOptions(
      optionsFromEnv({ ...mix, [urlVariable]: 'hosts' in mix ? urlOf(mix) : '' }),
    );
    const options = JSON.stringify([parsed, parsed.mapAddress({ host: '10.0.0.1', port: 6379 })]);
    return { options, messages: warn.mock.calls.map(([message]) => message).join('\n') };
  } catch (error) {
    if (!isSwitchmasterError(error) || error.code !== 'INVALID_OPTION') throw error;
    return { messages: error.message };
  }
}

/** The precedences of docs/reference/options.md. */
function isOverridden(input: string, mix: Mix): boolean {
  const isSet = (key: EnvironmentKey): boolean => envVarNamesFor(key).some((name) => name in mix);
  const hasPassword = (kind: 'node' | 'sentinel'): boolean =>
    isSet(`${kind}.password`) || isSet(`${kind}.passwordFile`);
  const keys = [...settings.keys()].filter((key) => envVarNamesFor(key).includes(input));
  const losesTo = (key: EnvironmentKey): boolean => {
    const [kind, field] = key.split('.') as ['node' | 'sentinel', string?];
    if (envVarNamesFor(key).find((name) => name in mix) !== input) return true;
    if (key === 'host' || key === 'port') return isSet('sentinels') || 'hosts' in mix;
    if (field === 'password') return isSet(`${kind}.passwordFile`);
    // Either the variable or the scheme turns TLS on.
    return field === 'tls' && mix['secure'] === 's';
  };
  if (keys.some(losesTo)) return true;
  if (input === 'username') return hasPassword('node') && isSet('node.username');
  if (input === 'password') return hasPassword('node');
  if (input === 'secure')
    return [...envVarNamesFor('node.tls')].some((name) => mix[name] === '1') || hasCertificates(mix);
  return input.startsWith('sentinel') && hasPassword('sentinel');
}

const hasCertificates = (mix: Mix): boolean =>
  Object.keys(mix).some((name) => /NODE_(CA|CERT|KEY|SERVERNAME)$/.test(name));

/** What became of each input of a mix, or of the whole mix if it is refused. */
function outcomesOf(mix: Mix, urlVariable: string): [input: string, outcome: string][] {
  const { options, messages } = evaluate(mix, urlVariable);
  if (messages.includes('secret')) return [[messages, 'shows a password']];
  if (options === undefined)
    return [[messages, /(REDIS|SWITCHMASTER)_[A-Z]/.test(messages) ? 'refused' : 'names no variable']];
  return Object.entries(mix).map(([input, value]) => {
    const other = valuesOf(input).find((one) => one !== value) ?? '';
    if (evaluate({ ...mix, [input]: other }, urlVariable).options !== options) return [input, 'applied'];
    const name = urlParts.has(input) ? urlVariable : input;
    const subject = /^(sentinelU|u)sername$/.test(input) ? name : `(?<!username in )${name}`;
    if (new RegExp(`\\b${subject}\\b[A-Z_, ]* (is|are) ignored`).test(messages)) return [input, 'named'];
    return [input, isOverridden(input, mix) ? 'overridden' : 'dropped'];
  });
}

it('every URL part and variable is applied, overridden as documented, or named', () => {
  const allowed = ['applied', 'overridden', 'named', 'refused'];
  const results = Array.from({ length: 150 }, (_, seed) => {
    const { mix, urlVariable } = generate(new Random(seed));
    return outcomesOf(mix, urlVariable).map(([input, outcome]) => ({ seed, mix, input, outcome }));
  }).flat();

  expect(results.filter(({ outcome }) => !allowed.includes(outcome)).slice(0, 3)).toEqual([]);
  expect(new Set(results.map(({ outcome }) => outcome))).toEqual(new Set(allowed));
});

const urlMixes = Array.from({ length: 150 }, (_, seed) => generate(new Random(seed)).mix).filter(
  (mix) => 'hosts' in mix,
);

function parsedOrRefused(deployment: () => Deployment): unknown {
  try {
    return parseResolverOptions(deployment());
  } catch (error) {
    if (!isSwitchmasterError(error) || error.message.includes('secret')) throw error;
    return error.code;
  }
}

// Every adapter passes its argument through `withClientDefaults()`.
it.each<[string, (url: string) => Deployment, 'sentinels only'?]>([
  ['`url`', (url) => ({ url })],
  ['`nodes`', (url) => ({ nodes: url })],
  ['an adapter', (url) => withClientDefaults(url, {})],
  ['`url` of an adapter', (url) => withClientDefaults({ url }, {})],
  ['REDIS_URL', (url) => optionsFromEnv({ REDIS_URL: url })],
  ['`sentinels`', (url) => ({ sentinels: url }), 'sentinels only'],
  ['an array in `sentinels`', (url) => ({ sentinels: url.split(',') }), 'sentinels only'],
  ['REDIS_SENTINELS', (url) => optionsFromEnv({ REDIS_SENTINELS: url }), 'sentinels only'],
])('a URL means the same in %s as in createResolver()', (_, pass, only) => {
  for (const url of urlMixes.filter((mix) => !only || mix['scheme']).map(urlOf))
    expect([url, parsedOrRefused(() => pass(url))]).toEqual([url, parsedOrRefused(() => url)]);
});

it('a URL means the same in a sentinel set, except for the parts that it refuses or warns about', async () => {
  const urls = urlMixes
    .map((mix) => urlOf({ ...mix, scheme: '+sentinel', name: 'users', db: '' }))
    .filter((url) => parsedOrRefused(() => url) !== 'INVALID_OPTION');
  const mapAddress = (): never => {
    throw new Error('This test opens no connection.');
  };
  expect(urls.length).toBeGreaterThan(50);
  warn.mockClear();
  for (const url of urls) {
    const { node, source } = parseResolverOptions(url);
    await using sentinels = createSentinelSet({ sentinels: url, mapAddress });
    expect(parseSetOptions({ sentinels: url })).toMatchObject(source);
    expect(parseResolverOptions({ name: 'users', sentinels }).node).toEqual({ ...node, credentials: {} });
  }
  const messages = warn.mock.calls.map(([message]) => message).join('\n');
  for (const part of ["master name 'users'", 'username and password']) expect(messages).toContain(part);
  expect(() => parseSetOptions({ sentinels: 'redis+sentinel://u1/users/3' })).toThrow('database 3');
});
