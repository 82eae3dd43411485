import { once } from 'node:events';
import {
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  startProxy,
} from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { formatAddress, type NodeAddress, type Resolver } from '../../src/index.ts';
import {
  addressOnly,
  assertNoLeaks,
  at,
  deadAddress,
  fastResolver,
  fastTimeouts,
  loopback,
  Recorder,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

/** Redirects addresses through `mapAddress`, as a network does that assigns them to other servers. */
function network(): {
  assign: (address: NodeAddress, server: NodeAddress) => void;
  mapAddress: (address: NodeAddress) => NodeAddress;
} {
  const servers = new Map<number, NodeAddress>();
  return {
    assign: ({ port }, server) => void servers.set(port, addressOnly(server)),
    mapAddress: (address) => servers.get(address.port) ?? address,
  };
}

async function connectedPort(resolver: Resolver): Promise<number | undefined> {
  const socket = await resolver.connect(within(10_000));
  const { remotePort } = socket;
  socket.destroy();
  return remotePort;
}

describe('a sentinel of another deployment with the same master name', () => {
  it.each([
    ['configured', 3],
    ['discovered', 1],
  ])('is ignored at a %s address', async (_, configured) => {
    await using ours = await startFakes();
    await using theirs = await startFakes();
    for (const sentinel of theirs.sentinels) sentinel.group('mymaster').configEpoch = 9;
    const { assign, mapAddress } = network();
    await using resolver = fastResolver({ sentinels: ours.addresses.slice(0, configured), mapAddress });
    const recorder = new Recorder(resolver);
    await resolver.master(within(10_000));
    await eventually(() =>
      expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3),
    );

    assign(at(ours.sentinels, 2), at(theirs.sentinels, 2));
    await at(ours.sentinels, 2).close();

    await eventually(() => expect(recorder.events.error.join()).toContain('belongs to another deployment'));
    expect(recorder.calls).toEqual([]);
    expect(resolver.topology.sentinels).toHaveLength(3);
    expect(theirs.master.received).toEqual([]);
  });

  it('is followed once our deployment is gone and the configured addresses lead to it', async () => {
    await using ours = await startFakes();
    await using theirs = await startFakes();
    const { assign, mapAddress } = network();
    await using resolver = fastResolver({ sentinels: ours.addresses, mapAddress });
    await resolver.master(within(10_000));

    ours.sentinels.forEach((sentinel, index) => assign(sentinel, at(theirs.sentinels, index)));
    await ours[Symbol.asyncDispose]();

    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(theirs.master)));
  });
});

describe('a sentinel of another deployment with another master name', () => {
  it('is disconnected, so that our sentinel is found when the address leads to it again', async () => {
    await using ours = await startFakes();
    await using theirs = await startFakeSentinel({ host: loopback, name: 'cache' });
    const { assign, mapAddress } = network();
    const sentinel = at(ours.sentinels, 2);
    assign(sentinel, theirs);
    await using resolver = fastResolver({ sentinels: ours.addresses, mapAddress });
    const recorder = new Recorder(resolver);
    await eventually(() => expect(recorder.events.error.join()).toContain('belongs to another deployment'));

    assign(sentinel, sentinel);

    await eventually(() =>
      expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3),
    );
  });
});

describe('the address of the master', () => {
  it('gets no writes while it leads to a server with another run ID', async () => {
    await using fakes = await startFakes();
    await using other = await startCluster({ replicas: 0, sentinels: 1 });
    const foreign = await other.master();
    for (const sentinel of fakes.sentinels)
      sentinel.group('mymaster').fields = { runid: 'a'.repeat(40), 'info-refresh': 0 };
    // A process that started after the sentinels' last INFO could be a restart of our master.
    await eventually(async () =>
      expect(await foreign.command('INFO', 'server')).not.toMatch(/uptime_in_seconds:[01]\r/),
    );
    const { assign, mapAddress } = network();
    assign(fakes.master, foreign);
    await using resolver = fastResolver({ sentinels: fakes.addresses, mapAddress });

    await eventually(() => expect(resolver.connect(within(100))).rejects.toThrow('reached the wrong server'));
    expect(resolver.topology.master).toBeUndefined();

    assign(fakes.master, fakes.master);
    expect(await connectedPort(resolver)).toBe(fakes.master.port);
  });

  it('makes clients reconnect when it leads to a new IP address and the old one is silent', async () => {
    await using fakes = await startFakes();
    await using returned = await startFakeNode({ host: loopback });
    await using route = await startProxy({ to: addressOnly(fakes.master) });
    const { assign, mapAddress } = network();
    assign(fakes.master, route);
    await using resolver = fastResolver({ sentinels: fakes.addresses, mapAddress, ...fastTimeouts });
    const recorder = new Recorder(resolver);
    const socket = await resolver.connect(within(10_000));
    const failed = once(socket, 'error', within(20_000));

    route.blackholeExisting();
    assign(fakes.master, await deadAddress());
    await eventually(() => expect(resolver.topology.verified).toBe(false));
    assign(fakes.master, returned);

    expect(await failed).toMatchObject([{ code: 'ROLE_MISMATCH' }]);
    expect(await connectedPort(resolver)).toBe(returned.port);
    expect(recorder.calls).toEqual([
      `move ${formatAddress(fakes.master)} announcement`,
      'hold failover',
      'release confirmed',
    ]);
  });
});

describe('a new master that the client cannot use', () => {
  it.each([
    ['is unreachable', 'MASTER_UNREACHABLE', undefined],
    ['rejects the credentials', 'AUTH_REFUSED', 'rotated'],
  ])('keeps traffic off the old master while it %s', async (_, code, password) => {
    await using fakes = await startFakes();
    await using locked = await startFakeNode({ host: loopback, password });
    const { assign, mapAddress } = network();
    assign(fakes.replica, password ? locked : await deadAddress());
    await using resolver = fastResolver({ sentinels: fakes.addresses, mapAddress, hold: { timeoutMs: 100 } });
    await eventually(() =>
      expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3),
    );
    await resolver.master(within(10_000));
    const recorder = new Recorder(resolver);

    fakes.replica.promote();
    fakes.announce(fakes.replica);

    await eventually(() =>
      expect(resolver.topology.sentinels.map(({ configEpoch }) => configEpoch)).toEqual([2, 2, 2]),
    );
    await eventually(() => expect(recorder.events.error).not.toEqual([]));
    await eventually(() => expect(resolver.master(within(200))).rejects.toMatchObject({ code }));
    expect(recorder.calls.at(-1)).toBe('hold announced');
    assign(fakes.replica, fakes.replica);
    expect(await connectedPort(resolver)).toBe(fakes.replica.port);
  });
});

it("`onMinority: 'hold'` keeps holding when a Service address reconnects to the only reachable sentinel", async () => {
  await using fakes = await startFakes();
  const [near, far, other] = [at(fakes.sentinels, 0), at(fakes.sentinels, 1), at(fakes.sentinels, 2)];
  const service = await deadAddress();
  const { assign, mapAddress } = network();
  assign(service, far);
  await using resolver = fastResolver({
    sentinels: [service],
    mapAddress,
    onMinority: 'hold',
    ...fastTimeouts,
  });
  await eventually(() => expect(resolver.topology.sentinels.filter(({ master }) => master)).toHaveLength(3));
  await resolver.master(within(10_000));
  const recorder = new Recorder(resolver);

  await Promise.all([far.close(), other.close()]);
  await eventually(() => expect(recorder.calls).toEqual(['hold minority']));
  assign(service, near);

  await eventually(() =>
    expect(resolver.topology.sentinels[0]).toMatchObject({ ...service, configEpoch: 1 }),
  );
  expect(recorder.calls).toEqual(['hold minority']);
  expect(resolver.topology.minority).toBe(true);
});
