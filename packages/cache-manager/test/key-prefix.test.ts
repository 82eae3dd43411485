// `pnpm check:compatibility` tests every layout and prefix on the lowest and newest version of each client.
import { until } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { Redis as Valkey } from 'iovalkey';
import { createClient } from 'redis';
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
    const [redis, valkey] = [new Redis(master.url, options), new Valkey(master.url, options)].map(
      autoDisconnect,
    );
    expect(parseKeyPrefixes(undefined, redis)).toEqual({ ofClient: 'p:', ofStore: '' });
    expect(parseKeyPrefixes('p:', valkey)).toEqual({ ofClient: '', ofStore: 'p:' });
    expect([redis?.status, valkey?.status]).toEqual(['wait', 'wait']);
  },
);

it("detects the prefix from the command that ioredis' call() builds", () => {
  const client = autoDisconnect(new Redis(master.url, prefixed));
  // A failed detection also reports a prefix, so use a command that gets none.
  Reflect.set(client, 'call', function (this: Redis, _command: string, key: string): unknown {
    return Reflect.apply(Reflect.get(Redis.prototype, 'call'), this, ['ECHO', key]);
  });
  expect(parseKeyPrefixes('p:', client)).toEqual({ ofClient: '', ofStore: 'p:' });
});

it.each(['', 'other:', 1])("rejects the prefix %j beside the client's, on every client", (keyPrefix) => {
  for (const client of [new Redis(master.url, prefixed), new Valkey(master.url, prefixed)])
    expect(() => createStore({ client, keyPrefix: keyPrefix as string })).toThrow("begins with the client's");
});

it.each([createStore, createLegacyStore])('refuses a prefix that the client does not add (%#)', (create) => {
  const options = { url: master.url, keyPrefix: 'p:' };
  for (const client of [createClient(options), new Valkey(master.url, prefixed)])
    expect(() => create({ client })).toThrow(/Set `keyPrefix: 'p:'` on the store.*a client without a prefix/);
});

it('a full journal spares foreign keys', async () => {
  const falsePositives = vi.spyOn(KeyFilter.prototype, 'matches').mockReturnValue(true);
  onTestFinished(() => falsePositives.mockRestore());
  await master.node.command('SET', 'foreign', '1');
  const client = autoDisconnect(new Valkey(master.url, prefixed));
  const options = master.options({
    client,
    keyPrefix: 'p:',
    layout: 'no-namespace',
    journal: { maxKeys: 1 },
  });
  const store = autoDisconnect(new SwitchmasterStore(options));
  const entries = ['a', 'b', 'c'].map((key) => ({ key, value: 'old' }));
  await store.setMany(entries);
  await master.denying(['set'], () => store.setMany(entries));
  await until(() => store.stats.journal === 0);
  expect(await master.keys()).toEqual(['foreign']);
});
