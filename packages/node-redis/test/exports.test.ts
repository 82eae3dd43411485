import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The values and types that a source file exports. */
function exportsOf(file: string): string[] {
  const source = readFileSync(new URL(`../src/${file}`, import.meta.url), 'utf8');
  const matches = (pattern: RegExp): string[] => [...source.matchAll(pattern)].map(([, text = '']) => text);
  return [
    ...matches(/^export (?:function|interface|type) (\w+)/gm),
    ...matches(/^export type \{(.*?)\}/gms).flatMap((list) => list.match(/\w+/g) ?? []),
    ...matches(/^export type \* from '\.\/(.*)'/gm).flatMap(exportsOf),
  ].sort();
}

test.each(['index.ts', 'client.ts'])('%s has the published exports', (file) => {
  expect(exportsOf(file)).toEqual([
    'FollowingOptions',
    'MoreOptions',
    'ReconnectStrategy',
    'SentinelClient',
    'SentinelCommands',
    'SentinelFailoverOptions',
    'SentinelMethods',
    'SocketOptions',
    'SwitchmasterClientOptions',
    'Using',
    'createClient',
    'createClientPool',
    'createSentinel',
  ]);
});

test('the preload hook has the published exports', () => {
  expect(exportsOf('register/index.ts')).toEqual(['register']);
});
