import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

const promtool = process.env['PROMTOOL'] ?? 'promtool';
/** `.ci/run` installs promtool. Elsewhere its tests run if it is installed. */
export const hasPromtool: boolean = spawnSync(promtool, ['--version']).status === 0;

export const rules: string = fileURLToPath(new URL('../dashboards/alerts.yaml', import.meta.url));
/** promtool ignores the interval of a rule group. Prometheus' default is one minute. */
const evaluation_interval = /^ +interval: (\w+)/m.exec(readFileSync(rules, 'utf8'))?.[1] ?? '1m';

interface Panel {
  readonly title: string;
  readonly targets: readonly { readonly expr: string }[];
}

export const { panels }: { readonly panels: readonly Panel[] } = JSON.parse(
  readFileSync(new URL('../dashboards/grafana.json', import.meta.url), 'utf8'),
) as { panels: Panel[] };

export function withLabels(series: string, targetLabels: string): string {
  const [metric, labels = ''] = series.split(/[{}]/);
  return `${metric}{${[targetLabels, labels].filter(Boolean).join(',')}}`;
}

/** Runs a group of tests on the alert rules, and returns the report. */
export function runPromtool(group: object): string {
  const folder = mkdtempSync(join(tmpdir(), 'switchmaster-alerts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'tests.yaml');
  writeFileSync(file, JSON.stringify({ rule_files: [rules], evaluation_interval, tests: [group] }));
  const { stdout, stderr } = spawnSync(promtool, ['test', 'rules', file], { encoding: 'utf8' });
  return `${stdout}${stderr}`;
}
