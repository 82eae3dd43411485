import type { LookupFunction } from 'node:net';
import { createResolver, type LossEvent } from '@switchmaster/core';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { allowWarning } from '@switchmaster/test-support/warnings';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { createStore, type SwitchmasterStore } from '../src/index.ts';
import { longTimeouts } from './clients.ts';

it('repeats a delete that a failover behind a host name has lost', async (context) => {
  requireLoopbacks(context);
  allowWarning(/^The cache is unavailable/);
  await using cluster = await startCluster({ addressing: 'hosts', replicas: 1, sentinels: 1 });
  const old = await cluster.master();
  const [next = old] = await cluster.replicas();
  await cluster.stopSentinel(0);
  let record = old.host;
  const lookup: LookupFunction = (_name, _options, callback) => callback(null, record, 4);
  await using resolver = createResolver({ nodes: [`cache.test:${old.port}`], node: { lookup } });
  const losses: LossEvent[] = [];
  resolver.on('loss', (event) => losses.push(event));
  const cache = createStore({ resolver, ...longTimeouts });
  onTestFinished(() => cache.disconnect());
  await (cache.store as SwitchmasterStore).ready({ signal: AbortSignal.timeout(20_000) });
  await cache.set('key', 'stale');
  await eventually(async () => expect(await next.command('DBSIZE')).toBe(1));

  await next.command('REPLICAOF', 'NO', 'ONE');
  await cache.delete('key');
  record = next.host;
  await old.command('REPLICAOF', next.host, next.port);

  await eventually(async () => expect(await next.command('DBSIZE')).toBe(0), { timeoutMs: 20_000 });
  await eventually(() => expect(losses).not.toEqual([]));
  expect(losses.map(({ bytes }) => bytes)).not.toContain(0);
  await cache.disconnect();
});
