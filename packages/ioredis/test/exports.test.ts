import { exportsOf } from '@switchmaster/test-support/exports';
import { expect, test } from 'vitest';

const mainEntry = [
  'Client',
  'ClientConstructor',
  'DurableOption',
  'DurableOptions',
  'DurableWriteOptions',
  'FollowingOptions',
  'ReadsOption',
  'ReadsOptions',
  'RoleOption',
  'SentinelConnection',
  'createRedis',
  'sentinelConnection',
];

/** A released name must never be removed. */
const entries: [file: string, released: string[], added: string[]][] = [
  ['index.ts', mainEntry, ['ReadReplicasOptions']],
  ['bundle.ts', mainEntry, ['ReadReplicasOptions']],
  ['register/index.ts', ['RedisClass', 'register'], []],
];

test.each(entries)('%s exports the released names and the listed additions', (file, released, added) => {
  expect(exportsOf(new URL(`../src/${file}`, import.meta.url))).toEqual([...released, ...added].sort());
});
