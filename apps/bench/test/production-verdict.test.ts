import { until } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { productionTable } from '../src/benchmark/production-tables.ts';
import { resultOf } from '../src/benchmark/results.ts';
import { clientSpec } from '../src/clients/index.ts';
import type { ProcessOutcome } from '../src/production/application-process.ts';
import type { ClientOutcome } from '../src/production/application.ts';
import { lossAlerts, proxyEvent } from '../src/production/events.ts';
import { formatComparison } from '../src/production/format.ts';
import { type FaultKind, planRound } from '../src/production/plan.ts';
import { buildRelease, current } from '../src/production/release.ts';
import type { RoundResult } from '../src/production/round.ts';
import { Traffic } from '../src/production/traffic.ts';
import { disturbancesOf, regressionsOf, violationsOf } from '../src/production/verdict.ts';
import { createColors } from '../src/util/terminal.ts';

const counts = { acked: 9, lost: 0, duplicated: 0, rejected: 0, hung: 0, timedOut: 0, missed: 0, closed: 0 };
const healthy = { ...counts, client: 'a', writePauseMs: 50, readPauseMs: 50, errors: [], traced: [] };

function app(client: Partial<ClientOutcome> = {}, rest: Partial<ProcessOutcome> = {}): ProcessOutcome {
  return { release: current, role: 'running', events: [], clients: [{ ...healthy, ...client }], ...rest };
}

function round(kind: FaultKind, ...processes: ProcessOutcome[]): RoundResult {
  return { round: planRound(kind, 1), rate: 10, hasNewMaster: true, faultAt: 0, serverEvents: [], processes };
}

const reported = { events: [{ at: 0, text: 'loss', alert: lossAlerts.unknown }] };
const losingPlain = app({ lost: 5 }, { role: 'plain' });

test.each([
  ['a reported loss in a crash', round('crash', app({ lost: 1 }, reported)), /^$/],
  ['an unreported loss', round('restart', app({ lost: 1 })), /reported no loss/],
  ["a plain client's unreported loss", round('failover', app(), losingPlain), /reported no loss/],
  ['a loss before the start', round('crash', app({}, { role: 'starting' }), losingPlain), /^$/],
  ['a loss in a planned failover', round('failover', app({ lost: 1 }, reported)), /lost writes/],
  ["another release's loss", round('failover', app({ lost: 1 }, { release: 'old' })), /^$/],
  ['a write without a reply', round('crash', app({ hung: 1 })), /without a reply/],
  ['a client that stays down', round('crash', app({ writePauseMs: null })), /did not resume/],
])('judges %s', (_, result, expected) => expect(violationsOf(result).join()).toMatch(expected));

test.each([
  ['frozen-leader', 1, 0],
  ['frozen-leader', 2, 0],
  ['frozen-leader', 3, 0],
  ['late-restart', 1, 20],
] as const)('%s %i may lose %i writes', (kind, number, limit) => {
  const judge = (lost: number): string[] =>
    violationsOf({ ...round(kind, app({ lost }, reported)), round: planRound(kind, number) });
  expect(judge(limit)).toEqual([]);
  expect(judge(limit + 1).join()).toMatch(/lost writes/);
});

test.each([
  ['another process', app(), 0],
  ['its own client', app({ lost: 1 }), 1],
  ['a silent proxy', app({ client: 'switchmaster-proxy', lost: 1 }, reported), 1],
  [
    'the proxy',
    app({ client: 'switchmaster-proxy', lost: 1 }, { events: [proxyEvent('{"type":"loss"}')] }),
    0,
  ],
])('after an abandoned promotion, judges the report of the loss of %s', (_, process, violations) => {
  const result = round('frozen-leader', process, app({ lost: 99 }, { release: 'old' }));
  const found = violationsOf({ ...result, hasNewMaster: false });
  expect(found.filter((text) => text.includes('reported no loss'))).toHaveLength(violations);
});

test("the comparison lists node-redis' timeouts separately", () => {
  const ours = ['node-redis', 'glide'].map((client) => app({ client, rejected: 5, timedOut: 4 }));
  const result = round('crash', ...ours, app({ lost: 3 }, { release: 'old' }), losingPlain);
  const table = formatComparison([result], 'old', createColors(false));
  expect(table.split('\n')[1]?.split(/ {2,}/)).toEqual(['crash', '0 / 3', '0 / 0', '4 / 0', '6 / 0']);
});

test('a planned failover without stalls allows no error and no false alert', () => {
  const rejecting = round('failover', app({ rejected: 2 }));
  expect(disturbancesOf(rejecting)).toEqual(['a: 2 rejected']);
  expect(disturbancesOf({ ...rejecting, round: planRound('failover', 1, 2000) })).toEqual([]);
  expect(disturbancesOf(round('failover', app({}, reported))).join()).toMatch(/false alert/);
  expect(disturbancesOf(round('failover', app({}, reported), losingPlain))).toEqual([]);
});

test('compares the totals with those of a release', () => {
  const old = app({ duplicated: 1, closed: 3 }, { release: 'old' });
  const result = round('failover', app({ duplicated: 2, closed: 3 }), old, losingPlain);
  expect(regressionsOf([result, result], 'old')).toEqual(['4 duplicated, against 2 with old']);
});

test('names a commit that the clone does not have', async () => {
  await expect(buildRelease('missing')).rejects.toThrow("This clone has no commit 'missing'.");
});

test('counts lost, duplicated and rejected writes', async () => {
  const runs = [0, 2, 0];
  const workload = {
    write: (key: string) => (key === '2' ? Promise.reject(new Error('refused')) : Promise.resolve()),
    read: async () => {},
    count: async (keys: readonly string[]) => keys.map((key) => ({ runs: runs[Number(key)] ?? 1 })),
  };
  const traffic = new Traffic(workload, '', 1000);
  await until(() => traffic.hasWrittenSince(0));
  await traffic.stop();
  const result = await traffic.verify(async () => []);
  expect(result).toMatchObject({ lost: 1, duplicated: 1, rejected: 1, errors: ['refused'] });
  expect(result.traced.map(({ key }) => key)).toEqual(['1', '0', '2']);
});

test('the table has the median and the worst run, even one that never resumed', () => {
  const runs = [500, null, 2000].map((writePauseMs, i) => ({
    run: i + 1,
    figures: { ...counts, writePauseMs, readPauseMs: 50, lost: i, duplicated: Number(i === 0) },
  }));
  const faults = [
    { scenario: '', title: 'crash', figures: [], clients: [resultOf(clientSpec('ioredis6-tuned'), runs)] },
  ];
  expect(productionTable(faults)[1][1]?.join('|')).toBe(
    '|ioredis, tuned|1 (2)|0 (1)|2.0 s (never recovers)|0.05 s',
  );
  expect(productionTable(faults)[0].join('|')).toBe('fault|client|lost|duplicated|write pause|read pause');
});
