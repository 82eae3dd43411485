import type { LookupFunction } from 'node:net';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { eventually, startCluster } from '@switchmaster/testing';
import { beforeEach, expect, it } from 'vitest';
import { now } from '../../src/clock.ts';
import { NamedNodes, startNode } from './named-nodes.ts';
import { assertNoLeaks } from '../support/index.ts';

assertNoLeaks();
beforeEach(requireLoopbacks);

it.each([
  ['another process', '2', 2],
  ['another address of the same process', '1', 1],
])('a silent master is left after 5 s for %s', async (_, runId, switches) => {
  const old = await startNode(1, 0);
  const next = await startNode(2, old.port, { runId });
  const nodes = new NamedNodes([old], { commandTimeoutMs: 500 });
  const socket = await nodes.connect();
  await nodes.afterPoll();
  const hungAt = now();
  old.hang();
  nodes.records = [next];
  await eventually(() => expect(socket.destroyed).toBe(true), { timeoutMs: 30_000 });
  // A poll that was in flight can have begun before the hang.
  expect(now() - hungAt).toBeGreaterThan(4500);
  expect(nodes.seen.calls.at(-1)).toMatch(/^move cache\.test/);
  expect(nodes.seen.events.switch).toHaveLength(switches);
});

it('the last address of a name is used after a lookup has hung for 5 s', async () => {
  const node = await startNode(1, 0);
  let lookups = 0;
  const lookup: LookupFunction = (_name, _options, done) =>
    void (lookups++ === 0 && done(null, node.host, 4));
  const nodes = new NamedNodes([node], { node: { lookup }, connectTimeoutMs: 300 });
  await nodes.usesMaster(nodes.name);
  const startedAt = now();
  expect((await nodes.connect()).remoteAddress).toBe(node.host);
  expect(now() - startedAt).toBeGreaterThan(4500);
  // The default connect timeout of node-redis ends an attempt before it can have waited that long.
  expect((await nodes.connect({ attempt: { timeoutMs: 4500 } })).remoteAddress).toBe(node.host);
});

it('a handover behind a host name is measured as lossless', async () => {
  await using cluster = await startCluster({ addressing: 'hosts', replicas: 1, sentinels: 1 });
  const old = await cluster.master();
  const [next = old] = await cluster.replicas();
  await cluster.stopSentinel(0);
  await old.command('CONFIG', 'SET', 'repl-ping-replica-period', '3600');
  const nodes = new NamedNodes([old]);
  await nodes.connect();
  await old.command('SET', 'key', 'value');
  await eventually(async () => expect(await next.command('EXISTS', 'key')).toBe(1));
  await nodes.afterPoll();
  await next.command('REPLICAOF', 'NO', 'ONE');
  nodes.records = [next];
  await old.command('REPLICAOF', next.host, next.port);
  await eventually(() => expect(nodes.seen.events.loss).toMatchObject([{ bytes: 0, final: true }]), {
    timeoutMs: 20_000,
  });
  await nodes.resolver.close();
});
