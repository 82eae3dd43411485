import { once } from 'node:events';
import { expectWarnings } from '@switchmaster/test-support/warnings';
import { eventually, startCluster, startFakeSentinel } from '@switchmaster/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createFailoverStream } from '../../src/index.ts';
import { addressOnly, assertNoLeaks, fastResolver, startFakes } from '../support/index.ts';

assertNoLeaks();

it.each([undefined, 'secret'])(
  'a full master is reported with its reply (password: %s)',
  async (password) => {
    await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
    const master = await cluster.master();
    await using sentinel = await startFakeSentinel({ master: addressOnly(master) });
    // This connection keeps the master full, even if others close.
    using occupant = await master.client();
    await occupant.command('CONFIG', 'SET', 'maxclients', 1);
    await using resolver = fastResolver({ sentinels: [addressOnly(sentinel)], node: { password } });
    await eventually(() =>
      expect(resolver.diagnose()?.message).toMatch(
        /rejected the connection: ERR max number of clients reached\.$/,
      ),
    );
  },
);

it('an address that accepts connections but has never replied gets both hints', async () => {
  await using fakes = await startFakes();
  fakes.master.hang();
  await using resolver = fastResolver({ sentinels: fakes.addresses, commandTimeoutMs: 300 });
  await eventually(() =>
    expect(resolver.diagnose()?.message).toMatch(/raise `commandTimeoutMs`.*set `mapAddress`/),
  );
});

it('a connected stream warns once in each outage in which its commands wait', async () => {
  const noReply = /still waiting for "mymaster".* did not reply to .*raise `commandTimeoutMs`\.$/;
  expectWarnings(noReply, noReply);
  await using fakes = await startFakes();
  await using resolver = fastResolver({ sentinels: fakes.addresses, commandTimeoutMs: 1000 });
  await resolver.master();
  const stream = createFailoverStream(resolver, { reconnect: true });
  onTestFinished(() => void stream.destroy());
  await once(stream.resume(), 'connect');
  for (const count of [1, 2]) {
    fakes.master.hang();
    stream.write('GET key\r\n');
    // oxlint-disable-next-line typescript/unbound-method -- A spy.
    await eventually(() => expect(process.emitWarning).toHaveBeenCalledTimes(count));
    fakes.master.resume();
    await eventually(() => expect([resolver.diagnose(), stream.pending]).toEqual([undefined, 0]));
  }
});

it('a closed stream stops watching the resolver, even if its last reply is never read', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  await using resolver = fastResolver({ sentinels: cluster.sentinels.map(addressOnly) });
  await resolver.master();
  const on = resolver.on.bind(resolver);
  const listeners = new Set<unknown>();
  vi.spyOn(resolver, 'on').mockImplementation((event, listener) => {
    const unsubscribe = on(event, listener);
    if (event === 'topology') listeners.add(listener);
    return () => {
      listeners.delete(listener);
      unsubscribe();
    };
  });
  const stream = createFailoverStream(resolver);
  onTestFinished(() => void stream.destroy());
  expect(listeners.size).toBeGreaterThan(0);
  stream.end('PING\r\n');
  await eventually(() => expect([stream.readableLength > 0, listeners.size]).toEqual([true, 0]));
});
