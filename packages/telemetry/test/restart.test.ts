import { createClientFactory, createResolver, type LossEvent } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { eventually, startCluster } from '@switchmaster/testing';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished } from 'vitest';
import { registerMetrics } from '../src/prometheus/index.ts';

it('a restart of the master counts as a lossy failover, and old and new clients wait for its replica', async () => {
  await using cluster = await startCluster({
    replicas: 1,
    downAfterMs: 30_000,
    nodeConfig: { 'min-replicas-to-write': '1' },
  });
  const master = await cluster.settled();
  const replica = cluster.nodes.find((node) => node !== master);
  const options = { name: cluster.name, sentinels: cluster.sentinels };
  await using resolver = createResolver(options);
  const registry = new Registry();
  registerMetrics(resolver, registry);
  const losses: LossEvent[] = [];
  resolver.on('loss', (event) => losses.push(event));
  const redis = createRedis(resolver).on('error', () => {});
  onTestFinished(() => redis.disconnect());
  await redis.set('lost', 1);

  // A wrong password keeps the replica from synchronizing.
  await replica?.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await cluster.kill(master);
  await cluster.restart(master);
  await eventually(() => expect(losses).toMatchObject([{ bytes: undefined, final: true }]));
  const metrics = await registry.metrics();
  expect(metrics).toMatch(/^switchmaster_switches_total\{.*reason="restart"\} 1$/m);
  expect(metrics).toMatch(/^switchmaster_lost_bytes\{.*\} Nan$/im);

  // With other settings, a resolver does not share what the first one has seen.
  await using started = createResolver({ ...options, hold: { timeoutMs: 2001 } });
  await started.master();
  const late = createRedis(started);
  onTestFinished(() => late.disconnect());
  expect(await late.get('lost')).toBeNull();
  expect(started.topology.phase).toBe('holding');
  await using factory = createClientFactory(started, { create: () => master, close: () => {} });
  const replies = Promise.all([
    redis.wait(1, 5000),
    redis.incr('old'),
    late.incr('new'),
    factory.get().then(() => master.command('INCR', 'factory')),
  ]);
  await replica?.command('CONFIG', 'SET', 'masterauth', '');
  expect(await replies).toEqual([0, 1, 1, 1]);
});
