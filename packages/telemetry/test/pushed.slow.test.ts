// A pushed series has no staleness marker, and Prometheus can copy attributes of the process to its labels.
import { describe, expect, test } from 'vitest';
import { hasPromtool, panels, runPromtool, withLabels } from './promtool.ts';

/** The values of each series, in promtool's notation, with one entry per process. `_` is the end of a process. */
type Fleet = Readonly<Record<string, readonly string[]>>;

const holding = 'phase{phase="holding"}';
const switches = 'switches_total{reason="promotion"}';
const failover = '0x4 1x4';

function check(fleet: Fleet, expr: string, value: number, interval = '1m'): string {
  const input_series = Object.entries(fleet).flatMap(([series, processes]) =>
    processes.map((values, i) => {
      const copied = [
        'service_instance_id',
        'service_version',
        'k8s_pod_name',
        'k8s_replicaset_name',
        'cloud_availability_zone',
      ];
      const labels = ['instance', ...copied].map((label) => `${label}="${i}"`).join();
      return { series: withLabels(`switchmaster_${series}`, `master_name="m",${labels}`), values };
    }),
  );
  const exp_samples = [{ labels: '{}', value }];
  return runPromtool({
    interval,
    input_series,
    promql_expr_test: [{ expr: `${expr} or vector(0)`, eval_time: '8m', exp_samples }],
  });
}

const firing = (alert: string): string => `ALERTS{alertname="${alert}",alertstate="firing"}`;

describe.runIf(hasPromtool)('with pushed metrics', () => {
  test.each<[string, number, Fleet]>([
    ['RedisWithoutMaster', 1, { master: ['1x4 0x4', '1x4 0x4', '1x4 _'] }],
    ['RedisWithoutMaster', 1, { master: ['1x4 0x4', '1x4 -1x4'] }],
    ['RedisWithoutMaster', 0, { master: ['1x4 -1x4'] }],
    ['RedisTrafficHeld', 1, { [holding]: ['0x4 1x4', '0x4 1x4'] }],
    ['RedisTrafficHeld', 0, { [holding]: ['0x9', '0x4 1 1 _'] }],
    ['RedisSentinelMinority', 0, { minority: ['0x9', '1x4 _'] }],
    ['RedisStaleMaster', 1, { stale_master_seconds: ['0x5 20 80 140', '0x5 20 80 140'] }],
    [
      'RedisWritesLost',
      0,
      { lost_bytes: ['0x9', '0x9', '0x4 136x4'], [switches]: [failover, failover, failover] },
    ],
    [
      'RedisWritesLost',
      1,
      { lost_bytes: ['0x5 _', '0x5 _', '0x4 400x4'], [switches]: ['0x4 1 _', '0x4 1 _', failover] },
    ],
    [
      'RedisWritesPossiblyLost',
      1,
      { lost_bytes: ['0x4 -1x4', '0x4 -1x4'], [switches]: [failover, failover] },
    ],
    ['RedisCommandsRejected', 1, { rejected_commands_total: [failover, failover] }],
    ['RedisWithoutReplica', 1, { replicas: ['0x9', '0x9', '1 _'] }],
    ['RedisFailover', 1, { [switches]: [failover, failover] }],
  ])('%s fires %i times for %j', (alert, count, fleet) => {
    expect(check(fleet, `count(${firing(alert)})`, count)).toContain('SUCCESS');
  });

  test.each(['15s', '30s', '1m'])('one sample of a hold fires no alert at an interval of %s', (interval) => {
    const hasFired = `count(count_over_time(${firing('RedisTrafficHeld')}[8m]))`;
    expect(check({ [holding]: ['0 0 1 0 1 0x40'] }, hasFired, 0, interval)).toContain('SUCCESS');
  });

  test.each<[string, number, Fleet]>([
    ['Master', 0, { master: ['1x4 0x4', '1x4 _'] }],
    ['Master', 0, { master: ['1x4 -1x4'] }],
    ['Resolver phase', 1, { [holding]: ['1x9', '1x4 _'] }],
    ['Sentinels', 3, { sentinels: ['3x9', '1x4 _', '3x4 -1x4'] }],
    ['Replicas', 2, { replicas: ['2x9', '1x4 _', '2x4 -1x4'] }],
    [
      'Lost writes',
      0,
      { lost_bytes: ['0x9', '0x9', '0x4 136x4'], [switches]: [failover, failover, failover] },
    ],
    [
      'Lost writes',
      400,
      { lost_bytes: ['0x5 _', '0x5 _', '0x4 400x4'], [switches]: ['0x4 1 _', '0x4 1 _', failover] },
    ],
    ['Pending invalidations', 2, { cache_pending_invalidations: ['2x9', '5x4 _'] }],
    ['Cache circuit breaker', 1, { cache_breaker: ['1x9', '1x4 _'] }],
  ])('the panel %s shows %i for %j', (title, value, fleet) => {
    const query = panels.find((panel) => panel.title === title)?.targets[0]?.expr ?? '';
    expect(check(fleet, `sum(${query.replaceAll('$master_name', '.+')})`, value)).toContain('SUCCESS');
  });
});
