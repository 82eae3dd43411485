import { createResolver } from '@switchmaster/core';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { createTestClient, libraries } from './harness.ts';

test.each(libraries)('%s: a WAIT from the hold of a lossy failover confirms nothing', async (_, library) => {
  await using master = await startFakeNode();
  await using replica = await startFakeNode({ role: 'replica', master });
  await using sentinel = await startFakeSentinel({ master, replicas: [replica] });
  const resolver = createResolver({ name: 'mymaster', sentinels: [sentinel], hold: { timeoutMs: 60_000 } });
  const client = createTestClient(library, resolver, { RESP: 2, commandOptions: { timeout: 60_000 } });
  onTestFinished(() => {
    client.destroy();
    return resolver.close();
  });
  for (const command of ['wait', 'publish']) replica.reply(command, ':1\r\n');
  await client.connect();
  await client.set('first', 'value');
  const group = sentinel.group('mymaster');
  group.fields = { flags: 'master,s_down,failover_in_progress', 'failover-state': 'send_slaveof_noone' };
  sentinel.publish('+odown', `master mymaster ${master.host} ${master.port} #quorum 1/1`);
  sentinel.publishReplica('+selected-slave', replica);
  await eventually(() => expect(resolver.topology.phase).toBe('holding'));
  const calls = [
    client.set('second', 'value'),
    client.wait(1, 0),
    client.multi().wait(1, 0).execAsPipeline(),
  ];
  replica.promote();
  group.fields = {};
  sentinel.switchMaster(replica);
  expect(await Promise.all(calls)).toEqual(['OK', 0, [0]]);
  expect(await client.wait(1, 0)).toBe(1);
});

test.each(libraries)('%s: no command runs in database 0 if only SELECT is refused', async (_, library) => {
  await using master = await startFakeNode();
  await using sentinel = await startFakeSentinel({ master });
  master.reply('select', '-BUSY Redis is busy running a script.\r\n');
  const client = createTestClient(
    library,
    { name: 'mymaster', sentinels: [sentinel] },
    { RESP: 2, database: 1 },
  );
  onTestFinished(() => client.destroy());
  const connected = client.on('error', () => {}).connect();
  await expect(client.set('refused', 'value')).rejects.toThrow('BUSY');
  master.reply('select', '+OK\r\n');
  await connected;
  await client.set('later', 'value');
  expect([...master.data.keys()]).toEqual(['later']);
});

test.each(libraries)(
  '%s: a write behind an unanswered SELECT runs on the next connection',
  async (_, library) => {
    await using master = await startFakeNode();
    await using sentinel = await startFakeSentinel({ master });
    master.reply('select', '+OK\r\n');
    master.hang('select');
    const client = createTestClient(
      library,
      { name: 'mymaster', sentinels: [sentinel] },
      { RESP: 2, database: 1 },
    );
    onTestFinished(() => client.destroy());
    const calls = Promise.all([client.on('error', () => {}).connect(), client.set('key', 'value')]);
    await eventually(() => master.received.some(({ text }) => text === 'SELECT 1'));
    master.dropConnections();
    master.resume();
    expect(await calls).toEqual([client, 'OK']);
  },
);
