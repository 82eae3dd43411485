import { createSentinel } from '@switchmaster/node-redis';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { connectionOf } from '../src/redis/client.ts';

test('the store notices the outage of a client from createSentinel(), whose `isReady` stays true', async () => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  const sentinelRootNodes = [{ host: sentinel.host, port: sentinel.port }];
  const client = createSentinel({ name: 'mymaster', sentinelRootNodes, RESP: 2 }).on('error', () => {});
  onTestFinished(() => client.destroy());
  const connection = connectionOf(await client.connect());
  expect(connection.isReady).toBe(true);
  master.hang('role');
  master.dropConnections();
  await eventually(() => expect(client.getMasterNode()).toBeUndefined());
  expect([client.isReady, connection.isReady]).toEqual([true, false]);
});
