import { createResolver } from '@switchmaster/core';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { registerMetrics } from '../src/prometheus/index.ts';
import { exporters } from './exporters.ts';
import { createFakeResolver } from './fake-resolver.ts';
import { scrape } from './readers.ts';

test('`switchmaster_master` is 0 while the sentinels still report a dead master', async () => {
  await using master = await startFakeNode({ host: loopback });
  await using sentinel = await startFakeSentinel({ master });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel], roleIntervalMs: 100 });
  const registry = new Registry();
  registerMetrics(resolver, registry);
  const gauge = async (): Promise<string | undefined> =>
    /^switchmaster_master\{.*\} (\d)$/m.exec(await registry.metrics())?.[1];
  await eventually(async () => expect(await gauge()).toBe('1'));

  await master.close();
  await eventually(() =>
    expect(resolver.topology).toMatchObject({ master: { port: master.port }, verified: false }),
  );
  expect(await gauge()).toBe('0');

  await master.accept();
  await eventually(async () => expect(await gauge()).toBe('1'));
});

test('`switchmaster_held_commands` keeps its value if the new master then waits for a replica', async () => {
  const { resolver, emit } = createFakeResolver();
  const registry = new Registry();
  registerMetrics(resolver, registry);
  const held = (): Promise<unknown> => scrape(registry, 'switchmaster_held_commands', 'master_name');

  emit('hold', { reason: 'failover' });
  emit('resume', { commands: 21, bytes: 441 });
  emit('hold', { reason: 'few-replicas' });
  expect(await held()).toEqual({ mymaster: 21 });
  emit('hold', { reason: 'failover' });
  expect(await held()).toEqual({ mymaster: NaN });
});

test.each(Object.entries(exporters))(
  '%s counts an event once, until the last registration stops',
  async (_, create) => {
    const [{ resolver, emit }, exporter] = [createFakeResolver(), create()];
    const [stopFirst, stopSecond] = [exporter.report(resolver), exporter.report(resolver)];
    const counts = [];
    for (const stop of [stopFirst, stopFirst, stopSecond, () => {}]) {
      emit('switch', { reason: 'undone', phases: {} });
      counts.push([...(await exporter.scrape())].find(([series]) => series.includes('undone'))?.[1]);
      stop();
    }
    expect(counts).toEqual([1, 2, 3, 3]);
  },
);

test.each(Object.entries(exporters))('%s does not time the first master as a failover', async (_, create) => {
  await using master = await startFakeNode({ host: loopback });
  await using sentinel = await startFakeSentinel({ master });
  await using resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  const exporter = create();
  exporter.report(resolver);
  await resolver.master();
  const counted = [...(await exporter.scrape())].filter(
    ([series, value]) => /_(total|count)\{/.test(series) && value > 0,
  );
  expect(counted).toEqual([[expect.stringMatching(/^switchmaster_switches_total.*"discovery"/), 1]]);
});

test('OpenTelemetry reports no current state for a closed resolver, but keeps its last loss', async () => {
  const [{ resolver, emit, update }, exporter] = [createFakeResolver(), exporters.OpenTelemetry()];
  const [from, to] = [
    { host: 'a', port: 1 },
    { host: 'b', port: 1 },
  ];
  const stats = { state: 'open', hits: 0, misses: 0, failures: 0, journal: 1 };
  const namesWith = async (isWanted: (value: number) => boolean): Promise<string[]> =>
    [...(await exporter.scrape())].flatMap(([series, value]) =>
      isWanted(value) ? series.replaceAll(/^switchmaster_|\{.*/g, '') : [],
    );
  exporter.report(resolver, { shop: { stats } });
  update({ master: to, verified: true, phase: 'holding', minority: true, replicas: [{ healthy: true }] });
  emit('loss', { from, to, bytes: 40 });
  expect(await namesWith((value) => value > 0)).toContain('master');

  update({ phase: 'closed' });
  expect(await namesWith((value) => value > 0)).toEqual(['lost_bytes']);
  // A 0 would fire the alerts about a missing master or replica.
  expect(new Set(await namesWith((value) => value < 0))).toEqual(
    new Set(['master', 'sentinels', 'replicas']),
  );
});

test('OpenTelemetry gets -1 for an unknown loss, because not every exporter can send NaN', async () => {
  const [{ resolver, emit }, exporter] = [createFakeResolver(), exporters.OpenTelemetry()];
  exporter.report(resolver);
  emit('loss', { from: { host: 'a', port: 1 }, to: { host: 'b', port: 1 }, bytes: undefined });
  expect([...(await exporter.scrape())].find(([series]) => series.includes('lost_bytes'))?.[1]).toBe(-1);
});
