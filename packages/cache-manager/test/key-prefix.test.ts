// `pnpm check:compatibility` tests every layout and prefix on the lowest and newest version of each client.
import { until } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createLegacyStore, createStore, SwitchmasterStore } from '../src/index.ts';
import { KeyFilter } from '../src/journal/key-filter.ts';
import { parseKeyPrefixes } from '../src/redis/key-prefix.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();
const prefixed = { keyPrefix: 'p:', lazyConnect: true };

it.each([false, true])(
  'detects the prefix without connecting, with auto-pipelining %s',
  (enableAutoPipelining) => {
    const options = { ...prefixed, enableAutoPipelining };
    const clients = [new Redis(master.url, options), new Valkey(master.url, options)].map(autoDisconnect);
    expect(clients.map((client) => [parseKeyPrefixes(undefined, client), client.status])).toEqual([
      [{ ofClient: 'p:', ofStore: '', ignored: '' }, 'wait'],
      [{ ofClient: '', ofStore: '', ignored: 'p:' }, 'wait'],
    ]);
  },
);

it("detects the prefix from the command that ioredis' call() builds", () => {
  const client = autoDisconnect(new Redis(master.url, prefixed));
  // A failed detection also reports a prefix, so use a command that gets none.
  Reflect.set(client, 'call', function (this: Redis, _command: string, key: string): unknown {
    return Reflect.apply(Reflect.get(Redis.prototype, 'call'), this, ['ECHO', key]);
  });
  expect(parseKeyPrefixes(undefined, client)).toEqual({ ofClient: '', ofStore: '', ignored: 'p:' });
});

it.each(['', 'other:', 1])("rejects the prefix %j beside the client's, on every client", (keyPrefix) => {
  for (const client of [new Redis(master.url, prefixed), new Valkey(master.url, prefixed)])
    expect(() => createStore({ client, keyPrefix: keyPrefix as string })).toThrow("begins with the client's");
});

it('refuses to delete ranges that only an ignored prefix would limit, and warns once', async () => {
  await master.node.command('SET', 'foreign', '1');
  const client = autoDisconnect(new Valkey(master.url, prefixed));
  const store = autoDisconnect(createLegacyStore(master.options({ client, layout: 'json' })));
  await expect(store.reset()).rejects.toThrow("Set `keyPrefix: 'p:'` on the store");
  await store.disconnect();
  await expect(store.deleteByPattern('f*')).rejects.toMatchObject({ code: 'INVALID_OPTION' });
  expect([await master.keys(), master.warnings.length]).toEqual([['foreign'], 1]);
});

it.each(['json', 'no-namespace'] as const)(
  'refuses to list foreign keys in the layout %s',
  async (layout) => {
    await master.node.command('SET', 'foreign', '1');
    const client = autoDisconnect(new Valkey(master.url, prefixed));
    const keyv = autoDisconnect(createStore(master.options({ client, layout })));
    const fix = "Set `keyPrefix: 'p:'` on the store";
    await expect((keyv.store as SwitchmasterStore).keys('f*')).rejects.toThrow(fix);
    await expect(keyv.iterator?.(undefined).next()).rejects.toThrow(fix);
  },
);

it.each([undefined, 'p:'])(
  'a full journal spares foreign keys, with the store prefix %s',
  async (keyPrefix) => {
    const falsePositives = vi.spyOn(KeyFilter.prototype, 'matches').mockReturnValue(true);
    onTestFinished(() => falsePositives.mockRestore());
    await master.node.command('SET', 'foreign', '1');
    const client = autoDisconnect(new Valkey(master.url, prefixed));
    const options = master.options({ client, keyPrefix, layout: 'no-namespace', journal: { maxKeys: 1 } });
    const store = autoDisconnect(new SwitchmasterStore(options));
    const entries = ['a', 'b', 'c'].map((key) => ({ key, value: 'old' }));
    await store.setMany(entries);
    await master.denying(['set'], () => store.setMany(entries));
    await until(() => store.stats.journal === 0);
    expect(await master.keys()).toEqual(['foreign']);
  },
);
