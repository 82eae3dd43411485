import { createResolver } from '@switchmaster/core';
import { eventually, startCluster } from '@switchmaster/testing';
import * as redis from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import { linkOf } from '../src/socket/client-link.ts';
import { createTestClient } from './harness.ts';

test.each([
  ['is not sent', {}, 1],
  // If it waited, it could run on the next master after its timeout.
  ['is sent with `rejectInFlight`', { rejectInFlight: true }, 0],
])("while the resolver's check of the master is overdue, a write %s", async (_, commandOptions, unsent) => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const client = createTestClient(redis, resolver, { commandOptions }).on('error', () => {});
  onTestFinished(() => client.destroy());
  await client.connect();
  await cluster.freeze(await cluster.master());
  await eventually(() => expect(resolver.topology.verified).toBe(false));
  client.incr('counter').catch(() => {});
  const stream = linkOf(client as never)?.lastStream;
  await eventually(() => expect(stream).toMatchObject({ pending: 1, unsent }));
});
