import type { Follower } from '@switchmaster/core';
import { isResolver } from '@switchmaster/core/internal';
import { describe, expect, test } from 'vitest';
import { FakeResolver } from './fake-resolver.ts';

const [a, b] = [
  { host: 'a', port: 1 },
  { host: 'b', port: 2 },
];

function createFake(): FakeResolver {
  return new FakeResolver({ name: 'n', master: a, replicas: [b] });
}

/** Registers a follower and records its calls. */
async function follow(resolver: FakeResolver): Promise<{ calls: string[]; unfollow: () => void }> {
  const calls: string[] = [];
  const follower: Follower = {
    hold: (reason) => calls.push(`hold ${reason}`),
    move: (to, reason) => calls.push(`move ${to.host} ${reason}`),
    release: (reason) => calls.push(`release ${reason}`),
  };
  const unfollow = resolver.follow(follower);
  await Promise.resolve();
  return { calls, unfollow };
}

test('passes isResolver()', () => {
  expect(isResolver(createFake())).toBe(true);
});

describe('followers', () => {
  test('are notified of a failover', async () => {
    const resolver = createFake();
    const { calls } = await follow(resolver);
    expect(await resolver.failover()).toEqual(b);
    expect(calls).toEqual(['hold failover', 'move b promotion']);
    expect(resolver.topology).toMatchObject({ phase: 'following', master: b, replicas: [a], configEpoch: 1 });
  });

  test('are notified once of an aborted failover', async () => {
    const resolver = createFake();
    const { calls } = await follow(resolver);
    resolver.hold();
    resolver.hold();
    resolver.release();
    resolver.release();
    expect(calls).toEqual(['hold failover', 'release aborted']);
    expect(resolver.topology.master).toEqual(a);
  });

  test('are notified of a hold when they join, and of nothing after they leave', async () => {
    const resolver = createFake();
    resolver.hold('demoted');
    const { calls, unfollow } = await follow(resolver);
    unfollow();
    resolver.move();
    expect(calls).toEqual(['hold demoted']);
  });
});

test('master() waits for the end of a hold', async () => {
  const resolver = createFake();
  expect(await resolver.master()).toEqual(a);
  resolver.hold();
  const waiting = resolver.master();
  await expect(resolver.master({ signal: AbortSignal.timeout(1) })).rejects.toMatchObject({
    code: 'TIMED_OUT',
  });
  resolver.move();
  expect(await waiting).toEqual(b);
});

test('emits the same events as a real resolver', async () => {
  const resolver = createFake();
  const events: unknown[] = [];
  resolver.on('hold', ({ master, candidate }) => events.push([master.host, candidate?.host]));
  const off = resolver.on('switch', ({ from, to, phases }) =>
    events.push([from?.host, to.host, Object.keys(phases)]),
  );
  await resolver.failover();
  off();
  await resolver.failover();
  expect(events).toEqual([
    ['a', 'b'],
    ['a', 'b', ['heldAt', 'movedAt']],
    ['b', 'a'],
  ]);
});

test('records suspect() calls', () => {
  const resolver = createFake();
  resolver.suspect(a, 'READONLY');
  expect(resolver.suspicions).toEqual([{ address: a, error: 'READONLY' }]);
});

test('rejects calls after close()', async () => {
  const resolver = createFake();
  resolver.hold();
  const waiting = resolver.master();
  await resolver.close();
  await resolver.close();
  await expect(waiting).rejects.toMatchObject({ code: 'CLOSED' });
  expect(() => resolver.follow({ hold() {}, move() {}, release() {} })).toThrow('closed');
  expect(() => resolver.move()).toThrow('closed');
});

test('emits no event after close()', async () => {
  const resolver = createFake();
  const phases: string[] = [];
  resolver.on('topology', ({ phase }) => phases.push(phase));
  await resolver.close();
  resolver.setTopology({ minority: true });
  expect(phases).toEqual(['closed']);
});
