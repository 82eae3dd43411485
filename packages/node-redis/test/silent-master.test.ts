import { createResolver } from '@switchmaster/core';
import { eventually, startCluster } from '@switchmaster/testing';
import * as redis from 'redis';
import { expect, onTestFinished, test } from 'vitest';
import { linkOf } from '../src/socket/client-link.ts';
import { createTestClient } from './harness.ts';

const rejecting = { rejectInFlight: true };

async function startSilent(commandOptions: object = {}) {
  const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => resolver.close());
  const client = createTestClient(redis, resolver, { commandOptions }).on('error', () => {});
  onTestFinished(() => client.destroy());
  await client.connect();
  await cluster.freeze(await cluster.master());
  await eventually(() => expect(resolver.topology.verified).toBe(false));
  return { client, stream: linkOf(client as never)?.lastStream };
}

type Client = Awaited<ReturnType<typeof startSilent>>['client'];

// If such a write waited, it could run on the next master after its timeout.
test('a client with `rejectInFlight` writes to a silent master', async () => {
  const { client, stream } = await startSilent(rejecting);
  client.incr('counter').catch(() => {});
  await eventually(() => expect(stream).toMatchObject({ pending: 1, unsent: 0 }));
});

test.each<[string, (client: Client) => Promise<unknown>]>([
  ['command', (client) => client.sendCommand(['INCR', 'b'], rejecting)],
  ['pipeline', (client) => client.withCommandOptions(rejecting).multi().incr('b').execAsPipeline()],
])('a write waits for a silent master, until a %s with `rejectInFlight` follows', async (_, send) => {
  const { client, stream } = await startSilent();
  client.incr('a').catch(() => {});
  await eventually(() => expect(stream).toMatchObject({ pending: 1, unsent: 1 }));
  send(client).catch(() => {});
  await eventually(() => expect(stream).toMatchObject({ pending: 2, unsent: 0 }));
});
