import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { splitArgs } from '../options/conf-lines.ts';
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

describe('quote()', () => {
  it.each(hostile)('makes one shell argument of %j', (text) => {
    const shown = execFileSync('bash', ['-c', `printf '[%s]' ${quote(text, 'shell')}`], { encoding: 'utf8' });
    expect(shown).toBe(`[${text}]`);
  });

  it.each(hostile)('makes one redis-cli or config argument of %j', (text) => {
    expect(splitArgs(`set ${quote(text, 'config')} end`)).toEqual(['set', text, 'end']);
    expect(quote(text, 'redis-cli')).toBe(quote(text, 'config'));
  });

  it.each(hostile)('removes terminal control characters from %j', (text) => {
    for (const target of ['terminal', 'shell', 'redis-cli'] as const)
      expect(quote(text, target)).not.toMatch(/[\p{Cc}\u{200B}-\u{200F}\u{202A}-\u{202E}\u{2066}-\u{2069}]/u);
  });

  it('leaves harmless strings unchanged', () => {
    for (const text of ['mymaster', '10.0.0.1:6379', 'fe80::1%eth0'])
      for (const target of ['terminal', 'shell', 'redis-cli'] as const)
        expect(quote(text, target)).toBe(text);
    expect(quote('Grüße 日本 🎉', 'terminal')).toBe('Grüße 日本 🎉');
  });
});

it('printable() keeps colors and newlines, and escapes other control sequences', () => {
  const colored = '\u001B[1mname\u001B[22m\n\u001B[31mdown\u001B[39m';
  expect(printable(colored)).toBe(colored);
  expect(printable('\u001B[8mhidden\u001B[2J\r')).toBe(String.raw`\x1b[8mhidden\x1b[2J\x0d`);
});

it('printableJson() keeps the value', () => {
  const json = printableJson(JSON.stringify(hostile));
  expect(json).not.toMatch(/[\p{Cc}\u{202A}-\u{202E}]/u);
  expect(JSON.parse(json)).toEqual(hostile);
});

it.each([
  ['app?', 'app[?]'],
  ['a*b[c]', 'a[*]b[[]c]'],
  ['back\\slash', 'back\\\\slash'],
])('escapeGlob() turns %s into %s', (name, pattern) => {
  expect(escapeGlob(name)).toBe(pattern);
});
