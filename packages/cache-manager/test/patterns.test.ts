import { createResolver } from '@switchmaster/core';
import { eventually, until } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { expect, it, onTestFinished, vi } from 'vitest';
import { seededRandom } from '../../testing/src/random.ts';
import { SwitchmasterStore, type StoreOptions } from '../src/index.ts';
import * as globs from '../src/layout/glob.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();

async function open(keys: readonly string[], options?: StoreOptions): Promise<SwitchmasterStore> {
  const store = autoDisconnect(new SwitchmasterStore(master.options(options)));
  await store.setMany(keys.map((key) => ({ key, value: 'old' })));
  return store;
}

it('deletes the matching keys of its namespace, from Redis and from memory', async () => {
  await master.node.command('MSET', 'ab::user:1', '1', 'user:1', '1');
  const users = Array.from({ length: 1500 }, (_, id) => `user:${id}`);
  const store = await open([...users, 'page'], { namespace: 'a*', memory: true });
  expect([await store.deleteByPattern('user:*'), await store.get('user:1499')]).toEqual([true, undefined]);
  expect(await master.keys()).toEqual(['a*::page', 'ab::user:1', 'user:1']);
});

it('hides the keys of a failed call until the journal has deleted them', async () => {
  const store = await open(['user:1', 'page']);
  await master.denying(['scan'], async () => {
    expect(await store.deleteByPattern('user:*')).toBe(false);
    expect(await store.getMany(['user:1', 'page'])).toEqual([undefined, 'old']);
  });
  await until(() => store.stats.journal === 0);
  expect(await master.keys()).toEqual(['cache::page']);
});

it('keeps 1,000 pending patterns, refuses another, and deletes them in one scan', async () => {
  const store = await open(['0:a', '999:a', '1000:a']);
  await master.denying(['scan'], async () => {
    await Promise.all(Array.from({ length: 1000 }, (_, id) => store.deleteByPattern(`${id}:*`)));
    await expect(store.deleteByPattern('1000:*')).rejects.toThrow('1000 patterns are already pending');
    expect(await store.deleteByPattern('0:*')).toBe(false);
    await master.node.command('CONFIG', 'RESETSTAT');
  });
  await until(() => store.stats.journal === 0);
  expect(await master.keys()).toEqual(['cache::1000:a']);
  expect(await master.node.command('INFO', 'commandstats')).toMatch(/cmdstat_scan:calls=[12],/);
});

it('yields to the event loop while it compares keys with patterns, and still hides the stale ones', async () => {
  const keys = Array.from({ length: 120 }, (_, id) => `user:${id}`);
  const store = await open(keys, { resolver: undefined, client: autoDisconnect(new Redis(master.url)) });
  const expected = keys.map((_, id) => (id < 100 ? undefined : 'old'));
  // Each comparison of a key seems to take a millisecond.
  let [clock, comparisons, longestRun] = [performance.now(), 0, 0];
  const now = vi.spyOn(performance, 'now').mockImplementation(() => clock);
  const { compileGlob: compile } = globs;
  const slowGlob = vi.spyOn(globs, 'compileGlob').mockImplementation((glob) => {
    const matches = compile(glob);
    return (key) => {
      clock++;
      if (comparisons++ === 0) setImmediate(() => (comparisons = 0));
      longestRun = Math.max(longestRun, comparisons);
      return matches(key);
    };
  });
  onTestFinished(() => [now, slowGlob].forEach((spy) => spy.mockRestore()));
  await master.denying(['unlink'], async () => {
    await Promise.all(keys.slice(0, 100).map((_, id) => store.deleteByPattern(`*:${id}`)));
    expect(await store.getMany(keys)).toEqual(expected);
    expect(await Promise.all(keys.map((key) => store.get(key)))).toEqual(expected);
    expect(await store.hasMany(keys)).toEqual(expected.map(Boolean));
    expect((await store.keys()).toSorted()).toEqual(keys.slice(100));
  });
  while (store.stats.journal > 0) await master.keys();
  expect(await master.keys()).toEqual(keys.slice(100).map((key) => `cache::${key}`));
  expect(longestRun).toBeGreaterThan(0);
  expect(longestRun).toBeLessThan(50);
});

it('repeats the deletes that a restart of the master has lost, and no others', async () => {
  const resolver = createResolver({ name: master.cluster.name, sentinels: master.cluster.sentinels });
  onTestFinished(() => resolver.close());
  const store = await open(['user:1', 'page'], { resolver });
  await master.node.command('SET', 'cache::kept', 'old');
  await master.node.command('SAVE');
  await Promise.all([store.deleteByPattern('user:*'), store.delete('page')]);
  const losses: unknown[] = [];
  resolver.on('loss', (event) => losses.push(event));
  await master.cluster.restart(master.node);
  await until(() => losses.length > 0);
  const address = { port: master.node.port };
  expect(losses).toMatchObject([{ from: address, to: address }]);
  await eventually(async () => expect(await master.keys()).toEqual(['cache::kept']));
  expect(await store.getMany(['user:1', 'page', 'kept'])).toEqual([undefined, undefined, 'old']);
});

it.each([undefined, '', /user/, 'app::*'])('refuses the pattern %s', async (pattern) => {
  const store = await open(['a'], { layout: 'no-namespace' });
  await expect(store.deleteByPattern(pattern as string)).rejects.toThrow('`pattern`: expected');
  expect(await master.keys()).toEqual(['a']);
});

// The order of a range between an ASCII character and another one depends on the server's platform.
it.each([String.raw`ab*?[[]]^-\/`, 'aä€**??[]^\\\n'])(
  'the journal matches as Redis does, with the characters %j',
  async (text) => {
    const { below } = seededRandom(1);
    const random = (maxLength: number): string =>
      Array.from({ length: 1 + below(maxLength) }, () => text.charAt(below(text.length))).join('');
    await master.node.command('MSET', ...Array.from({ length: 200 }, () => [random(3), '1']).flat());
    const keys = await master.keys();
    for (const glob of Array.from({ length: 1000 }, () => random(6)))
      expect([glob, keys.filter(globs.compileGlob(glob))]).toEqual([glob, await master.keys(glob)]);
  },
);
