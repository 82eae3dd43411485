import { expect, test } from 'vitest';
import { tablesOf, withTables } from '../src/benchmark/report.ts';
import { medianOf, resultOf, type Results, type ScenarioResult } from '../src/benchmark/results.ts';
import { clientSpec } from '../src/clients/index.ts';

function scenario(id: string, runs: readonly Record<string, number | null>[]): ScenarioResult {
  const all = runs.map((values, i) => ({ run: i + 1, figures: values }));
  return { scenario: id, title: id, figures: [], clients: [resultOf(clientSpec('ioredis6'), all)] };
}

const faults = [
  scenario('S1', [{ outage: 3000 }, { outage: 2000 }, { outage: 4000 }]),
  scenario('S2', [{ outage: null }, { outage: null }, { outage: 7 }]),
  scenario('S3', [{ outage: 50, lost: 1000 }]),
];
const results: Results = { startedAt: '2026-12-01T00:00', command: '', machine: '', sections: { faults } };

test('reports a median only if most runs have a value', () => {
  expect(faults.map((result) => medianOf(result, 'ioredis6', 'outage'))).toEqual([3000, null, 50]);
  expect(medianOf(faults[0], 'haproxy', 'outage')).toBeUndefined();
});

test('replaces only the tables that were measured', () => {
  const marked = (name: string): string => `<!-- benchmark:${name} -->\n\nold\n\n<!-- /benchmark -->`;
  const page = withTables(`${marked('planned')}\n${marked('hard')}\n`, tablesOf(results));
  expect(page).toContain('| ioredis6 | 50 ms, 1,000 lost | 3,000 ms | never |');
  expect(page.match(/old/g)).toHaveLength(1);
  expect(page).toContain(marked('hard'));
});
