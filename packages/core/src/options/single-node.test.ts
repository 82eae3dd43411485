import { closedAddress } from '@switchmaster/test-support/closed-port';
import { describe, expect, test } from 'vitest';
import { createSentinelSet } from '../index.ts';
import { parseResolverOptions } from './deployment.ts';
import { optionsFromEnv } from './environment.ts';
import type { Deployment } from './types.ts';

const isSingleNode = (options: object): boolean => parseResolverOptions(options as Deployment).singleNode;

describe('`singleNode`', () => {
  test.each([{ nodes: ['r1'] }, { nodes: 'r1:7000' }, { url: 'rediss://r1/2' }, { sentinels: 'redis://r1' }])(
    'is accepted with %j, and is off by default',
    (location) => {
      expect([isSingleNode({ ...location, singleNode: true }), isSingleNode(location)]).toEqual([
        true,
        false,
      ]);
    },
  );

  test.each([
    [{ name: 'mymaster', sentinels: ['s1'] }, 'sentinels'],
    [{ url: 'redis+sentinel://s1/mymaster' }, 'sentinels'],
    [{ nodes: 'sentinel://s1/mymaster' }, 'sentinels'],
    [{ nodes: ['r1', 'r2'] }, 'more than one address'],
    [{ url: 'redis://:secret@r1,r2' }, 'more than one address'],
  ])('is refused with %j, unless it is false', (location, conflict) => {
    expect(() => isSingleNode({ ...location, singleNode: true })).toThrow(
      `\`singleNode\` cannot be combined with ${conflict}, because it turns \`durable\` off. Remove it`,
    );
    expect(isSingleNode({ ...location, singleNode: false })).toBe(false);
  });

  test('is refused with a sentinel set, and by it', async () => {
    const options = { sentinels: [closedAddress], singleNode: true };
    expect(() => createSentinelSet(options)).toThrow('unknown option `singleNode` in createSentinelSet()');
    await using sentinels = createSentinelSet({ sentinels: [closedAddress] });
    expect(() => isSingleNode({ name: 'mymaster', sentinels, singleNode: true })).toThrow(
      '`singleNode` cannot be combined with sentinels',
    );
  });

  test("must be a boolean, because the string 'false' is truthy", () => {
    expect(() => isSingleNode({ nodes: ['r1'], singleNode: 'false' })).toThrow(
      "`singleNode`: expected true or false, got 'false'",
    );
  });
});

describe('SWITCHMASTER_SINGLE_NODE', () => {
  const sentinels = { REDIS_SENTINELS: 's1', REDIS_SENTINEL_NAME: 'mymaster' };

  test.each([
    ['1', true],
    [' True\r', true],
    [true, true],
    ['0', false],
    ['false', false],
    ['', false],
  ])('%j means %s', (SWITCHMASTER_SINGLE_NODE, expected) => {
    for (const address of [{ REDIS_URL: 'redis://r1' }, { REDIS_HOST: 'r1' }])
      expect(isSingleNode(optionsFromEnv({ ...address, SWITCHMASTER_SINGLE_NODE }))).toBe(expected);
  });

  test.each([
    [sentinels, 'sentinels'],
    [{ ...sentinels, REDIS_URL: 'redis://r1' }, 'sentinels'],
    [{ REDIS_URL: 'redis+sentinel://s1/mymaster' }, 'sentinels'],
    [{ REDIS_URL: 'redis://r1,redis://r2' }, 'more than one address'],
  ])('is refused with %j', (env, conflict) => {
    expect(() => optionsFromEnv({ ...env, SWITCHMASTER_SINGLE_NODE: '1' })).toThrow(
      `\`SWITCHMASTER_SINGLE_NODE\` cannot be combined with ${conflict}`,
    );
  });

  test('can be 0 beside sentinels', () => {
    expect(isSingleNode(optionsFromEnv({ ...sentinels, SWITCHMASTER_SINGLE_NODE: '0' }))).toBe(false);
  });

  test('is refused if the program replaces the address with sentinels', () => {
    const options = optionsFromEnv({ REDIS_HOST: 'r1', SWITCHMASTER_SINGLE_NODE: '1' });
    expect(() => isSingleNode({ ...options, name: 'mymaster', sentinels: ['s1'] })).toThrow(
      '`singleNode` cannot be combined with sentinels',
    );
  });

  test('is refused if it is neither on nor off', () => {
    expect(() => optionsFromEnv({ REDIS_HOST: 'r1', SWITCHMASTER_SINGLE_NODE: 'r1' })).toThrow(
      "`SWITCHMASTER_SINGLE_NODE`: expected 1 or 0, got 'r1'",
    );
  });
});
