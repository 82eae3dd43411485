import * as redis from 'redis';
import { expect, test, vi } from 'vitest';
import { assertClientInternals, assertSentinelInternals } from './internals.ts';

const without = (object: object, name: string): never => Object.create(object, { [name]: {} }) as never;

test.each(['_self', '_executeMulti', '_executePipeline'])('a client without %s is rejected', (name) => {
  expect(() => assertClientInternals(without(redis.createClient(), name))).toThrow(`has no \`${name}\``);
});

test('a sentinel object without _execute is rejected', () => {
  const sentinel = redis.createSentinel({ name: 'mymaster', sentinelRootNodes: [] });
  expect(() => assertSentinelInternals(without(sentinel, '_execute'))).toThrow('has no `_execute`');
});

test('a client that cannot be paused causes one warning', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  assertClientInternals(redis.createClient() as never);
  for (let i = 0; i < 2; i++) assertClientInternals(without(redis.createClient(), '_pause'));
  expect(warn.mock.calls).toEqual([[expect.stringContaining('`_pause()`'), 'SwitchmasterWarning']]);
});
