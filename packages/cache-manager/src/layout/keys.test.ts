import { describe, expect, it } from 'vitest';
import { parseNamespace, patternOf, prefixOf } from './keys.ts';

describe('keys', () => {
  it('use the prefix of @keyv/redis', () => {
    expect(prefixOf('app')).toBe('app::');
  });

  it.each([
    ['app::', 'app::*'],
    ['a*b?::', String.raw`a\*b\?::*`],
    ['[x]^-\\::', String.raw`\[x\]\^\-\\::*`],
  ])('the prefix %s is escaped as %s', (prefix, pattern) => {
    expect(patternOf(prefix)).toBe(pattern);
  });

  it.each(['app', 'app:v1', 'a*', 'ä'])('%s is a valid namespace', (namespace) => {
    expect(parseNamespace(namespace)).toBe(namespace);
  });

  it.each(['', 'a::b', 'a:', null, 1])('%s is an invalid namespace', (namespace) => {
    expect(() => parseNamespace(namespace)).toThrow(/`namespace`: expected/);
  });
});
