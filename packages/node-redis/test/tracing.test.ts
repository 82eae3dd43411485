import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createResolver } from '@switchmaster/core';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { createClient } from '../src/index.ts';

const channel = 'tracing:node-redis:command:start';

it("node-redis' spans name the server that the client is connected to", async () => {
  await using cluster = await startCluster({ replicas: 1 });
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  const servers: string[] = [];
  const record = (message: unknown): void => {
    const { serverAddress, serverPort } = message as { serverAddress: string; serverPort: number };
    servers.push(`${serverAddress}:${serverPort}`);
  };
  subscribe(channel, record);
  const [master, replica] = [createClient(resolver), createClient(resolver, { role: 'replica' })];
  const old = await cluster.settled();
  const [other] = await cluster.replicas();
  try {
    await master.connect();
    await replica.connect();
    servers.length = 0;
    await master.get('key');
    await replica.get('key');
    expect(servers).toEqual([old.address, other?.address]);
    await cluster.failover();
    const next = await cluster.masterAfter(old);
    await eventually(async () => {
      servers.length = 0;
      await master.set('key', 'value');
      expect(servers).toEqual([next.address]);
    });
  } finally {
    unsubscribe(channel, record);
    master.destroy();
    replica.destroy();
  }
});
