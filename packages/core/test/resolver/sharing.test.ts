import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { eventually, selfSignedCertificate } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import {
  createResolver,
  createSentinelSet,
  formatAddress,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import {
  addressOnly,
  at,
  type Fakes,
  assertNoLeaks,
  fastIntervals,
  Recorder,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

const { connectTimeoutMs, commandTimeoutMs, pingIntervalMs, refreshIntervalMs, backoff } = fastIntervals;
const forSet = { connectTimeoutMs, commandTimeoutMs, pingIntervalMs, refreshIntervalMs, backoff };
const forResolver = { name: 'mymaster', roleIntervalMs: 100, discoveryTimeoutMs: 150 };

type Member = Recorder & { readonly resolver: Resolver };

interface Harness extends AsyncDisposable {
  readonly fakes: Fakes;
  /** A resolver on the shared set, and its events. */
  readonly join: (options?: Partial<ResolverOptions>) => Member;
}

async function setUp(): Promise<Harness> {
  const fakes = await startFakes();
  const sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
  const resolvers: AsyncDisposable[] = [sentinels, fakes];
  return {
    fakes,
    join: (options) => {
      const resolver = createResolver({ ...forResolver, sentinels, ...options });
      resolvers.unshift(resolver);
      return Object.assign(new Recorder(resolver), { resolver });
    },
    async [Symbol.asyncDispose]() {
      for (const one of resolvers) await one[Symbol.asyncDispose]();
    },
  };
}

/** Counts monitoring connections, which are the only ones that send `ROLE`. */
const monitorConnections = ({ master }: Fakes): number => master.connections;

describe('resolvers with the same set, name and settings', () => {
  it('monitor the master over one connection, and move in the same tick', async () => {
    await using createHarness = await setUp();
    const { fakes, join } = createHarness;
    const members = Array.from({ length: 50 }, () => join());
    await Promise.all(members.map(({ resolver }) => resolver.master(within(20_000))));
    expect(monitorConnections(fakes)).toBe(1);
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(at(members, 0).calls).toHaveLength(2));
    const move = `move ${formatAddress(fakes.replica)} announcement`;
    expect(members.map(({ calls }) => calls)).toEqual(members.map(() => ['hold failover', move]));
    expect(new Set(members.map(({ events }) => at(events.switch, -1))).size).toBe(1);
    expect(new Set(members.map(({ resolver }) => resolver.topology)).size).toBe(1);
  });

  it('publish each event once on the diagnostics channels', async () => {
    const published: unknown[] = [];
    const note = (message: unknown): void => void published.push(message);
    subscribe('switchmaster:switch', note);
    try {
      await using createHarness = await setUp();
      const members = Array.from({ length: 3 }, () => createHarness.join());
      await Promise.all(members.map(({ resolver }) => resolver.master(within(20_000))));
      expect(published).toEqual(at(members, 0).events.switch);
    } finally {
      unsubscribe('switchmaster:switch', note);
    }
  });

  it('have their own followers and listeners, and close independently', async () => {
    await using createHarness = await setUp();
    const { fakes, join } = createHarness;
    const [one, other] = [join(), join()];
    await other.resolver.master(within(20_000));
    await one.resolver.close();
    expect(one.resolver.topology).toMatchObject({ phase: 'closed', master: addressOnly(fakes.master) });
    await expect(one.resolver.master()).rejects.toThrow(expect.objectContaining({ code: 'CLOSED' }) as Error);
    const received = Object.values(one.events).flat().length;
    expect(monitorConnections(fakes)).toBe(1);
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    await eventually(() => expect(at(other.events.switch, -1).to).toEqual(addressOnly(fakes.replica)));
    expect(one.calls).toEqual([]);
    expect(Object.values(one.events).flat()).toHaveLength(received);
    await other.resolver.close();
    await eventually(() => expect(fakes.nodes.map(({ connections }) => connections)).toEqual([0, 0]));
  });

  it('receive the state that was known before they joined', async () => {
    await using createHarness = await setUp();
    const { fakes, join } = createHarness;
    await join().resolver.master(within(20_000));
    const late = join();
    expect(late.resolver.topology).toMatchObject({ phase: 'following', master: addressOnly(fakes.master) });
    expect(late.events.switch).toEqual([]);
    await expect(late.resolver.master()).resolves.toEqual(addressOnly(fakes.master));
    expect(late.events.topology).toEqual([late.resolver.topology]);
    expect(late.events.switch).toMatchObject([
      {
        name: 'mymaster',
        from: undefined,
        to: addressOnly(fakes.master),
        reason: 'discovery',
        configEpoch: 1,
      },
    ]);
    expect(late.calls).toEqual([]);
  });

  it('receive a hold that is active when they join, and its end', async () => {
    await using createHarness = await setUp();
    const { fakes, join } = createHarness;
    const early = join();
    await early.resolver.master(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(early.calls).toEqual(['hold failover']));
    const late = join();
    fakes.abort(at(fakes.sentinels, 0));
    await eventually(() => expect(early.calls).toEqual(['hold failover', 'release aborted']));
    expect(late.calls).toEqual(early.calls);
    const last = join();
    await last.resolver.master(within(20_000));
    expect(last.calls).toEqual([]);
  });

  it('can be created and closed from a listener of one of them', async () => {
    await using createHarness = await setUp();
    const { fakes, join } = createHarness;
    const first = join();
    const second = join();
    const made: Member[] = [];
    await second.resolver.master(within(20_000));
    first.resolver.on('hold', () => {
      made.push(join());
      void second.resolver.close();
    });
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(first.calls).toHaveLength(2));
    expect(made.map(({ calls }) => at(calls, -1))).toEqual([at(first.calls, -1)]);
    expect(second.calls.filter((call) => call.startsWith('move'))).toEqual([]);
  });
});

it('resolvers with different settings have separate monitors', async () => {
  await using createHarness = await setUp();
  const { fakes, join } = createHarness;
  const members = [join({ switchOn: 'promotion' }), join(), join({ node: { lookup: () => {} } })];
  await Promise.all(members.map(({ resolver }) => resolver.master(within(20_000))));
  expect(monitorConnections(fakes)).toBe(3);
  fakes.select(at(fakes.sentinels, 0), fakes.replica);
  fakes.promote(at(fakes.sentinels, 0), fakes.replica);
  await eventually(() => expect(at(members, 0).calls).toHaveLength(2));
  expect(at(members, 1).calls).toEqual(['hold failover']);
});

describe('resolvers created from addresses', () => {
  const input = ({ addresses }: Fakes): ResolverOptions => ({
    ...fastIntervals,
    name: 'mymaster',
    sentinels: addresses,
  });

  it('share their sentinel connections until the last one closes', async () => {
    await using fakes = await startFakes();
    const resolvers = Array.from({ length: 20 }, () => createResolver(input(fakes)));
    await Promise.all(resolvers.map((resolver) => resolver.master(within(20_000))));
    await eventually(() => expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([1, 1, 1]));
    expect(monitorConnections(fakes)).toBe(1);
    const [first, ...others] = resolvers;
    const connected = Array(3).fill('connected');
    await eventually(() => expect(first?.topology.sentinels.map(({ state }) => state)).toEqual(connected));
    await Promise.all(others.map((resolver) => resolver.close()));
    expect(fakes.sentinels.map(({ connections }) => connections)).toEqual([1, 1, 1]);
    expect(first?.topology.sentinels.map(({ state }) => state)).toEqual(connected);
    await first?.close();
    await first?.close();
    await eventually(() => expect(fakes.sentinels.map(({ connections }) => connections)).toEqual([0, 0, 0]));
  });

  it('do not share them if their checkServerIdentity closures have only the source code in common', async () => {
    const tls = selfSignedCertificate();
    await using fakes = await startFakes({ sentinel: { tls }, node: { tls } });
    const checking = (isPinned: boolean): ResolverOptions => {
      const checkServerIdentity = (): Error | undefined => (isPinned ? undefined : new Error('not pinned'));
      const server = { tls: { ca: tls.ca, checkServerIdentity } };
      return { ...input(fakes), sentinel: server, node: server };
    };
    await using accepting = createResolver(checking(true));
    await accepting.master(within(20_000));
    await using rejecting = createResolver(checking(false));
    await eventually(() => expect(rejecting.diagnose()?.message).toContain('not pinned'));
    expect(rejecting.topology.master).toBeUndefined();
    const socket = await accepting.connect(within(20_000));
    socket.on('error', () => {}).destroy();
  });

  it('open new connections after all were closed', async () => {
    await using fakes = await startFakes();
    for (const round of [1, 2]) {
      await using resolver = createResolver(input(fakes));
      await resolver.master(within(20_000));
      await eventually(() =>
        expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([round, round, round]),
      );
    }
  });

  it('do not share connections if their settings differ', async () => {
    await using fakes = await startFakes();
    await using one = createResolver(input(fakes));
    await using other = createResolver({ ...input(fakes), pingIntervalMs: 150 });
    await Promise.all([one.master(within(20_000)), other.master(within(20_000))]);
    await eventually(() => expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([2, 2, 2]));
  });
});
