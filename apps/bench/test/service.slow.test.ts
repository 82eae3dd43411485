import { expect, test } from 'vitest';
import { medianOf } from '../src/benchmark/results.ts';
import { measureService } from '../src/benchmark/service.ts';
import { clientSpec } from '../src/clients/index.ts';

test.runIf(process.platform === 'linux')(
  'measures the CPU time and the memory of a service',
  { timeout: 120_000 },
  async () => {
    const method = { runs: 1, warmUpRequests: 10, sliceMs: 20, fromSource: true };
    const result = await measureService([clientSpec('ioredis6')], method);
    for (const name of ['cpu', 'rss', 'idleCpu'])
      expect(medianOf(result, 'ioredis6', name)).toBeGreaterThan(0);
  },
);
