import { expect, test } from 'vitest';
import { medianOf } from '../src/benchmark/results.ts';
import { compareSlices, type Slice } from '../src/benchmark/throughput/compare.ts';
import { control, publishedLoads, withClients } from '../src/benchmark/throughput/loads.ts';
import { measureThroughput } from '../src/benchmark/throughput/measure.ts';

const slices = (...counts: number[]): Slice[] =>
  counts.map((operations) => ({ operations, elapsedMs: 100, cpuMs: 50 }));

test("neither a change in the machine's speed nor one disturbed slice affects the ratio", () => {
  const result = compareSlices(slices(800, 800, 400, 400, 10), slices(1000, 1000, 500, 500, 1000));
  expect(result['ratio']).toBe(0.8);
});

test('reports the added time and the CPU time per operation, in microseconds', () => {
  expect(compareSlices(slices(800), slices(1000))).toMatchObject({ figure: 8000, added: 25, cpu: 62.5 });
});

test.each([
  ['switchmaster-ioredis6', ['set', 'jobs']],
  ['switchmaster-node-redis6', ['set']],
  ['switchmaster-cache-manager', ['get']],
  ['ioredis5', []],
])('%s runs the operations %j', (client, expected) => {
  const operations = withClients(publishedLoads, [client]).map(({ operation }) => operation);
  expect([...new Set(operations)]).toEqual(expected);
});

test('measures a client and the control on both networks', { timeout: 120_000 }, async () => {
  const clients = [control, 'switchmaster-ioredis6'];
  const loads = withClients(publishedLoads, clients).filter(({ operation }) => operation === 'set');
  const results = await measureThroughput(loads, { pairs: 1, rounds: 2, warmUpCpuMs: 0, fromSource: true });
  expect(results.map(({ scenario }) => scenario)).toEqual(['set-1', 'set-50', 'set-1-delayed']);
  for (const result of results)
    for (const client of clients) expect(medianOf(result, client, 'ratio')).toBeGreaterThan(0);
});
