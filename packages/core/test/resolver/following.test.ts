import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { eventually, type FakeNode, type FakeSentinel, retryOnStall } from '@switchmaster/testing';
import { afterEach, describe, expect, it } from 'vitest';
import {
  addressOf,
  createResolver,
  formatAddress,
  type Follower,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import {
  addressOnly,
  at,
  type Fakes,
  fastTimeouts,
  assertNoLeaks,
  promotedPriority,
  fastResolver,
  Recorder,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

interface Fixture extends Fakes {
  readonly resolver: Resolver;
  readonly calls: string[];
  readonly events: Recorder['events'];
}

/** Starts fake servers and a resolver that has discovered their master. */
async function createFixture(
  options: Partial<ResolverOptions> = {},
  fakesOptions: Parameters<typeof startFakes>[0] = {},
): Promise<Fixture> {
  const fakes = await startFakes(fakesOptions);
  // The hold must not time out on a busy machine before the event that should end it.
  const resolver = fastResolver({ sentinels: fakes.addresses, hold: { timeoutMs: 20_000 }, ...options });
  const { calls, events } = new Recorder(resolver);
  await resolver.master(within(20_000));
  await eventually(() => expect(resolver.topology.sentinels.every(({ master }) => master)).toBe(true));
  return {
    ...fakes,
    resolver,
    calls,
    events,
    async [Symbol.asyncDispose]() {
      await resolver.close();
      await fakes[Symbol.asyncDispose]();
    },
  };
}

describe('a planned failover', () => {
  it("with switchOn: 'promotion' causes a hold, then a move as soon as the candidate reports the role master", () =>
    retryOnStall(
      async () => {
        await using fixture = await createFixture({ switchOn: 'promotion' });
        const { resolver, calls, events, master, replica } = fixture;
        const leader = at(fixture.sentinels, 0);
        fixture.select(leader, replica);
        await eventually(() => expect(calls).toEqual(['hold failover']));
        expect(resolver.topology).toMatchObject({ phase: 'holding', candidate: addressOnly(replica) });
        fixture.promote(leader, replica);
        await eventually(() =>
          expect(calls).toEqual(['hold failover', `move ${formatAddress(replica)} promotion`]),
        );
        expect(resolver.topology).toMatchObject({
          phase: 'provisional',
          master: addressOnly(replica),
          verified: true,
        });
        fixture.announce(replica);
        await eventually(() =>
          expect(resolver.topology).toMatchObject({ phase: 'following', configEpoch: 2 }),
        );
        expect(calls).toHaveLength(2);
        const name = 'mymaster';
        const [from, to] = [addressOnly(master), addressOnly(replica)];
        expect(events.hold).toMatchObject([{ name, reason: 'failover', master: from, candidate: to }]);
        expect(events.switch.slice(1)).toMatchObject([{ name, reason: 'promotion', from, to }]);
        expect(events.release).toEqual([]);
      },
      { stallMs: 1000 },
    ));

  it('reports its phases in the switch event', async () => {
    await using fixture = await createFixture({ switchOn: 'promotion' });
    const { calls, events, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(1));
    fixture.promote(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(2));
    const { phases, at: now } = at(events.switch, -1);
    const { selectedAt = 0, heldAt = 0, promotedAt = 0, movedAt = 0 } = phases;
    const order = [selectedAt, heldAt, promotedAt, movedAt];
    expect(order).toEqual([...order].sort((a, b) => a - b));
    expect(selectedAt).toBeGreaterThan(Date.now() - 60_000);
    expect(movedAt).toBe(now);
    expect(phases.announcedAt).toBeUndefined();
    expect(Object.isFrozen(at(events.switch, -1))).toBe(true);
  });

  it('makes master() and connect() wait until it is over', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(1));
    await expect(resolver.master(within(20))).rejects.toThrow(
      'traffic is held because a failover is in progress',
    );
    const waiting = Promise.all([resolver.master(within(20_000)), resolver.connect(within(20_000))]);
    fixture.complete(at(fixture.sentinels, 0), replica);
    const [address, socket] = await waiting;
    expect(address).toEqual(addressOnly(replica));
    expect(addressOf(socket)).toEqual(addressOnly(replica));
    expect(socket.remotePort).toBe(replica.port);
    socket.destroy();
  });

  it('back to a former master that some sentinels have not seen demoted moves at the announcement', async () => {
    await using fixture = await createFixture({ switchOn: 'promotion' });
    const { calls, replica, sentinels } = fixture;
    for (const fake of sentinels.slice(1)) {
      const group = fake.group('mymaster');
      const fields = { 'role-reported': 'master', 'role-reported-time': 9000, 'info-refresh': 9000 };
      group.replicas = group.replicas.map((one) => ({ ...one, fields }));
    }
    const queried = (server: FakeSentinel | FakeNode, what: string): number =>
      server.received.filter(({ text }) => text === what).length;
    const answers = sentinels.map((one) => queried(one, 'SENTINEL MASTER mymaster'));
    fixture.select(at(sentinels, 0), replica);
    await eventually(() => expect(calls).toEqual(['hold failover']));
    // Once the second reply is sent, the resolver has read the first. A real promotion would take another 100 ms; a
    // fake one is instant.
    await eventually(() => {
      const since = sentinels.map((one, n) => queried(one, 'SENTINEL MASTER mymaster') - at(answers, n));
      expect(Math.min(...since)).toBeGreaterThan(1);
    });
    fixture.promote(at(sentinels, 0), replica);
    const before = queried(replica, 'ROLE');
    await eventually(() => expect(queried(replica, 'ROLE')).toBeGreaterThan(before + 3));
    expect(calls).toEqual(['hold failover']);
    fixture.announce(replica);
    await eventually(() =>
      expect(calls).toEqual(['hold failover', `move ${formatAddress(replica)} announcement`]),
    );
  });

  it('that is aborted releases traffic immediately', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, events, master, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(resolver.topology.replicas[0]?.priority).toBe(promotedPriority));
    fixture.abort(at(fixture.sentinels, 0));
    await eventually(() => expect(calls).toEqual(['hold failover', 'release aborted']));
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
    expect(events.release[0]?.heldMs).toBeGreaterThan(0);
  });

  it('that stalls releases traffic at the hold timeout', async () => {
    await using fixture = await createFixture({ hold: { timeoutMs: 150 } });
    const { calls, events, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toEqual(['hold failover', 'release deadline']));
    expect(events.release[0]?.heldMs).toBeGreaterThanOrEqual(150);
  });

  it('causes no hold with hold: false, and then moves at the promotion', async () => {
    await using fixture = await createFixture({ hold: false });
    const { calls, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.promote(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toEqual([`move ${formatAddress(replica)} promotion`]));
  });

  it('moves at the announcement by default', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.promote(at(fixture.sentinels, 0), replica);
    // By now the candidate has reported the role master.
    await eventually(() =>
      expect(replica.received.filter(({ text }) => text === 'ROLE').length).toBeGreaterThan(3),
    );
    expect(calls).toEqual(['hold failover']);
    fixture.announce(replica, fixture.sentinels.slice(1));
    await eventually(() =>
      expect(calls).toEqual(['hold failover', `move ${formatAddress(replica)} announcement`]),
    );
    await eventually(() => expect(resolver.topology.phase).toBe('following'));
  });

  it('of another master name is ignored', async () => {
    await using fixture = await createFixture();
    const { calls, events, master, replica } = fixture;
    for (const fake of fixture.sentinels)
      fake.monitor('other', { master: addressOnly(master), configEpoch: 1 });
    for (const fake of fixture.sentinels) {
      fake.publishReplica('+selected-slave', replica, 'other');
      fake.publishReplica('+failover-state-wait-promotion', replica, 'other');
      fake.switchMaster(addressOnly(replica), 'other');
      fake.publishReplica('+slave', replica);
    }
    const queried = fixture.sentinels.map(({ received }) => received.length);
    await eventually(() =>
      expect(fixture.sentinels.every(({ received }, index) => received.length > at(queried, index))).toBe(
        true,
      ),
    );
    expect(calls).toEqual([]);
    expect(events.switch).toHaveLength(1);
  });
});

describe('a move at the promotion', () => {
  it('is held again if the leader is lost, until the other sentinels agree', async () => {
    await using fixture = await createFixture({ switchOn: 'promotion' });
    const { calls, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.promote(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(2));
    await at(fixture.sentinels, 0).close();
    await eventually(() => expect(calls.at(-1)).toBe('hold leader-lost'));
    fixture.announce(replica, fixture.sentinels.slice(1));
    await eventually(() => expect(calls.at(-1)).toBe('release confirmed'));
    expect(calls).toHaveLength(4);
  });

  it('is undone if the announcement is overdue and the other sentinels still report the old master', async () => {
    await using fixture = await createFixture({ switchOn: 'promotion' });
    const { calls, master, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.promote(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(2));
    await at(fixture.sentinels, 0).close();
    await eventually(() => expect(calls.at(-1)).toBe(`move ${formatAddress(master)} undone`));
    expect(calls.slice(2)).toEqual(['hold leader-lost', `move ${formatAddress(master)} undone`]);
  });
});

describe('after a move', () => {
  it('the old master is monitored and reported as long as it keeps the role master', async () => {
    await using fixture = await createFixture();
    const { events, master, replica } = fixture;
    fixture.announce(replica);
    replica.promote();
    await eventually(() => expect(events['stale-master'].length).toBeGreaterThan(1));
    const [first, second] = events['stale-master'];
    expect(first).toMatchObject({
      name: 'mymaster',
      address: addressOnly(master),
      master: addressOnly(replica),
    });
    expect(second?.forMs).toBeGreaterThan(first?.forMs ?? 0);
    master.demote(addressOnly(replica));
    // The resolver disconnects from the old master once it is a replica.
    await eventually(() => expect(master.connections).toBe(0));
    const calls = events['stale-master'].length;
    const queried = replica.received.length;
    await eventually(() => expect(replica.received.length).toBeGreaterThan(queried));
    expect(events['stale-master']).toHaveLength(calls);
  });
});

describe('suspect()', () => {
  it('triggers a check, and nothing moves if the master is healthy', async () => {
    await using fixture = await createFixture({ roleIntervalMs: 60_000, refreshIntervalMs: 60_000 });
    const { resolver, calls, master, sentinels } = fixture;
    const queried = [master, ...sentinels].map(({ received }) => received.length);
    resolver.suspect(addressOnly(master), new Error('READONLY'));
    await eventually(() =>
      expect(
        [master, ...sentinels].every(({ received }, index) => received.length > at(queried, index)),
      ).toBe(true),
    );
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
    expect(calls).toEqual([]);
  });

  it('causes a move if the change is confirmed', async () => {
    await using fixture = await createFixture({ roleIntervalMs: 60_000, refreshIntervalMs: 60_000 });
    const { resolver, calls, master, replica } = fixture;
    replica.role = 'master';
    for (const fake of fixture.sentinels) {
      fake.master = addressOnly(replica);
      fake.configEpoch = 2;
    }
    resolver.suspect(addressOnly(master));
    await eventually(() => expect(calls.at(-1)).toBe(`move ${formatAddress(replica)} announcement`));
  });

  it('with an unknown address triggers a harmless check', async () => {
    await using fixture = await createFixture({ roleIntervalMs: 60_000, refreshIntervalMs: 60_000 });
    const { resolver, sentinels, calls } = fixture;
    const queried = sentinels.map(({ received }) => received.length);
    resolver.suspect({ host: 'nobody', port: 1 });
    await eventually(() =>
      expect(sentinels.every(({ received }, index) => received.length > at(queried, index))).toBe(true),
    );
    expect(calls).toEqual([]);
    expect(resolver.topology.verified).toBe(true);
  });
});

describe('master monitoring', () => {
  it('detects and follows an unannounced demotion', async () => {
    await using fixture = await createFixture({ refreshIntervalMs: 60_000 });
    const { calls, master, replica } = fixture;
    replica.role = 'master';
    master.role = 'replica';
    master.master = addressOnly(replica);
    await eventually(() =>
      expect(calls).toEqual(['hold demoted', `move ${formatAddress(replica)} demotion`]),
    );
  });

  it('does not return a hanging master until it recovers', async () => {
    await using fixture = await createFixture(fastTimeouts);
    const { resolver, events, master, calls } = fixture;
    master.hang();
    await eventually(() => expect(resolver.topology.verified).toBe(false));
    expect(events.error.at(-1)).toMatchObject({
      code: 'MASTER_UNREACHABLE',
      message: expect.stringContaining('did not reply to ROLE within 500 ms') as string,
    });
    await expect(resolver.master(within(50))).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' });
    master.resume();
    expect(await resolver.master(within(20_000))).toEqual(addressOnly(master));
    // The fake has no run ID, so it may have restarted.
    expect(calls).toEqual(['hold failover', 'release confirmed']);
  });

  it('does not treat dropped connections as a fault, even during a role check', async () => {
    await using fixture = await createFixture();
    const { resolver, events, master } = fixture;
    const queried = (): number => master.received.filter(({ text }) => text === 'ROLE').length;
    const before = queried();
    master.hang('role');
    resolver.suspect(master);
    await eventually(() => expect(queried()).toBeGreaterThan(before));
    master.dropConnections();
    master.resume('role');
    await eventually(() => expect(resolver.topology.verified).toBe(true));
    expect(events.error).toEqual([]);
  });
});

describe('while a majority of the sentinels is unreachable', () => {
  const lose = async (fixture: Fixture): Promise<void> => {
    for (const fake of fixture.sentinels.slice(1)) {
      await fake.refuse();
      fake.dropConnections();
    }
  };

  it("traffic continues and the topology reports the minority ('continue')", () =>
    retryOnStall(async () => {
      await using fixture = await createFixture(fastTimeouts);
      const { resolver, calls, events } = fixture;
      await lose(fixture);
      await eventually(() => expect(resolver.topology.minority).toBe(true));
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(fixture.master));
      for (const fake of fixture.sentinels.slice(1)) await fake.accept();
      await eventually(() => expect(resolver.topology.minority).toBe(false));
      expect(events.minority).toMatchObject([
        { name: 'mymaster', minority: true, reachable: 1, known: 3 },
        { name: 'mymaster', minority: false, reachable: 2, known: 3 },
      ]);
      expect(calls).toEqual([]);
    }));

  it("traffic is held until they are back ('hold')", () =>
    retryOnStall(async () => {
      await using fixture = await createFixture({ ...fastTimeouts, onMinority: 'hold' });
      const { resolver, calls } = fixture;
      await lose(fixture);
      await eventually(() => expect(calls).toEqual(['hold minority']));
      await expect(resolver.master(within(50))).rejects.toThrow(
        'traffic is held because half or more of the sentinels are unreachable',
      );
      for (const fake of fixture.sentinels.slice(1)) await fake.accept();
      await eventually(() => expect(calls).toEqual(['hold minority', 'release majority']));
      expect(await resolver.master(within(20_000))).toEqual(addressOnly(fixture.master));
    }));
});

describe('followers', () => {
  it('that join during a hold receive it, and then only later calls', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, replica } = fixture;
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(1));
    const late = new Recorder(resolver);
    expect(late.calls).toEqual([]);
    await Promise.resolve();
    expect(late.calls).toEqual(['hold failover']);
    fixture.complete(at(fixture.sentinels, 0), replica);
    await eventually(() =>
      expect(late.calls).toEqual(['hold failover', `move ${formatAddress(replica)} announcement`]),
    );
  });

  it('that throw are reported and do not affect others', async () => {
    await using fixture = await createFixture();
    const { resolver, events, replica } = fixture;
    const boom = new Error('boom');
    const broken: Follower = {
      hold: () => {
        throw boom;
      },
      move: () => {
        throw new Error('boom again');
      },
      release: () => {},
    };
    resolver.follow(broken);
    const late = new Recorder(resolver);
    await Promise.resolve();
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.complete(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(late.calls).toHaveLength(2));
    expect(events.error.map(({ message }) => message)).toEqual(['boom', 'boom again']);
    expect(events.error[0]).toMatchObject({ name: 'SwitchmasterError', cause: boom });
  });

  it('that unfollow receive no more calls, even during a failover', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, replica } = fixture;
    const heard: string[] = [];
    const unfollow = resolver.follow({
      hold: () => {
        heard.push('hold');
        unfollow();
      },
      move: () => heard.push('move'),
      release: () => heard.push('release'),
    });
    await Promise.resolve();
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.complete(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(2));
    expect(heard).toEqual(['hold']);
  });

  it('can close the resolver during a call', async () => {
    await using fixture = await createFixture();
    const { resolver, calls, replica } = fixture;
    const heard: string[] = [];
    resolver.follow({
      hold: () => {
        heard.push('hold');
        void resolver.close();
      },
      move: () => heard.push('move'),
      release: () => heard.push('release'),
    });
    await Promise.resolve();
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(resolver.topology.phase).toBe('closed'));
    expect(heard).toEqual(['hold']);
    expect(calls).toEqual(['hold failover']);
    expect(() => resolver.follow({ hold() {}, move() {}, release() {} })).toThrow(
      expect.objectContaining({ code: 'CLOSED' }) as Error,
    );
  });

  it('can call the resolver during a call', async () => {
    await using fixture = await createFixture();
    const { resolver, replica } = fixture;
    const seen: unknown[] = [];
    resolver.follow({
      hold: () => seen.push(resolver.topology.phase),
      move: (to) => {
        seen.push(to);
        resolver.suspect(to);
        void resolver.master().then((address) => seen.push(address));
      },
      release: () => {},
    });
    await Promise.resolve();
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.complete(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(seen).toEqual(['holding', addressOnly(replica), addressOnly(replica)]));
  });
});

describe('replicas', () => {
  it('lists only healthy replicas', async () => {
    await using fixture = await createFixture({}, { replicas: 2 });
    const { resolver, sentinels, nodes } = fixture;
    const [, second, third] = nodes.map(addressOnly);
    await eventually(() => expect(resolver.replicas().map(addressOnly)).toEqual([second, third]));
    for (const fake of sentinels) {
      fake.replicas = [
        { ...at(nodes.map(addressOnly), 1), fields: { flags: 'slave,s_down' } },
        { ...at(nodes.map(addressOnly), 2), fields: { 'slave-repl-offset': 500 } },
      ];
    }
    await eventually(() => expect(resolver.replicas().map(addressOnly)).toEqual([third]));
    expect(resolver.topology.replicas).toHaveLength(2);
    await eventually(() =>
      expect(resolver.replicas()).toEqual([
        { ...third, healthy: true, masterLinkDownMs: 0, offset: 500, lagBytes: 0, priority: 100 },
      ]),
    );
  });

  it("are used by connect({ role: 'replica' }), also from a cold start", async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: fakes.addresses });
    const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
    expect(addressOf(socket)).toEqual(addressOnly(fakes.replica));
    socket.destroy();
  });

  it('that have changed role are not used', async () => {
    await using fixture = await createFixture({}, { replicas: 2 });
    const { resolver, nodes } = fixture;
    at(nodes, 1).role = 'master';
    for (let times = 0; times < 5; times++) {
      const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
      expect(addressOf(socket)).toEqual(addressOnly(at(nodes, 2)));
      socket.destroy();
    }
  });

  it('that are disconnected from their master are used as a last resort', async () => {
    await using fixture = await createFixture({ ...fastTimeouts }, { replicas: 2 });
    const { resolver, nodes, master } = fixture;
    const lead = async (): Promise<unknown> => {
      const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
      socket.destroy();
      return addressOf(socket);
    };
    at(nodes, 1).link = 'connect';
    for (let times = 0; times < 5; times++) expect(await lead()).toEqual(addressOnly(at(nodes, 2)));
    at(nodes, 2).link = 'sync';
    expect(await lead()).toEqual(addressOnly(master));
    await master.close();
    await eventually(() => expect(resolver.topology.verified).toBe(false));
    expect(nodes.slice(1).map(addressOnly)).toContainEqual(await lead());
  });

  it.each([
    ['there are none', { replicas: 0 }],
    ['none of them is healthy', { replicas: 1, flags: 's_down,slave' }],
    ['none of them can be reached', { replicas: 1, dead: true }],
  ])(
    'are replaced by the master if %s',
    async (_, { replicas, flags, dead }: { replicas: number; flags?: string; dead?: boolean }) => {
      await using fixture = await createFixture({}, { replicas });
      const { resolver, master, nodes, sentinels } = fixture;
      if (flags)
        for (const fake of sentinels) fake.replicas = [{ ...addressOnly(at(nodes, 1)), fields: { flags } }];
      if (dead) await at(nodes, 1).close();
      await eventually(() => expect(resolver.replicas()).toHaveLength(dead ? 1 : 0));
      const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
      expect(addressOf(socket)).toEqual(addressOnly(master));
      socket.destroy();
    },
  );

  it('serve reads while traffic is held', async () => {
    await using fixture = await createFixture({}, { replicas: 2 });
    const { resolver, calls, replica } = fixture;
    await eventually(() => expect(resolver.replicas()).toHaveLength(2));
    fixture.select(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(1));
    const socket = await resolver.connect({ role: 'replica', ...within(20_000) });
    expect(addressOf(socket)).not.toEqual(addressOnly(fixture.master));
    socket.destroy();
  });
});

describe('observers', () => {
  const channels = ['hold', 'switch', 'release', 'sentinel', 'stale-master', 'minority'] as const;
  const undo: (() => void)[] = [];
  afterEach(() => undo.splice(0).forEach((one) => one()));

  it('on diagnostics channels receive the same events as listeners', async () => {
    const published: [string, unknown][] = [];
    for (const name of channels) {
      const onMessage = (message: unknown): void => void published.push([name, message]);
      subscribe(`switchmaster:${name}`, onMessage);
      undo.push(() => unsubscribe(`switchmaster:${name}`, onMessage));
    }
    await using fixture = await createFixture({ ...fastTimeouts, onMinority: 'hold' });
    const { resolver, calls, events, replica, sentinels } = fixture;
    fixture.select(at(sentinels, 0), replica);
    fixture.promote(at(sentinels, 0), replica);
    fixture.announce(replica);
    await eventually(() => expect(events['stale-master'].length).toBeGreaterThan(0));
    // Without the leader's announcement, losing the leader would cause a hold.
    await eventually(() => expect(resolver.topology.phase).toBe('following'));
    for (const fake of sentinels) {
      await fake.refuse();
      fake.dropConnections();
    }
    await eventually(() => expect(calls).toContain('hold minority'));
    for (const fake of sentinels) await fake.accept();
    await eventually(() => expect(calls).toContain('release majority'));
    for (const name of channels) {
      const heard: unknown[] = events[name];
      expect(heard.length).toBeGreaterThan(0);
      expect(published.flatMap(([channel, message]) => (channel === name ? [message] : []))).toEqual(heard);
    }
  });

  it('of topology are notified only of changes', async () => {
    await using fixture = await createFixture();
    const { resolver, events, sentinels, master } = fixture;
    const before = events.topology.length;
    expect(before).toBeGreaterThan(0);
    expect(events.topology.at(-1)).toBe(resolver.topology);
    const queried = [master, ...sentinels].map(({ received }) => received.length);
    await eventually(() =>
      expect(
        [master, ...sentinels].every(({ received }, index) => received.length > at(queried, index) + 4),
      ).toBe(true),
    );
    expect(events.topology).toHaveLength(before);
  });

  it('are optional: an error event without a listener does not crash the process', async () => {
    await using fakes = await startFakes();
    await using resolver = fastResolver({ sentinels: [...fakes.addresses, closedAddress] });
    await resolver.master(within(20_000));
    await fakes.master.close();
    await eventually(() => expect(resolver.topology.verified).toBe(false));
  });

  it('can be removed', async () => {
    await using fixture = await createFixture();
    const { resolver, replica, calls } = fixture;
    const heard: string[] = [];
    const onSwitch = (): void => void heard.push('switch');
    const undoHold = resolver.on('hold', () => heard.push('hold'));
    resolver.on('switch', onSwitch);
    undoHold();
    resolver.off('switch', onSwitch);
    fixture.select(at(fixture.sentinels, 0), replica);
    fixture.complete(at(fixture.sentinels, 0), replica);
    await eventually(() => expect(calls).toHaveLength(2));
    expect(heard).toEqual([]);
  });
});

describe('an AbortSignal', () => {
  const waitingCalls: [string, (resolver: Resolver, signal: AbortSignal) => Promise<unknown>][] = [
    ['master()', (resolver, signal) => resolver.master({ signal })],
    ['connect()', (resolver, signal) => resolver.connect({ signal })],
    ["connect({ role: 'replica' })", (resolver, signal) => resolver.connect({ role: 'replica', signal })],
  ];

  it.each(waitingCalls)('rejects %s with its reason', async (_, call) => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
    const reason = new Error('changed my mind');
    const controller = new AbortController();
    const waiting = call(resolver, controller.signal);
    controller.abort(reason);
    await expect(waiting).rejects.toBe(reason);
    await expect(call(resolver, controller.signal)).rejects.toBe(reason);
  });

  it.each(waitingCalls)('that times out makes %s explain the problem', async (_, call) => {
    await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
    await expect(call(resolver, AbortSignal.timeout(50))).rejects.toMatchObject({
      code: 'SENTINELS_UNREACHABLE',
      cause: { name: 'TimeoutError' },
    });
  });

  it('cancels connect() while it is connecting', async () => {
    await using fixture = await createFixture({ roleIntervalMs: 60_000 });
    const { resolver, master } = fixture;
    master.hang('role');
    const controller = new AbortController();
    const waiting = resolver.connect({ signal: controller.signal });
    const open = master.connections;
    await eventually(() => expect(master.connections).toBe(open + 1));
    controller.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    await eventually(() => expect(master.connections).toBe(open));
    master.resume();
  });
});
