import { expect, test } from 'vitest';
import { cacheCallTable, measureCacheCalls } from '../src/benchmark/cache-calls/measure.ts';

test('measures every call on both stores', { timeout: 120_000 }, async () => {
  const results = await measureCacheCalls({
    rounds: 1,
    sizes: [
      { size: 3, repeats: 2, value: 'tiny' },
      { size: 1, repeats: 1, value: 'html' },
      { size: 1, repeats: 1, value: 'records' },
    ],
  });
  const [headings, rows] = cacheCallTable(results);
  const times = expect.stringMatching(/^[\d.,]+ \([\d.,]+\)$/) as string;
  expect(headings).toEqual(['call', '3 keys', '19 KB of HTML', '9 KB of records']);
  expect(rows).toEqual(
    ['get', 'set', 'wrap', 'mget', 'mset', 'mdel', 'clear'].map((call) => [
      `\`${call}\``,
      times,
      times,
      times,
    ]),
  );
});
