import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const promtool = process.env['PROMTOOL'] ?? 'promtool';
const hasPromtool = spawnSync(promtool, ['--version']).status === 0;
const rules = fileURLToPath(new URL('../dashboards/alerts.yaml', import.meta.url));

/** For each alert, 15 minutes of input that should fire it. Each step is `[from minute, value]`. */
const outages: readonly [
  alert: string,
  atMinute: number,
  series: Record<string, [since: number, value: number][]>,
][] = [
  [
    'RedisWithoutMaster',
    7,
    {
      switchmaster_master: [
        [0, 1],
        [5, 0],
      ],
    },
  ],
  [
    'RedisTrafficHeld',
    7,
    {
      'switchmaster_phase{phase="holding"}': [
        [0, 0],
        [5, 1],
      ],
    },
  ],
  [
    'RedisSentinelMinority',
    8,
    {
      switchmaster_minority: [
        [0, 0],
        [5, 1],
      ],
    },
  ],
  [
    'RedisStaleMaster',
    7,
    {
      switchmaster_stale_master_seconds: [
        [0, 0],
        [5, 20],
        [6, 80],
        [7, 140],
      ],
    },
  ],
  [
    'RedisWritesLost',
    8,
    {
      switchmaster_lost_bytes: [
        [0, 0],
        [5, 4000],
      ],
      'switchmaster_switches_total{reason="promotion"}': [
        [0, 0],
        [5, 1],
      ],
    },
  ],
  [
    'RedisWritesPossiblyLost',
    8,
    {
      switchmaster_lost_bytes: [
        [0, 0],
        [5, NaN],
      ],
      'switchmaster_switches_total{reason="promotion"}': [
        [0, 0],
        [5, 1],
      ],
    },
  ],
  [
    'RedisWithoutReplica',
    12,
    {
      switchmaster_replicas: [
        [0, 1],
        [5, 0],
      ],
    },
  ],
  [
    'RedisFailover',
    7,
    {
      'switchmaster_switches_total{reason="promotion"}': [
        [0, 0],
        [5, 1],
      ],
    },
  ],
];

/** Expands steps into one value per scrape, in promtool's notation. */
function scraped(steps: readonly (readonly [since: number, value: number])[], everySeconds: number): string {
  const times = Array.from({ length: (15 * 60) / everySeconds }, (_, i) => (i * everySeconds) / 60);
  return times.map((minute) => steps.findLast(([since]) => since <= minute)?.[1]).join(' ');
}

function withTargetLabels(series: string, job: string): string {
  const [metric, labels = ''] = series.split(/[{}]/);
  const targetLabels = `master_name="mymaster",job="${job}",instance="${job}:9100"`;
  return `${metric}{${[targetLabels, labels].filter(Boolean).join(',')}}`;
}

// `.ci/run` installs promtool. Elsewhere this runs if promtool is installed.
test.runIf(hasPromtool).each([15, 60])(
  'each alert fires at a scrape interval of %i s, and not for a healthy deployment of the same name',
  (everySeconds) => {
    const folder = mkdtempSync(join(tmpdir(), 'switchmaster-alerts-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const tests = outages.map(([alertname, atMinute, series]) => ({
      interval: `${everySeconds}s`,
      input_series: Object.entries(series).flatMap(([name, steps]) => [
        { series: withTargetLabels(name, 'broken'), values: scraped(steps, everySeconds) },
        { series: withTargetLabels(name, 'healthy'), values: scraped(steps.slice(0, 1), everySeconds) },
      ]),
      // Checks only which job the alert fires for, not its text.
      promql_expr_test: [
        {
          expr: `count by (job) (ALERTS{alertname="${alertname}",alertstate="firing"})`,
          eval_time: `${atMinute}m`,
          exp_samples: [{ labels: '{job="broken"}', value: 1 }],
        },
      ],
    }));
    const file = join(folder, 'tests.yaml');
    writeFileSync(file, JSON.stringify({ rule_files: [rules], evaluation_interval: '15s', tests }));
    const { stdout, stderr } = spawnSync(promtool, ['test', 'rules', file], { encoding: 'utf8' });
    expect(`${stdout}${stderr}`).toContain('SUCCESS');
  },
);
