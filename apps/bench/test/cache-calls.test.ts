import { expect, test } from 'vitest';
import { cacheCallTable, measureCacheCalls } from '../src/benchmark/cache-calls/measure.ts';

test('measures every call on both stores', { timeout: 120_000 }, async () => {
  const results = await measureCacheCalls({ rounds: 1, sizes: [{ size: 3, repeats: 2 }] });
  const [headings, rows] = cacheCallTable(results);
  const times = expect.stringMatching(/^[\d.,]+ \([\d.,]+\)$/) as string;
  expect(headings).toEqual(['call', '3 keys']);
  expect(rows).toEqual(
    ['get', 'set', 'wrap', 'mget', 'mset', 'mdel', 'clear'].map((call) => [`\`${call}\``, times]),
  );
});
