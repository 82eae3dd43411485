// The same tests on both resolvers, so that an application's tests with the fake predict what happens in production.
import { addressOf, createResolver, type Resolver } from '@switchmaster/core';
import { startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import { describe, expect, onTestFinished, test } from 'vitest';
import { FakeResolver } from '../src/testing/index.ts';

/** Creates a resolver that has no master until `reveal()` is called. */
type Create = (master: FakeNode) => Promise<{ resolver: Resolver; reveal: () => void }>;

const createReal: Create = async (master) => {
  const sentinel = await startFakeSentinel({ master });
  onTestFinished(() => sentinel.close());
  master.hang();
  const resolver = createResolver({ name: 'mymaster', sentinels: [sentinel] });
  return { resolver, reveal: () => master.resume() };
};

const createFake: Create = async (master) => {
  const resolver = new FakeResolver({ master });
  resolver.setTopology({ verified: false });
  return { resolver, reveal: () => resolver.setTopology({ verified: true }) };
};

describe.each([
  ['the real resolver', createReal],
  ['the fake resolver', createFake],
])('%s', (_, create) => {
  async function setUp() {
    const master = await startFakeNode();
    onTestFinished(() => master.close());
    const { resolver, reveal } = await create(master);
    onTestFinished(() => resolver.close());
    return { resolver, reveal, address: { host: master.host, port: master.port } };
  }

  test('master() and connect() wait for a master', async () => {
    const { resolver, reveal, address } = await setUp();
    const waiting = Promise.all([resolver.master(), resolver.connect()]);
    expect(resolver.diagnose()).toBeInstanceOf(Error);
    reveal();
    const [master, socket] = await waiting;
    socket.destroy();
    expect([master, addressOf(socket)]).toEqual([address, address]);
    expect(resolver.diagnose()).toBeUndefined();
  });

  describe.each(['master', 'connect'] as const)('%s()', (method) => {
    test.each(['before', 'during'])(
      'rejects with the reason of a signal aborted %s the call',
      async (when) => {
        const { resolver } = await setUp();
        const controller = new AbortController();
        const reason = new Error('cancelled');
        if (when === 'before') controller.abort(reason);
        const waiting = resolver[method]({ signal: controller.signal });
        controller.abort(reason);
        await expect(waiting).rejects.toBe(reason);
      },
    );

    test('rejects with the reason of an aborted signal even if there is a master', async () => {
      const { resolver, reveal } = await setUp();
      reveal();
      await resolver.master();
      const reason = new Error('cancelled');
      await expect(resolver[method]({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    });

    test('rejects with an error of switchmaster after a timeout', async () => {
      const { resolver } = await setUp();
      await expect(resolver[method]({ signal: AbortSignal.timeout(1) })).rejects.toMatchObject({
        name: 'SwitchmasterError',
      });
    });

    test('rejects with CLOSED, whether it is called before or after close()', async () => {
      const { resolver } = await setUp();
      const waiting = resolver[method]().catch((error: unknown) => error);
      await resolver.close();
      expect(await waiting).toMatchObject({ code: 'CLOSED' });
      await expect(resolver[method]()).rejects.toMatchObject({ code: 'CLOSED' });
    });
  });

  test('after close(), diagnose(), follow() and the topology report it', async () => {
    const { resolver, reveal } = await setUp();
    reveal();
    await resolver.master();
    await resolver.close();
    expect(resolver.diagnose()).toMatchObject({ code: 'CLOSED' });
    expect(() => resolver.follow({ hold() {}, move() {}, release() {} })).toThrow('closed');
    expect(resolver.topology.phase).toBe('closed');
  });
});
