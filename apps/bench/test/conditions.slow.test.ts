import { expect, test } from 'vitest';
import { conditions } from '../src/benchmark/conditions.ts';
import { measureCondition } from '../src/benchmark/paced.ts';
import { medianOf } from '../src/benchmark/results.ts';
import { clientSpec } from '../src/clients/index.ts';

const client = 'switchmaster-ioredis6';

test.each(conditions.filter(({ id }) => id.startsWith('starved')))(
  'the latency of both clients includes the stops of the condition $id',
  { timeout: 120_000 },
  async (condition) => {
    const result = await measureCondition(condition, [clientSpec(client)], {
      runs: 1,
      durationMs: 500,
      fromSource: true,
    });
    for (const name of ['p99', 'plainP99']) expect(medianOf(result, client, name)).toBeGreaterThan(60);
    expect(medianOf(result, client, 'ratio')).toBeGreaterThan(0);
  },
);
