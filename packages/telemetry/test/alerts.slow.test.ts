import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { exporters, type Exporter } from './exporters.ts';
import { hasPromtool, panels, rules, runPromtool, withLabels } from './promtool.ts';

/** The value of a series from each minute on. */
type Steps = Readonly<Record<number, number | 'stale'>>;
/** The series of one process. */
type Instance = Readonly<Record<string, Steps>>;
/** The processes of each job. Every job is a deployment with the same master name. */
type Jobs = Readonly<Record<string, readonly Instance[]>>;

const switches = 'switchmaster_switches_total{reason="promotion"}';
const failover = { [switches]: { 0: 0, 5: 1 } };
const losing = (bytes: number): Instance => ({ ...failover, switchmaster_lost_bytes: { 0: 0, 5: bytes } });

/** For each alert, a fault at minute 5. Only a process that was running then reports a past event. */
const faults: readonly [alert: string, atMinute: number, kind: 'state' | 'event', witness: Instance][] = [
  ['RedisWithoutMaster', 8, 'state', { switchmaster_master: { 0: 1, 5: 0 } }],
  ['RedisTrafficHeld', 8, 'state', { 'switchmaster_phase{phase="holding"}': { 0: 0, 5: 1 } }],
  ['RedisSentinelMinority', 8, 'state', { switchmaster_minority: { 0: 0, 5: 1 } }],
  ['RedisStaleMaster', 8, 'state', { switchmaster_stale_master_seconds: { 0: 0, 5: 20, 6: 80, 7: 140 } }],
  ['RedisWritesLost', 60, 'event', losing(4000)],
  ['RedisWritesPossiblyLost', 60, 'event', losing(NaN)],
  [
    'RedisCommandsRejected',
    8,
    'event',
    { 'switchmaster_rejected_commands_total{code="IN_DOUBT"}': { 0: 0, 5: 3 } },
  ],
  ['RedisWithoutReplica', 12, 'state', { switchmaster_replicas: { 0: 1, 5: 0 } }],
  ['RedisFailover', 8, 'event', failover],
];

test('every rule has a fault', () => {
  expect(readFileSync(rules, 'utf8').match(/(?<=alert: )\w+/g)).toEqual(faults.map(([alert]) => alert));
});

const setups = Object.entries(exporters).flatMap(([name, create]) =>
  [15, 60].map((seconds) => [name, seconds, create] as const),
);

describe.runIf(hasPromtool).each(setups)(
  'from %s, at a scrape interval of %i s',
  (_, everySeconds, create) => {
    test.each(faults)(
      '%s fires only for the fault, while processes start and stop',
      async (alert, minute, kind, witness) => {
        const healthy = mapSteps(witness, (steps) => ({ 0: steps[0] ?? 0 }));
        // Every series of a new process starts at 0.
        const starting = mapSteps(witness, () => ({ 6: 0 }));
        const stopping = from(7, 'stale', witness);
        const firing = {
          alone: [witness],
          several: [witness, starting, stopping, from(3, 'stale', healthy)],
          ...(kind === 'event' && { replaced: [stopping, starting], restarted: [from(7, 0, witness)] }),
        };
        expect(
          await checkAlert(alert, minute, firing, {
            healthy: [healthy, starting, from(7, 'stale', healthy)],
            ...(kind === 'state' && { recovered: [stopping, healthy] }),
          }),
        ).toContain('SUCCESS');
        expect(
          await checkAlert(alert, kind === 'event' ? 7 : minute - 1, { alone: [witness] }, {}),
        ).toContain('SUCCESS');
      },
    );

    test.each([
      ['RedisWritesLost', 4000],
      ['RedisWritesPossiblyLost', NaN],
    ])(
      '%s ends after an hour or a result of 0, and ignores the results of other processes',
      async (alert, bytes) => {
        const later = (lost: Steps): Instance => ({
          [switches]: { 0: 0, 50: 1 },
          switchmaster_lost_bytes: lost,
        });
        expect(
          await checkAlert(
            alert,
            67,
            { mixed: [later({ 0: 0, 50: bytes }), later({ 0: 0 })] },
            {
              expired: [losing(bytes), later({ 0: 0 })],
              corrected: [later({ 0: 0, 50: bytes, 52: 0 })],
            },
          ),
        ).toContain('SUCCESS');
      },
    );

    test('RedisWritesLost is silent if most running processes that saw a failover measured 0', async () => {
      const started = mapSteps(losing(0), () => ({ 6: 0 }));
      const stopped = from(6, 'stale', losing(0));
      const firing = {
        most: [400, 300, 0].map(losing),
        half: [400, 0].map(losing),
        unknown: [400, NaN, NaN].map(losing),
        started: [losing(400), started, started],
        stopped: [losing(400), stopped, stopped],
      };
      expect(await checkAlert('RedisWritesLost', 8, firing, { few: [136, 0, 0].map(losing) })).toContain(
        'SUCCESS',
      );
    });

    test('RedisWritesLost waits 30 s for the scrapes of the other processes', async () => {
      const late = { ...losing(0), [switches]: { 0: 0, 5.5: 1 } };
      expect(await checkAlert('RedisWritesLost', 5.25, {}, { few: [losing(136), late, late] })).toContain(
        'SUCCESS',
      );
      expect(await checkAlert('RedisWritesLost', 5.5, { all: [losing(136)] }, {})).toContain('SUCCESS');
    });

    test('RedisWritesLost fires although a clean failover follows a minute later', async () => {
      const twice = { [switches]: { 0: 0, 5: 1, 6: 2 }, switchmaster_lost_bytes: { 0: 0, 5: 4000, 6: 0 } };
      expect(await checkAlert('RedisWritesLost', 5.75, { twice: [twice] }, {})).toContain('SUCCESS');
    });

    test('RedisStaleMaster does not fire again when a process restarts', async () => {
      const witness = { switchmaster_stale_master_seconds: { 0: 0, 1: 20 } };
      expect(
        await checkAlert('RedisStaleMaster', 8, {}, { demoted: [witness, from(7, 0, witness)] }),
      ).toContain('SUCCESS');
    });

    async function checkAlert(alert: string, minute: number, firing: Jobs, silent: Jobs): Promise<string> {
      const input_series = [];
      for (const [job, instances] of Object.entries({ ...firing, ...silent }))
        for (const [i, instance] of instances.entries())
          for (const [series, steps] of await exported(create, instance))
            input_series.push({
              series: withLabels(
                series,
                `master_name="mymaster",job="${job}",instance="app-${i}:9100",pod="app-${i}"`,
              ),
              values: scraped(steps, everySeconds, minute),
            });
      const check = {
        expr: `count by (job) (ALERTS{alertname="${alert}",alertstate="firing"})`,
        eval_time: `${minute * 60}s`,
        exp_samples: Object.keys(firing).map((job) => ({ labels: `{job="${job}"}`, value: 1 })),
      };
      return runPromtool({ interval: `${everySeconds}s`, input_series, promql_expr_test: [check] });
    }
  },
);

test.runIf(hasPromtool).each(Object.entries(exporters))(
  'from %s, the dashboard agrees with RedisWritesLost, and does not show an unknown loss as 0',
  async (_, create) => {
    const query = panels.find(({ title }) => title === 'Lost writes')?.targets[0]?.expr ?? '';
    const processes = [
      { name: 'none', losses: [0, 0] },
      { name: 'unknown', losses: [NaN, 0] },
      { name: 'known', losses: [NaN, 0, 40, 40] },
      { name: 'known', losses: [0, 0, 0], failovers: 0 },
      { name: 'known', losses: [0, 0, 0], job: 'other' },
      { name: 'few', losses: [136, 0, 0] },
    ];
    const input_series = [];
    for (const [row, { name, losses, failovers = 1, job = 'app' }] of processes.entries())
      for (const [i, bytes] of losses.entries()) {
        const instance = { switchmaster_lost_bytes: { 0: bytes }, [switches]: { 0: failovers } };
        const labels = `master_name="${name}",job="${job}",instance="${row}-${i}"`;
        for (const [series, steps] of await exported(create, instance))
          input_series.push({ series: withLabels(series, labels), values: `${steps[0]}` });
      }
    const check = {
      expr: `(${query.replaceAll('$master_name', '.+')}) >= 0`,
      exp_samples: [
        { labels: '{master_name="none"}', value: 0 },
        { labels: '{master_name="known"}', value: 40 },
        { labels: '{master_name="few"}', value: 0 },
      ],
    };
    expect(runPromtool({ interval: '15s', input_series, promql_expr_test: [check] })).toContain('SUCCESS');
  },
);

/** Passes each value through an export, which can change its name, labels and value. */
async function exported(create: () => Exporter, instance: Instance): Promise<Map<string, Steps>> {
  const result = new Map<string, Steps>();
  for (const [series, steps] of Object.entries(instance)) {
    const [name = '', label, text = ''] = series.split(/\{|="|"\}/);
    const type = name.endsWith('_total') ? 'counter' : 'gauge';
    const labels = label ? { [label]: text } : {};
    for (const [minute, step] of Object.entries(steps)) {
      const exporter = create();
      exporter.backend.observe({ name, type, help: '' }, () => [
        { labels, value: step === 'stale' ? 0 : step },
      ]);
      for (const [key, value] of await exporter.scrape())
        result.set(key, { ...result.get(key), [minute]: step === 'stale' ? step : value });
    }
  }
  return result;
}

function mapSteps(instance: Instance, map: (steps: Steps) => Steps): Instance {
  return Object.fromEntries(Object.entries(instance).map(([name, steps]) => [name, map(steps)]));
}

/** The process stops (`stale`) or restarts at the same address (0). */
function from(minute: number, value: 0 | 'stale', instance: Instance): Instance {
  return mapSteps(instance, (steps) => ({ ...steps, [minute]: value }));
}

/** Expands steps into one value per scrape, in promtool's notation. */
function scraped(steps: Steps, everySeconds: number, minutes: number): string {
  const times = Array.from({ length: (minutes * 60) / everySeconds + 1 }, (_, i) => (i * everySeconds) / 60);
  return times
    .map((minute) => Object.entries(steps).findLast(([since]) => Number(since) <= minute)?.[1] ?? 'stale')
    .join(' ');
}
