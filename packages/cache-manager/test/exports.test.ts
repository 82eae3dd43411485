import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';

test('the export list changes only on purpose', async () => {
  const source = await readFile(new URL('../src/index.ts', import.meta.url), 'utf8');
  const names = [...source.matchAll(/(\w+)\s*[,}]/g)].map(([, name]) => name ?? '');
  expect(names.toSorted().join(' ')).toMatchInlineSnapshot(
    `"BreakerOptions CacheClient IoredisClient JournalOptions Keyv LayoutName LegacyStore LegacyStoreConfig MemoryOptions NodeRedisClient StoreEntry StoreEvents StoreOptions StoreStats SwitchmasterStore createLegacyStore createStore"`,
  );
});
