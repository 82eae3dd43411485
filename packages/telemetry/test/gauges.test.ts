import { EventEmitter } from 'node:events';
import { createResolver, type Resolver } from '@switchmaster/core';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { Registry } from 'prom-client';
import { expect, test } from 'vitest';
import { registerMetrics } from '../src/prometheus/index.ts';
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
  const events = new EventEmitter();
  const resolver = { name: 'mymaster', topology: { name: 'mymaster' }, on: events.on.bind(events) };
  const registry = new Registry();
  registerMetrics(resolver as unknown as Resolver, registry);
  const held = (): Promise<unknown> => scrape(registry, 'switchmaster_held_commands', 'master_name');

  events.emit('hold', { reason: 'failover' });
  events.emit('resume', { commands: 21, bytes: 441 });
  events.emit('hold', { reason: 'few-replicas' });
  expect(await held()).toEqual({ mymaster: 21 });
  events.emit('hold', { reason: 'failover' });
  expect(await held()).toEqual({ mymaster: NaN });
});
