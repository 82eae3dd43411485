// Plays one history of faults through both exports, and evaluates the alerts and the dashboard on what they scrape.
import { SwitchmasterError } from '@switchmaster/core';
import { reportRejection } from '@switchmaster/core/internal';
import { beforeAll, describe, expect, test } from 'vitest';
import { exporters } from './exporters.ts';
import { createFakeResolver } from './fake-resolver.ts';
import { hasPromtool, panels, runPromtool, withLabels } from './promtool.ts';

const [a, b, c] = [
  { host: 'a', port: 6379 },
  { host: 'b', port: 6379 },
  { host: 'c', port: 6379 },
];
const { resolver, emit, update } = createFakeResolver();
const stats = { state: 'closed', hits: 0, misses: 0, failures: 0, journal: 0 };
const healthy = {
  phase: 'following',
  verified: true,
  minority: false,
  replicas: [{ healthy: true }],
  sentinels: [{ state: 'connected' }],
};

function failOver(from: typeof a, to: typeof a, bytes: number | undefined): void {
  update({ ...healthy, master: to });
  const phases = { selectedAt: 0, heldAt: 100, promotedAt: 1000, movedAt: 1100 };
  emit('switch', { from, to, reason: 'promotion', phases, at: 1100 });
  emit('loss', { from, to, bytes });
}

/** What happens at each minute, and the alerts that fire 30 s before the next step. */
const history: readonly [minute: number, step: () => unknown, firing: readonly string[]][] = [
  [0.25, () => update({ ...healthy, master: a }), []],
  [2, () => failOver(a, b, 0), ['RedisFailover']],
  [4, () => Object.assign(stats, { state: 'open', hits: 5, misses: 3, failures: 2, journal: 1 }), []],
  [8, () => update({ verified: false, phase: 'holding' }), ['RedisWithoutMaster', 'RedisTrafficHeld']],
  [10, () => failOver(b, c, undefined), ['RedisFailover', 'RedisWritesPossiblyLost']],
  [12, () => failOver(c, a, 4000), ['RedisFailover', 'RedisWritesLost']],
  [
    14,
    () => emit('stale-master', { forMs: 20_000 }),
    ['RedisFailover', 'RedisWritesLost', 'RedisStaleMaster'],
  ],
  [16, () => failOver(a, b, 0), []],
  [
    22,
    () => update({ minority: true, replicas: [], sentinels: [{ state: 'lost' }] }),
    ['RedisSentinelMinority', 'RedisWithoutReplica'],
  ],
  [28, () => update(healthy), []],
  [30, () => reportRejection(resolver, new SwitchmasterError('IN_DOUBT', '')), ['RedisCommandsRejected']],
];
const lastMinute = 32;
const jobs = Object.keys(exporters);

const input_series: { series: string; values: string }[] = [];
beforeAll(async () => {
  const targets = Object.entries(exporters).map(([job, create]) => ({
    job,
    exporter: create(),
    scrapes: [] as Map<string, number>[],
  }));
  for (const { exporter } of targets) exporter.report(resolver, { shop: { stats } });
  for (let now = 0; now <= lastMinute; now += 0.25) {
    history.find(([minute]) => minute === now)?.[1]();
    for (const { exporter, scrapes } of targets) scrapes.push(await exporter.scrape());
  }
  for (const { job, scrapes } of targets)
    for (const series of new Set(scrapes.flatMap((scrape) => [...scrape.keys()])))
      input_series.push({
        series: withLabels(series, `job="${job}",instance="app:9100"`),
        values: scrapes.map((scrape) => scrape.get(series) ?? 'stale').join(' '),
      });
});

const check = (promql_expr_test: readonly object[]): string =>
  runPromtool({ interval: '15s', input_series, promql_expr_test });

describe.runIf(hasPromtool)('from both exports', () => {
  test('the same alerts fire', () => {
    const checks = history.map(([, , firing], i) => ({
      expr: 'count by (job, alertname) (ALERTS{alertstate="firing"})',
      eval_time: `${(history[i + 1]?.[0] ?? lastMinute) * 60 - 30}s`,
      exp_samples: jobs.flatMap((job) =>
        firing.map((alert) => ({ labels: `{job="${job}",alertname="${alert}"}`, value: 1 })),
      ),
    }));
    expect(check(checks)).toContain('SUCCESS');
  });

  test.each(panels)('the panel $title has the same values', ({ title, targets }) => {
    // OpenTelemetry keeps a former master at 0. Both `NaN` and a missing value are drawn as a gap.
    const drawn = title === 'Master' ? '> 0' : '>= 0';
    const checks = targets.flatMap(({ expr }) => {
      const [first, second] = jobs.map(
        (job) =>
          `((${expr.replaceAll('$master_name"', `.+",job="${job}"`).replaceAll('$__rate_interval', '1m')}) ${drawn})`,
      );
      const difference = `abs(${first} - ${second}) > 1e-9 or (${first} unless ${second}) or (${second} unless ${first})`;
      return [
        ...history.map(([minute]) => ({
          expr: difference,
          eval_time: `${minute * 60 + 35}s`,
          exp_samples: [],
        })),
        {
          expr: `max(max_over_time(${second}[${lastMinute}m:15s])) > bool 0`,
          eval_time: `${lastMinute}m`,
          exp_samples: [{ labels: '{}', value: 1 }],
        },
      ];
    });
    expect(check(checks)).toContain('SUCCESS');
  });
});
