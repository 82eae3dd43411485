// `register.slow.test.ts` has the switches of a real `createMultiDbSentinel()`. These tests choose their moment.
import { createRequire } from 'node:module';
import { loadRenamed } from '@switchmaster/test-support/renamed-library';
import { eventually, startCluster, type Cluster } from '@switchmaster/testing';
import * as redis from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import { invoke, type Library } from '../src/library.ts';
import { creators, type Sentinel } from './sentinels.ts';

async function start(options?: object, library: Library = redis): Promise<[Sentinel, Cluster]> {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const sentinelRootNodes = cluster.sentinels.map(({ host, port }) => ({ host, port }));
  const sentinel = creators(library)['preload hook']({ name: cluster.name, sentinelRootNodes, ...options });
  onTestFinished(() => sentinel.destroy());
  await eventually(() => sentinel.connect());
  return [sentinel, cluster];
}

async function transfer(from: Sentinel, to: Sentinel): Promise<void> {
  await invoke(to, '_adoptPubSubListeners', [invoke(from, '_extractPubSubListeners', [])]);
}

async function kill(sentinel: Sentinel, cluster: Cluster): Promise<() => Promise<void>> {
  const master = await cluster.master();
  await cluster.kill(master);
  await eventually(() => !sentinel.getMasterNode());
  return () => cluster.restart(master);
}

const ignore = (): void => {};

test('calls that wait for a dead deployment take effect in the next one', async () => {
  const [[from, cluster], [to]] = await Promise.all([start(), start()]);
  await from.subscribe('old', ignore);
  await kill(from, cluster);
  await Promise.all([from.subscribe('new', ignore), from.unsubscribe('old'), transfer(from, to)]);
  expect([await to.publish('old', ''), await to.publish('new', '')]).toEqual([0, 1]);
});

test('subscriptions wait longer for a connection than commands do', async () => {
  const [[from], [to, cluster]] = await Promise.all([start(), start({ maxCommandRediscovers: 0 })]);
  await from.subscribe('news', ignore);
  const restart = await kill(to, cluster);
  transfer(from, to).catch(ignore);
  await expect(to.ping()).rejects.toThrow(/master/i);
  await restart();
  await eventually(async () => expect(await to.publish('news', '')).toBe(1));
});

test('a switch that interrupts another one causes no error', async () => {
  const [[one], [other]] = await Promise.all([start(), start()]);
  await one.subscribe('news', ignore);
  await Promise.all([transfer(one, other), transfer(other, one)]);
  await eventually(async () =>
    expect([await one.publish('news', ''), await other.publish('news', '')]).toEqual([1, 0]),
  );
});

test('a switch throws and keeps the subscriptions if node-redis has renamed the method that removes them', async () => {
  const entry = createRequire(import.meta.url).resolve('@redis/client');
  const library = loadRenamed(entry, /dist\/lib\/(?!commands\/)/, /\bremoveAllPubSubListeners\b/g);
  const [from] = await start({}, library as Library);
  await from.subscribe('news', ignore);
  expect(() => invoke(from, '_extractPubSubListeners', [])).toThrow('has no `removeAllPubSubListeners`');
  expect(await from.publish('news', '')).toBe(1);
});
