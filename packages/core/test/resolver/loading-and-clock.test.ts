import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, it, vi } from 'vitest';
import { addressOnly, assertNoLeaks, loopback, fastResolver, within } from '../support/index.ts';

assertNoLeaks();

it('a master that is loading its dataset is not used until it has finished', async () => {
  await using master = await startFakeNode({ host: loopback });
  await using fake = await startFakeSentinel({ host: loopback, master: addressOnly(master) });
  await using resolver = fastResolver({ sentinels: [fake] });
  await resolver.master(within(20_000));
  // A restart closes all connections. The server then replies to `ROLE` while it is still loading.
  master.reply('ping', '-LOADING Redis is loading the dataset in memory\r\n');
  master.dropConnections();
  await eventually(() => expect(resolver.topology.verified).toBe(false));
  const late = { signal: AbortSignal.timeout(100) };
  await expect(resolver.connect(late)).rejects.toMatchObject({
    code: 'MASTER_UNREACHABLE',
    message: expect.stringContaining('is loading its data') as string,
  });
  master.reply('ping', undefined);
  const socket = await resolver.connect(within(20_000));
  expect(resolver.topology.verified).toBe(true);
  socket.on('error', () => {}).destroy();
});

it('a fake clock that jumps does not affect the resolver', async () => {
  await using master = await startFakeNode({ host: loopback });
  await using fake = await startFakeSentinel({ host: loopback, master: addressOnly(master) });
  await using resolver = fastResolver({ sentinels: [fake] });
  await resolver.master(within(20_000));
  const [before, connections] = [fake.received.length, fake.accepted];
  vi.useFakeTimers();
  try {
    vi.advanceTimersByTime(24 * 60 * 60 * 1000);
  } finally {
    vi.useRealTimers();
  }
  expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
  await eventually(() => expect(fake.received.length).toBeGreaterThan(before));
  expect(fake.received.length - before).toBeLessThan(50);
  expect(fake.accepted).toBe(connections);
});
