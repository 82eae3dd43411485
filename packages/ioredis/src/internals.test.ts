import { Cluster, Redis } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isCompatible, isRedisClass } from './internals.ts';

function spyOnWarnings() {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return warn;
}

test('every supported library has the private members, and Cluster is not patched', () => {
  const warn = spyOnWarnings();
  expect([Redis, Redis5, Valkey, Cluster].map(isRedisClass)).toEqual([true, true, true, false]);
  const options = { lazyConnect: true };
  expect([new Redis(options), new Redis5(options), new Valkey(options)].map(isCompatible)).toEqual([
    true,
    true,
    true,
  ]);
  expect(warn).not.toHaveBeenCalled();
});

test('a missing private member is named in one warning', () => {
  const warn = spyOnWarnings();
  const client = new Redis({ lazyConnect: true });
  Reflect.deleteProperty(client, 'offlineQueue');
  expect([isCompatible(client), isCompatible(client)]).toEqual([false, false]);
  expect(warn).toHaveBeenCalledExactlyOnceWith(
    expect.stringContaining('lacks offlineQueue'),
    'SwitchmasterWarning',
  );
});
