import { createRequire } from 'node:module';
import { Keyv } from 'keyv';
import { Keyv as Keyv6 } from 'keyv6';
import { beforeEach, expect, test, vi } from 'vitest';
import { createScriptedStore } from '../test/scripted-store.ts';
import type { LayoutName } from './layout/layout.ts';
import type { SwitchmasterStore } from './store.ts';

const { Keyv: OtherKeyv5 } = createRequire(import.meta.url)('keyv') as { Keyv: typeof Keyv };

type Wrap = (store: SwitchmasterStore) => { set(key: string, value: string, ttl?: number): Promise<unknown> };

let warnings: string[];
beforeEach(() => {
  warnings = [];
  const warn = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((text) => void warnings.push(String(text)));
  // Keyv 6 derives the TTL from the expiry time.
  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now());
  return () => [warn, clock].forEach((spy) => spy.mockRestore());
});

test.each<[string, ttl: string | undefined, warnings: number, Wrap]>([
  ['no Keyv', '60000', 0, (store) => store],
  ['Keyv 5', '60000', 0, (store) => new Keyv({ store })],
  ['a Keyv 5 that gets the store later', '60000', 0, (store) => Object.assign(new Keyv(), { store })],
  ['a Keyv 5 with a ttl', '5000', 0, (store) => new Keyv({ store, ttl: 5000 })],
  ['a Keyv 5 with the ttl 0', undefined, 0, (store) => new Keyv({ store, ttl: 0 })],
  ['a second copy of Keyv 5', undefined, 1, (store) => new OtherKeyv5({ store })],
  ['Keyv 6', undefined, 1, (store) => new Keyv6({ store })],
  ['a Keyv 6 with a ttl', '5000', 0, (store) => new Keyv6({ store, ttl: 5000 })],
])('with ttlMs and %s, entries get the TTL %s, with %i warnings', async (_, ttl, count, wrap) => {
  const [store, client] = await createScriptedStore({ ttlMs: 60_000, layout: 'keyv' });
  using send = vi.spyOn(client, 'sendCommand');
  const cache = wrap(store);
  for (const key of ['a', 'b']) await cache.set(key, 'value');
  expect(send.mock.calls.map(([command]) => command[4])).toEqual([ttl, ttl]);
  expect(warnings).toEqual(
    Array(count).fill(expect.stringMatching(/`ttlMs` is ignored.*set `ttl` on the Keyv/)),
  );
});

const namespace = 'app';
const useKeyPrefix = false;

test.each<[LayoutName, string, key: string, warnings: number, Wrap]>([
  ['json', 'Keyv 6', 'a', 1, (store) => new Keyv6({ store, namespace })],
  ['no-namespace', 'Keyv 6', 'a', 1, (store) => new Keyv6({ store, namespace })],
  ['keyv', 'Keyv 6', 'app::a', 0, (store) => new Keyv6({ store, namespace })],
  ['json', 'Keyv 6 without a namespace', 'a', 0, (store) => new Keyv6({ store })],
  ['json', 'Keyv 5', 'app:a', 0, (store) => new Keyv({ store, namespace })],
  ['json', 'Keyv 5 without a prefix', 'a', 1, (store) => new Keyv({ store, namespace, useKeyPrefix })],
  ['json', 'Keyv 5 without a prefix or a namespace', 'a', 0, (store) => new Keyv({ store, useKeyPrefix })],
])('with the layout %s and %s, the key is %s, with %i warnings', async (layout, _, key, count, wrap) => {
  const [store, client] = await createScriptedStore({ layout });
  await wrap(store).set('a', 'value');
  expect([...client.data.keys()]).toContain(key);
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining("namespace 'app' is ignored")));
});
