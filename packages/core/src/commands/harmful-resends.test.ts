import { expect, test, vi } from 'vitest';
import { harmfulResends } from './harmful-resends.ts';

/** The keys in these rows are `a`, `b` and `c`. */
const isKey = (arg: string): boolean => /^[abc]$/.test(arg);

test.each([
  ['get a, set b 1, incr c, publish c m', 'get a, set b 1, publish c m'],
  ['incr a, set a 1, get a', 'set a 1, get a'],
  ['get a, get b, set a 1, set a 2', 'get b, set a 1, set a 2'],
  ['mget a b, setex b 60 1', 'setex b 60 1'],
  ['scan 0, set a 1', 'set a 1'],
  ['xinfo stream a, object encoding b, xadd a * f 1', 'object encoding b'],
  ['expire a 60, set a 1', 'set a 1'],
  ['setex a 60 1, expire a 60, expire a 60', 'setex a 60 1, expire a 60, expire a 60'],
  ['expire a 60, set a 1, expire a 60', 'set a 1, expire a 60'],
  ['expire a 60, expire a 0', ''],
  ['ttl a, expire a 60', 'expire a 60'],
  ['hmset a f 1, expire a 60', 'hmset a f 1, expire a 60'],
  ['get a, set a 1, incr a', ''],
  ['get a, mset a 1 b 1, incr b', ''],
  ['set a 1, rename a b', ''],
  ['set a 1, set b 1, eval script 1 b', 'set a 1'],
  ['ping, get a, flushdb', 'ping'],
  ['scan 0, del a', ''],
  ['get a, watch b, multi, set b 1, publish c m, exec, get b', 'get a, get b'],
  ['set a 1, exec, watch a', 'watch a'],
  ['multi, incr a, discard, ping', 'ping'],
])('of "%s", these are resent: "%s"', (lines, resent) => {
  const commands = lines.split(', ').map((line) => {
    const [name = '', ...args] = line.split(' ');
    return { name, args, line, getKeys: () => args.filter(isKey) };
  });
  const harmful = harmfulResends(commands);
  expect(commands.flatMap((one) => (harmful.has(one) ? [] : one.line)).join(', ')).toBe(resent);
});

test('a command with very many keys may have changed any key, and is not asked for them', () => {
  const keys = Array.from({ length: 150_000 }, (_, at) => `key${at}`);
  const getKeys = vi.fn<() => string[]>(() => keys);
  const read = { name: 'get', args: ['a'], getKeys: () => ['a'] };
  const script = { name: 'eval', args: ['script', keys.length, ...keys], getKeys };
  expect(harmfulResends([read, script]).size).toBe(2);
  expect(getKeys).not.toHaveBeenCalled();
});
