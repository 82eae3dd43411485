import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cacheCallIds } from '../src/benchmark/cache-calls/measure.ts';
import { groupsOf } from '../src/benchmark/faults.ts';
import {
  cacheRows,
  conditionRows,
  durableRows,
  failoverRows,
  productionRows,
  pubSubRows,
  reportPlan,
  serviceRows,
} from '../src/benchmark/plan.ts';
import { productionIds } from '../src/benchmark/production-tables.ts';
import { tablesOf, withTables } from '../src/benchmark/report.ts';
import {
  medianOf,
  resultOf,
  sectionNames,
  type Results,
  type ScenarioResult,
} from '../src/benchmark/results.ts';
import { baselineOf, publishedLoads } from '../src/benchmark/throughput/loads.ts';
import { clientSpec } from '../src/clients/index.ts';
import { scenarioNamed } from '../src/scenario/scenarios.ts';

function scenario(id: string, runs: readonly Record<string, number | null>[]): ScenarioResult {
  const all = runs.map((values, i) => ({ run: i + 1, figures: values }));
  return { scenario: id, title: id, figures: [], clients: [resultOf(clientSpec('ioredis6'), all)] };
}

const faults = [
  scenario('crash', [{ outage: 3000 }, { outage: 2000 }, { outage: 4000 }]),
  scenario('hang', [{ outage: null }, { outage: null }, { outage: 7 }]),
  scenario('failover', [{ outage: 50, lost: 1000, rejected: 0 }]),
  scenario('hang-counters', [{ outage: 2000, rejected: 25 }]),
  scenario('failover-bulk', [{ lost: 0 }]),
];
const results: Results = { startedAt: '2026-12-01T00:00', command: '', machine: '', sections: { faults } };

test('reports a median only if most runs have a value', () => {
  expect(faults.map((result) => medianOf(result, 'ioredis6', 'outage'))).toEqual([
    3000,
    null,
    50,
    2000,
    null,
  ]);
  expect(medianOf(faults[0], 'haproxy', 'outage')).toBeUndefined();
});

test('replaces only the tables that were measured', () => {
  const marked = (name: string): string => `<!-- benchmark:${name} -->\n\nold\n\n<!-- /benchmark -->`;
  const page = withTables(`${marked('production')}\n${marked('failovers')}\n`, tablesOf(results));
  expect(page).toContain('| ioredis | 50 ms, 1,000 lost | 3,000 ms | never recovers | 25 |');
  expect(page.match(/old/g)).toHaveLength(1);
  expect(page).toContain(marked('production'));
});

test("a cell of the README's table has the pause, and a count only if it is not zero", () => {
  expect(tablesOf(results)['headline']).toContain(
    '| ioredis | 0.05 s, 1,000 lost | 3.0 s | never recovers |',
  );
});

test('updates the machine only for the sections that were measured, and merges equal lines', () => {
  const merged = '- `faults`, `lag`, measured on 2026-12-01: A.';
  const split = '- `faults`, measured on 2026-12-01: B.\n- `lag`, measured on 2026-12-01: A.';
  expect(tablesOf({ ...results, machine: 'B' }, merged)['machines']).toBe(split);
  expect(tablesOf({ ...results, machine: 'A' }, split)['machines']).toBe(merged);
});

test('keeps the machines of other sections if the formatter has wrapped their lines', () => {
  const page = '- `faults`,\n  `lag`, measured\n  on 2026-11-01: A,\n  2 cores.\n\nOther text.';
  expect(tablesOf({ ...results, machine: 'B' }, page)['machines']).toBe(
    '- `faults`, measured on 2026-12-01: B.\n- `lag`, measured on 2026-11-01: A, 2 cores.',
  );
});

test('the report measures every table that the pages mark', () => {
  const names = `outage acked lost hung figure perSecond p99 slowestRead servedAgain deleted
    cpu writePauseMs readPauseMs duplicated rejected missed`.split(/\s+/);
  const figures = {
    ...Object.fromEntries(names.map((name) => [name, 1000])),
    rss: 70e6,
    idleCpu: 8000,
    ratio: 0.9,
    p99Ratio: 1.1,
  };
  const plan = reportPlan(sectionNames);
  const measured = (id: string, clients: readonly string[]): ScenarioResult => ({
    ...scenario(id, []),
    clients: clients.map((name) => resultOf(clientSpec(name), [{ run: 1, figures }])),
  });
  const tables = tablesOf({
    ...results,
    sections: {
      faults: plan.faults.map((step) => measured(step.scenario.id, step.clients)),
      production: productionIds.map((id) => measured(id, Object.keys(productionRows))),
      service: [measured('service', Object.keys(serviceRows))],
      pubsub: [measured('pubsub', Object.keys(pubSubRows))],
      lag: plan.lagsMs.map((ms) => ({
        ...scenario(`lag-${ms}`, []),
        figures: [{ name: 'lost', title: 'lost', unit: 'count' }],
        clients: [resultOf({ name: 'switchmaster', kind: 'ours' }, [{ run: 1, figures }])],
      })),
      throughput: plan.throughput.map((load) => measured(load.id, load.clients)),
      'cache-calls': cacheCallIds.map((id) => measured(id, ['switchmaster-cache-manager'])),
      conditions: plan.conditions.map(({ id }) => measured(id, Object.keys(conditionRows))),
      features: [
        measured('durable', Object.keys(durableRows)),
        ...plan.cacheFaults.map(({ id }) => measured(`cache-${id}`, Object.keys(cacheRows))),
      ],
    },
  });
  const markers = ['README.md', 'docs/internals/benchmark.md'].flatMap(
    (page) =>
      readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8').match(/(?<=<!-- benchmark:)\w+/g) ??
      [],
  );
  expect(markers.toSorted()).toEqual(Object.keys(tables).toSorted());
  for (const table of Object.values(tables)) expect(table).not.toContain('–');
  expect(tables['throughput']).toContain('| GLIDE | 0.90 (0.90 to 0.90) |');
  expect(tables['service']).toContain('| ioredis | 1.00 ms | 70 MB | 0.8% |');
  expect(tables['lag']).toContain('| lag-100 | 1,000 |');
  expect(tables['conditions']).toContain('| jitter | 1,000 (0.90×) | 1,000 ms (1.10×) |');
});

test('every client in the throughput table has a plain client as its baseline', () => {
  for (const name of publishedLoads.flatMap(({ clients }) => clients))
    expect(baselineOf(clientSpec(name))).toMatch(/^plain-/);
});

test('clients share servers unless the timing or the load forbids it', () => {
  const clients = Object.keys(failoverRows).slice(0, 4).map(clientSpec);
  const sizes = (id: string): number[] => groupsOf(scenarioNamed(id), clients).map(({ length }) => length);
  expect(['crash', 'failover', 'failover-bulk'].map(sizes)).toEqual([[4], [1, 1, 2], [1, 1, 1, 1]]);
});
