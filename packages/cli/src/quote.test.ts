import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { splitArgs } from './connection/sentinel-conf.ts';
import { escapeGlob, printable, printableJson, quote } from './quote.ts';

const hostile = [
  'mymaster',
  '',
  'two words',
  `it's "quoted" \\ twice \\x41`,
  '$(reboot); `reboot` & | > file',
  'line\nSHUTDOWN NOSAVE\r\n',
  '\u001B[2J\u0007\u009B31m',
  'right \u202Etfel ot\u2066 \u200F',
  '5000 and SHUTDOWN NOSAVE on every node',
  '~*? #!-',
  'Grüße 日本 🎉',
];

describe('a text from outside', () => {
  it.each(hostile)('is one word in a shell: %j', (text) => {
    const shown = execFileSync('bash', ['-c', `printf '[%s]' ${quote(text, 'shell')}`], { encoding: 'utf8' });
    expect(shown).toBe(`[${text}]`);
  });

  it.each(hostile)('is one word in redis-cli and in a configuration file: %j', (text) => {
    expect(splitArgs(`set ${quote(text, 'config')} end`)).toEqual(['set', text, 'end']);
    expect(quote(text, 'redis-cli')).toBe(quote(text, 'config'));
  });

  it.each(hostile)('moves nothing and hides nothing in a terminal: %j', (text) => {
    for (const place of ['terminal', 'shell', 'redis-cli'] as const)
      expect(quote(text, place)).not.toMatch(/[\p{Cc}\u{200B}-\u{200F}\u{202A}-\u{202E}\u{2066}-\u{2069}]/u);
  });

  it('stays as it is where it is harmless', () => {
    for (const text of ['mymaster', '10.0.0.1:6379', 'fe80::1%eth0'])
      for (const place of ['terminal', 'shell', 'redis-cli'] as const) expect(quote(text, place)).toBe(text);
    expect(quote('Grüße 日本 🎉', 'terminal')).toBe('Grüße 日本 🎉');
  });
});

it('keeps our colours and line ends, and nothing else that a terminal acts upon', () => {
  const ours = '\u001B[1mname\u001B[22m\n\u001B[31mdown\u001B[39m';
  expect(printable(ours)).toBe(ours);
  expect(printable('\u001B[8mhidden\u001B[2J\r')).toBe(String.raw`\x1b[8mhidden\x1b[2J\x0d`);
});

it('is the same value as JSON', () => {
  const json = printableJson(JSON.stringify(hostile));
  expect(json).not.toMatch(/[\p{Cc}\u{202A}-\u{202E}]/u);
  expect(JSON.parse(json)).toEqual(hostile);
});

it.each([
  ['app?', 'app[?]'],
  ['a*b[c]', 'a[*]b[[]c]'],
  ['back\\slash', 'back\\\\slash'],
])('as a pattern, %s is %s', (name, pattern) => {
  expect(escapeGlob(name)).toBe(pattern);
});
