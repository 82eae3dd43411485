import { connect } from 'node:net';
import { eventually, startFakeSentinel, type FakeSentinel } from '@switchmaster/testing';
import { describe, expect, it, vi } from 'vitest';
import type * as Clock from '../../src/clock.ts';
import {
  createResolver,
  createSentinelSet,
  formatAddress,
  type Resolver,
  type SentinelSet,
} from '../../src/index.ts';
import {
  addressOnly,
  at,
  type Fakes,
  fastTimeouts,
  assertNoLeaks,
  loopback,
  fastIntervals,
  fastResolver,
  Recorder,
  startFakes,
  startServer,
  within,
} from '../support/index.ts';

/** Core's clock ignores global fake timers, so the module is mocked. */
const clock = vi.hoisted(() => {
  // Test files share a process, and modules loaded by an earlier file would keep the real clock.
  vi.resetModules();
  return { aheadMs: 0 };
});
vi.mock('../../src/clock.ts', async (load) => {
  const real = await load<typeof Clock>();
  return { ...real, now: () => real.now() + clock.aheadMs };
});

assertNoLeaks();

const connections = (fakes: readonly FakeSentinel[]): number[] => fakes.map((fake) => fake.connections);
const states = ({ topology }: Resolver): string[] =>
  topology.sentinels.map(({ host, port, origin, state }) => `${host}:${port} ${origin} ${state}`);

/** Makes these sentinels list exactly each other as peers. */
function introduce(fakes: readonly FakeSentinel[]): void {
  for (const fake of fakes) {
    fake.others = fakes.filter((one) => one !== fake).map(({ host, port, id }) => ({ host, port, id }));
  }
}

/** How many times it received `SENTINEL SENTINELS`. */
const rounds = (received: FakeSentinel['received']): number =>
  received.filter(({ text }) => text.startsWith('SENTINEL SENTINELS')).length;

/** Waits for one more reply from each sentinel, which proves that their earlier messages were read. */
async function waitForNextReplies(fakes: readonly FakeSentinel[]): Promise<void> {
  const before = fakes.map(({ received }) => received.length);
  await eventually(() => {
    const since = fakes.map(({ received }, index) => rounds(received.slice(at(before, index))));
    expect(Math.min(...since)).toBeGreaterThan(1);
  });
}

async function stop(fake: FakeSentinel): Promise<void> {
  await fake.refuse();
  fake.dropConnections();
}

const forSet = {
  pingIntervalMs: fastIntervals.pingIntervalMs,
  refreshIntervalMs: fastIntervals.refreshIntervalMs,
  backoff: fastIntervals.backoff,
};
const forShared = {
  roleIntervalMs: fastIntervals.roleIntervalMs,
  discoveryTimeoutMs: fastIntervals.discoveryTimeoutMs,
};

const resolverForSet = (name: string, sentinels: SentinelSet): Resolver =>
  createResolver({ ...forShared, name, sentinels });

describe('periodic refreshes', () => {
  /** The master names that a sentinel was queried for, in order. */
  const queried = ({ received }: FakeSentinel): string[] =>
    received.flatMap(({ text }) => /^SENTINEL MASTER (.+)$/.exec(text)?.[1] ?? []);
  const times = (fake: FakeSentinel, name: string): number =>
    queried(fake).filter((one) => one === name).length;

  it('are scheduled per name, for all sentinels together', async () => {
    await using fakes = await startFakes();
    const names = Array.from({ length: 20 }, (_, index) => `name${index}`);
    for (const fake of fakes.sentinels) {
      for (const name of names)
        fake.monitor(name, { master: addressOnly(fakes.master), others: fake.others });
    }
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    const resolvers = names.map((name) => resolverForSet(name, sentinels));
    const lastRound = (fake: FakeSentinel): string[] => [...new Set(queried(fake).toReversed())].toReversed();
    await eventually(() => {
      const [first, ...others] = fakes.sentinels.map(lastRound);
      expect(first).toHaveLength(names.length);
      expect(names.every((name) => times(at(fakes.sentinels, 0), name) >= 3)).toBe(true);
      expect(first).not.toEqual(names);
      expect(others).toEqual([first, first]);
    });
    await Promise.all(resolvers.map((resolver) => resolver.close()));
  });

  it('for a name stop when its last resolver closes', async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    const only = at(fakes.sentinels, 0);
    only.monitor('other', { master: addressOnly(fakes.master) });
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    await using stays = resolverForSet('mymaster', sentinels);
    await stays.master(within(20_000));
    const first = resolverForSet('other', sentinels);
    const last = createResolver({ name: 'other', sentinels });
    const queriedMore = async (name: string, more: number): Promise<void> => {
      const goal = times(only, name) + more;
      await eventually(() => expect(times(only, name)).toBeGreaterThanOrEqual(goal));
    };
    await first.close();
    await queriedMore('other', 3);
    await last.close();
    await queriedMore('mymaster', 2);
    const before = times(only, 'other');
    await queriedMore('mymaster', 2);
    expect(times(only, 'other')).toBe(before);
  });

  it('are more frequent only for a name whose events are unavailable', async () => {
    await using fakes = await startFakes({ sentinels: 1 });
    const only = at(fakes.sentinels, 0);
    await using sentinels = createSentinelSet({ sentinels: fakes.addresses, refreshIntervalMs: 60_000 });
    await using unknown = resolverForSet('unknown', sentinels);
    await using known = resolverForSet('mymaster', sentinels);
    await known.master(within(20_000));
    await eventually(() => expect(times(only, 'unknown')).toBeGreaterThanOrEqual(5));
    expect(unknown.topology.master).toBeUndefined();
    expect(times(only, 'mymaster')).toBeLessThan(3);
  });
});

describe('a shared sentinel set', () => {
  const names = ['one', 'two', 'three', 'four', 'five'];

  it('has one connection per sentinel for any number of resolvers', async () => {
    await using fakes = await startFakes();
    const masters = names.map((_, index) => at([fakes.master, fakes.replica], index % 2));
    fakes.replica.role = 'master';
    for (const fake of fakes.sentinels) {
      for (const [index, name] of names.entries()) {
        fake.monitor(name, { master: addressOnly(at(masters, index)), others: fake.others, configEpoch: 1 });
      }
    }
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    const resolvers = names.map((name) => resolverForSet(name, sentinels));
    const found = await Promise.all(resolvers.map((resolver) => resolver.master(within(20_000))));
    expect(found).toEqual(masters.map(addressOnly));
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([1, 1, 1]));
    expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([1, 1, 1]);
    await Promise.all(resolvers.map((resolver) => resolver.close()));
  });

  it("notifies each resolver only of its own master's failover", async () => {
    await using fakes = await startFakes();
    for (const fake of fakes.sentinels) {
      fake.monitor('other', { master: addressOnly(fakes.master), others: fake.others, configEpoch: 1 });
    }
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    await using mine = resolverForSet('mymaster', sentinels);
    await using other = resolverForSet('other', sentinels);
    const [a, b] = [new Recorder(mine), new Recorder(other)];
    await Promise.all([mine.master(within(20_000)), other.master(within(20_000))]);
    for (const fake of fakes.sentinels) fake.switchMaster(addressOnly(fakes.replica), 'other');
    fakes.replica.promote();
    await eventually(() => expect(b.events.switch).toHaveLength(2));
    expect(a.calls).toEqual([]);
    expect(a.events.switch).toHaveLength(1);
    expect(mine.topology).toMatchObject({ phase: 'following', master: addressOnly(fakes.master) });
  });

  it('stays open when a resolver is closed', async () => {
    await using fakes = await startFakes();
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    const first = resolverForSet('mymaster', sentinels);
    await first.master(within(20_000));
    await first.close();
    await using second = resolverForSet('mymaster', sentinels);
    await second.master(within(20_000));
    await eventually(() => expect(fakes.sentinels.map(({ accepted }) => accepted)).toEqual([1, 1, 1]));
  });

  it('accepts no new resolvers after close(), while existing ones keep their topology', async () => {
    await using fakes = await startFakes();
    const sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses });
    await using resolver = resolverForSet('mymaster', sentinels);
    await resolver.master(within(20_000));
    await sentinels.close();
    await sentinels.close();
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([0, 0, 0]));
    expect(sentinels.sentinels).toEqual([]);
    expect(await resolver.master()).toEqual(addressOnly(fakes.master));
    (await resolver.connect(within(20_000))).destroy();
    expect(() => resolverForSet('mymaster', sentinels)).toThrow(
      expect.objectContaining({
        code: 'CLOSED',
        message: 'The sentinel set passed as `sentinels` is closed. Create a new one.',
      }) as Error,
    );
  });

  it('emits its own sentinel events', async () => {
    await using fakes = await startFakes({ sentinels: 2 });
    await using sentinels = createSentinelSet({ ...forSet, sentinels: fakes.addresses.slice(0, 1) });
    const heard: string[] = [];
    const undo = sentinels.on('sentinel', ({ address, state }) => heard.push(`${address.port} ${state}`));
    await using resolver = resolverForSet('mymaster', sentinels);
    await resolver.master(within(20_000));
    const [first, second] = fakes.addresses.map(({ port }) => port);
    await eventually(() =>
      expect(heard).toEqual([`${first} connected`, `${second} learnt`, `${second} connected`]),
    );
    expect(sentinels.sentinels).toEqual([
      { host: loopback, port: first, origin: 'configured', state: 'connected' },
      { host: loopback, port: second, origin: 'learnt', state: 'connected' },
    ]);
    undo();
    await stop(at(fakes.sentinels, 1));
    await eventually(() => expect(at(sentinels.sentinels, 1).state).toBe('lost'));
    expect(heard).toHaveLength(3);
  });
});

describe('sentinel discovery', () => {
  it('adds a sentinel as soon as another announces it', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, refreshIntervalMs: 60_000 });
    await resolver.master(within(20_000));
    await using fourth = await startFakeSentinel({
      host: loopback,
      master: addressOnly(fakes.master),
      configEpoch: 1,
    });
    introduce([...fakes.sentinels, fourth]);
    at(fakes.sentinels, 0).publish(
      '+sentinel',
      `sentinel ${fourth.id} ${fourth.host} ${fourth.port} @ mymaster ${fakes.master.host} ${fakes.master.port}`,
    );
    await eventually(() => expect(states(resolver)).toContain(`${loopback}:${fourth.port} learnt connected`));
  });

  it('adds a sentinel by polling if the event was missed', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await resolver.master(within(20_000));
    await using fourth = await startFakeSentinel({
      host: loopback,
      master: addressOnly(fakes.master),
      configEpoch: 1,
    });
    introduce([...fakes.sentinels, fourth]);
    await eventually(() => expect(states(resolver)).toContain(`${loopback}:${fourth.port} learnt connected`));
  });

  it('lets the resolver follow a failover after all configured sentinels are replaced', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const { calls, events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    let current: FakeSentinel[] = [...fakes.sentinels];
    const fresh: FakeSentinel[] = [];
    for (const old of fakes.sentinels) {
      const next = await startFakeSentinel({
        host: loopback,
        master: addressOnly(fakes.master),
        configEpoch: 1,
      });
      fresh.push(next);
      current = [...current.filter((one) => one !== old), next];
      introduce(current);
      await eventually(() => expect(states(resolver)).toContain(`${loopback}:${next.port} learnt connected`));
      await waitForNextReplies(current);
      await stop(old);
    }
    await eventually(() =>
      expect(states(resolver).sort()).toEqual(
        [
          ...fakes.addresses.map(({ port }) => `${loopback}:${port} configured lost`),
          ...fresh.map(({ port }) => `${loopback}:${port} learnt connected`),
        ].sort(),
      ),
    );
    fakes.select(at(fresh, 0), fakes.replica);
    fakes.promote(at(fresh, 0), fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold failover']));
    fakes.announce(fakes.replica, fresh);
    await eventually(() =>
      expect(calls).toEqual(['hold failover', `move ${formatAddress(fakes.replica)} announcement`]),
    );
    await eventually(() => expect(resolver.topology).toMatchObject({ phase: 'following', configEpoch: 2 }));
    expect(events.minority).toEqual([]);
    await Promise.all(fresh.map((one) => one.close()));
  });

  it('removes a discovered sentinel once it is down and no sentinel lists it', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses.slice(0, 1) });
    const { events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([1, 1, 1]));
    const gone = at(fakes.sentinels, 2);
    const left = fakes.sentinels.slice(0, 2);
    introduce(left);
    await waitForNextReplies(left);
    await stop(gone);
    await eventually(() => expect(states(resolver)).toContain(`${loopback}:${gone.port} learnt lost`));
    // Removal takes one minute, or two if the sentinel was listed again in between.
    const later = async (): Promise<void> => {
      clock.aheadMs += 61_000;
      await eventually(() => expect(resolver.topology.sentinels).toHaveLength(2), { timeoutMs: 5000 });
    };
    try {
      await eventually(later, { timeoutMs: 50_000 });
    } finally {
      clock.aheadMs = 0;
    }
    expect(events.sentinel.at(-1)).toMatchObject({ address: addressOnly(gone), state: 'forgotten' });
  });

  it('never removes a configured sentinel', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    await resolver.master(within(20_000));
    const gone = at(fakes.sentinels, 2);
    introduce(fakes.sentinels.slice(0, 2));
    await stop(gone);
    await eventually(() => expect(states(resolver)).toContain(`${loopback}:${gone.port} configured lost`));
    await gone.accept();
    await eventually(() =>
      expect(states(resolver)).toContain(`${loopback}:${gone.port} configured connected`),
    );
  });
});

describe('one sentinel with two addresses', () => {
  const aliasAddresses = (fakes: Fakes): string[] => fakes.addresses.map(({ port }) => `localhost:${port}`);

  it('keeps one connection if both are configured', async () => {
    await using fakes = await startFakes({ host: '127.0.0.1', sentinels: 1 });
    await using resolver = fastResolver({ sentinels: [...aliasAddresses(fakes), ...fakes.addresses] });
    await resolver.master(within(20_000));
    await eventually(() => expect(resolver.topology.sentinels).toHaveLength(1));
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([1]));
  });

  it('keeps the configured address if the other is discovered', async () => {
    await using fakes = await startFakes({ host: '127.0.0.1' });
    await using resolver = fastResolver({ sentinels: aliasAddresses(fakes) });
    await resolver.master(within(20_000));
    await eventually(() =>
      expect(states(resolver)).toEqual(
        aliasAddresses(fakes).map((address) => `${address} configured connected`),
      ),
    );
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([1, 1, 1]));
    // This holds whichever addresses the sentinels report.
    const queried = fakes.sentinels.map(({ received }) => received.length);
    await eventually(() =>
      expect(fakes.sentinels.every(({ received }, index) => received.length > at(queried, index) + 4)).toBe(
        true,
      ),
    );
    expect(connections(fakes.sentinels)).toEqual([1, 1, 1]);
  });

  it('is retried at both after a disconnect, and keeps one connection when it is back', async () => {
    await using fakes = await startFakes({ host: '127.0.0.1', sentinels: 1 });
    await using resolver = fastResolver({ sentinels: [...aliasAddresses(fakes), ...fakes.addresses] });
    await resolver.master(within(20_000));
    await eventually(() => expect(resolver.topology.sentinels).toHaveLength(1));
    const only = at(fakes.sentinels, 0);
    await stop(only);
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual(['lost', 'lost']),
    );
    await only.accept();
    await eventually(() => expect(states(resolver)).toHaveLength(1));
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([1]));
  });
});

describe('a disconnected sentinel', () => {
  it('is an error only if no other one replies', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const { events } = new Recorder(resolver);
    await eventually(() => expect(events.sentinel).toHaveLength(3));
    for (const [lost, fake] of fakes.sentinels.entries()) {
      expect(events.error).toEqual([]);
      await stop(fake);
      await eventually(() => expect(at(events.sentinel, 3 + lost).error).toBeDefined());
    }
    expect(events.error).toMatchObject([{ code: 'SENTINELS_UNREACHABLE' }]);
    expect(at(events.error, 0).message).toContain('No sentinel replied');
  });

  it('is reported, reconnected, and queried for missed changes', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, refreshIntervalMs: 60_000 });
    const { calls, events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    await eventually(() => expect(events.sentinel).toHaveLength(3));
    await Promise.all(fakes.sentinels.map((fake) => stop(fake)));
    await eventually(() =>
      expect(events.sentinel.slice(3).map(({ state }) => state)).toEqual(['lost', 'lost', 'lost']),
    );
    expect(at(events.error, 0)).toMatchObject({ code: 'SENTINELS_UNREACHABLE' });
    // No subscriber receives this event.
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    expect(calls).toEqual([]);
    await Promise.all(fakes.sentinels.map((fake) => fake.accept()));
    await eventually(() => expect(calls.at(-1)).toBe(`move ${formatAddress(fakes.replica)} announcement`));
    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ state }) => state)).toEqual([
        'connected',
        'connected',
        'connected',
      ]),
    );
  });

  it('is detected if it hangs', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({
      sentinels: fakes.addresses,
      refreshIntervalMs: 60_000,
      ...fastTimeouts,
    });
    const { events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    const hung = at(fakes.sentinels, 1);
    hung.hang();
    await eventually(() => expect(events.sentinel.filter(({ state }) => state === 'lost')).toHaveLength(1));
    expect(events.sentinel.find(({ state }) => state === 'lost')).toMatchObject({
      address: addressOnly(hung),
      error: {
        code: 'TIMED_OUT',
        message: `Sentinel ${loopback}:${hung.port} did not reply to PING within 500 ms.`,
      },
    });
    hung.resume();
    await eventually(() =>
      expect(states(resolver)).toContain(`${loopback}:${hung.port} configured connected`),
    );
  });

  it('is no minority if it hangs behind an address that then leads to another sentinel', async () => {
    await using fakes = await startFakes();
    const [hung, next] = [at(fakes.sentinels, 0), at(fakes.sentinels, 1)];
    let target = hung;
    await using service = await startServer((client) => {
      const sentinel = connect(target.port, target.host).on('error', () => {});
      client.on('close', () => sentinel.destroy());
      client.pipe(sentinel.on('close', () => client.destroy())).pipe(client);
    });
    await using resolver = fastResolver({
      sentinels: [addressOnly(service)],
      onMinority: 'hold',
      ...fastTimeouts,
      // The hung sentinel's grace period must be over when the address is dialed again.
      backoff: { initialMs: 400, maxMs: 400 },
    });
    await waitForNextReplies(fakes.sentinels);
    const { calls, events } = new Recorder(resolver);

    target = next;
    hung.hang();

    await eventually(() =>
      expect(events.sentinel).toContainEqual(
        expect.objectContaining({ address: addressOnly(next), state: 'forgotten' }),
      ),
    );
    await waitForNextReplies([next]);
    expect(events.minority).toEqual([]);
    expect(calls).toEqual([]);
  });

  it('on RESP2 counts as lost if either of its two connections closes', async () => {
    await using fakes = await startFakes({ sentinels: 1, sentinel: { protocol: 2 } });
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...fastTimeouts });
    const { events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    const only = at(fakes.sentinels, 0);
    only.hang('ping');
    await eventually(() => expect(events.sentinel.map(({ state }) => state)).toContain('lost'));
    only.resume();
    await eventually(() => expect(events.sentinel.at(-1)?.state).toBe('connected'));
    await eventually(() => expect(connections(fakes.sentinels)).toEqual([2]));
  });

  it('does not move clients back when it returns with stale information', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const { calls } = new Recorder(resolver);
    await resolver.master(within(20_000));
    const away = at(fakes.sentinels, 2);
    await stop(away);
    fakes.announce(fakes.replica, fakes.sentinels.slice(0, 2));
    fakes.replica.promote();
    await eventually(() => expect(resolver.topology.configEpoch).toBe(2));
    const after = [...calls];
    await away.accept();
    await eventually(() =>
      expect(resolver.topology.sentinels[2]).toMatchObject({ master: addressOnly(fakes.master) }),
    );
    // The old master still reports the role master too.
    const queried = fakes.master.received.length;
    await eventually(() => expect(fakes.master.received.length).toBeGreaterThan(queried));
    expect(calls).toEqual(after);
    expect(resolver.topology).toMatchObject({ phase: 'following', master: addressOnly(fakes.replica) });
  });
});

describe('when all sentinels are down', () => {
  it('traffic continues, and a restarted master is used after hold.timeoutMs', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...fastTimeouts });
    const { calls, events } = new Recorder(resolver);
    await resolver.master(within(20_000));
    await Promise.all(fakes.sentinels.map((fake) => stop(fake)));
    await eventually(() => expect(resolver.topology.minority).toBe(true));
    expect(events.minority).toMatchObject([{ minority: true, reachable: 0, known: 3 }]);
    expect(await resolver.master()).toEqual(addressOnly(fakes.master));
    (await resolver.connect()).destroy();

    await fakes.master.refuse();
    fakes.master.dropConnections();
    await eventually(() => expect(resolver.topology.verified).toBe(false));
    const waiting = resolver.connect(within(20_000));
    await expect(resolver.master(within(100))).rejects.toMatchObject({ code: 'SENTINELS_UNREACHABLE' });
    await fakes.master.accept();
    const queried = fakes.master.received.length;
    const socket = await waiting;
    expect(fakes.master.received.slice(queried).map(({ text }) => text)).toContain('ROLE');
    expect(socket.remotePort).toBe(fakes.master.port);
    socket.destroy();
    expect(calls).toEqual(['hold failover', 'release deadline']);
  });

  it('a master that restarts as a replica is not returned', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses, ...fastTimeouts });
    await resolver.master(within(20_000));
    await Promise.all(fakes.sentinels.map((fake) => stop(fake)));
    await fakes.master.refuse();
    fakes.master.dropConnections();
    await eventually(() => expect(resolver.topology.verified).toBe(false));
    fakes.master.role = 'replica';
    fakes.master.master = addressOnly(fakes.replica);
    await fakes.master.accept();
    await expect(resolver.master(within(300))).rejects.toMatchObject({ name: 'SwitchmasterError' });
    // The node reports which master it replicates, and that node confirms its role.
    fakes.replica.promote();
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(fakes.replica));
  });
});

it('a sentinel that rejects HELLO reports a failover by its events, and stays connected', async () => {
  await using fakes = await startFakes({ sentinels: 1, sentinel: { protocol: 2 } });
  await using resolver = fastResolver({ sentinels: fakes.addresses, refreshIntervalMs: 600_000 });
  await resolver.master(within(20_000));
  const { events } = new Recorder(resolver);
  fakes.replica.promote();
  fakes.announce(fakes.replica);
  await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(fakes.replica)));
  expect(events.sentinel).toEqual([]);
});
