import { Socket } from 'node:net';
import { closedAddress, closedPort } from '@switchmaster/test-support/closed-port';
import { eventually } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { formatAddress, type Follower, type Resolver, type ResolverOptions } from '../../src/index.ts';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import { ResolverLease } from '../../src/adapter/index.ts';
import { at, assertNoLeaks, fastResolver, startFakes, within, type Fakes } from '../support/index.ts';

assertNoLeaks();

interface Fixture extends AsyncDisposable {
  readonly fakes: Fakes;
  readonly resolver: Resolver;
  readonly connection: RoleConnection;
  readonly calls: string[];
}

async function createFixture(
  role: 'master' | 'replica' = 'master',
  options: Partial<ResolverOptions> & { readonly timeoutMs?: number } = {},
): Promise<Fixture> {
  const { timeoutMs, ...own } = options;
  const fakes = await startFakes();
  const resolver = fastResolver({ sentinels: fakes.addresses, ...own });
  const calls: string[] = [];
  const connection = new RoleConnection(
    resolver,
    { role, timeoutMs },
    {
      hold: () => calls.push('hold'),
      release: () => calls.push('release'),
      reconnect: (to) => calls.push(`reconnect to ${to ? formatAddress(to) : 'another'}`),
    },
  );
  return {
    ...{ fakes, resolver, connection, calls },
    async [Symbol.asyncDispose]() {
      connection.close();
      await resolver.close();
      await fakes[Symbol.asyncDispose]();
    },
  };
}

/** The fakes reset open connections when they close. */
async function open({ connection }: Fixture): Promise<Socket> {
  return (await connection.open()).on('error', () => {});
}

const name = ({ host, port }: { readonly host: string; readonly port: number }): string => `${host}:${port}`;

describe('RoleConnection', () => {
  it('connects to the master and exposes its address', async () => {
    await using fixture = await createFixture();
    expect(fixture.connection.address).toBeUndefined();
    const socket = await open(fixture);
    expect(socket.remotePort).toBe(fixture.fakes.master.port);
    expect(fixture.connection.address).toMatchObject({ port: fixture.fakes.master.port });
    socket.destroy();
  });

  it('calls hold(), then reconnect() with the new master', async () => {
    await using fixture = await createFixture();
    const { fakes, connection, calls } = fixture;
    const socket = await open(fixture);
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold']));
    expect(connection.isHeld).toBe(true);
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold', `reconnect to ${name(fakes.replica)}`]));
    expect(connection.isHeld).toBe(false);
    socket.destroy();
  });

  it('keeps its socket when a failover is aborted', async () => {
    await using fixture = await createFixture();
    const { fakes, calls } = fixture;
    const socket = await open(fixture);
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold']));
    fakes.abort(at(fakes.sentinels, 0));
    await eventually(() => expect(calls).toEqual(['hold', 'release']));
    socket.destroy();
  });

  it('returns no socket during a hold, and then one for the new master', async () => {
    await using fixture = await createFixture();
    const { fakes, resolver, connection, calls } = fixture;
    await resolver.master(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(calls).toEqual(['hold']));
    let socket: Socket | undefined;
    const opening = open(fixture).then((opened) => (socket = opened));
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await opening;
    expect(connection.address).toMatchObject({ port: fakes.replica.port });
    socket?.destroy();
  });

  it('leaves a node that is no longer a replica, but not one that sentinels merely stop listing', async () => {
    await using fixture = await createFixture('replica');
    const { fakes, connection, resolver, calls } = fixture;
    await eventually(() => expect(resolver.replicas()).toHaveLength(1));
    const socket = await open(fixture);
    expect(connection.address).toMatchObject({ port: fakes.replica.port });
    for (const sentinel of fakes.sentinels) sentinel.replicas = [];
    await eventually(() => expect(resolver.replicas()).toHaveLength(0));
    expect(calls).toEqual([]);
    fakes.replica.role = 'master';
    await eventually(() => expect(calls).toEqual(['hold', `reconnect to ${name(fakes.master)}`]));
    socket.destroy();
  });

  it('moves from the master to a replica as soon as one is available', async () => {
    await using fixture = await createFixture('replica');
    const { fakes, connection, calls } = fixture;
    fakes.replica.link = 'sync';
    const socket = await open(fixture);
    expect(connection.address).toMatchObject({ port: fakes.master.port });
    fakes.replica.link = 'connected';
    await eventually(() => expect(calls).toEqual(['hold', `reconnect to ${name(fakes.replica)}`]));
    socket.destroy();
  });

  it('reports why there is no connection after timeoutMs', async () => {
    await using fixture = await createFixture('master', { timeoutMs: 300 });
    for (const sentinel of fixture.fakes.sentinels) await sentinel.close();
    await fixture.fakes.master.close();
    await expect(fixture.connection.open()).rejects.toMatchObject({ name: 'SwitchmasterError' });
  });

  it('makes no calls after close()', async () => {
    await using fixture = await createFixture();
    const { fakes, connection, resolver, calls } = fixture;
    const socket = await open(fixture);
    connection.close();
    fakes.announce(fakes.replica);
    fakes.replica.promote();
    await eventually(() => expect(resolver.topology.master).toMatchObject({ port: fakes.replica.port }));
    expect(calls).toEqual([]);
    socket.destroy();
  });

  it('rejects in open() if the resolver is closed', async () => {
    await using fixture = await createFixture();
    await fixture.resolver.close();
    const late = new RoleConnection(fixture.resolver, { role: 'master' }, { reconnect() {} });
    await expect(late.open()).rejects.toMatchObject({ code: 'CLOSED' });
    late.close();
  });
});

describe('RoleConnection with slow commands', () => {
  const master = { host: '127.0.0.1', port: closedPort };

  /** Records the calls to the connection's owner while the test drives a fake resolver. */
  async function withFakeResolver(slowestMs: number) {
    let follower: Follower | undefined;
    const resolver = {
      topology: { phase: 'following', master },
      follow: (one: Follower) => {
        follower = one;
        return () => {};
      },
      on: () => () => {},
      connect: async () => Object.assign(new Socket(), { [Symbol.for('switchmaster.address')]: master }),
    };
    const calls: string[] = [];
    const connection = new RoleConnection(
      resolver as unknown as Resolver,
      { role: 'master' },
      { slowestMs, hold: () => calls.push('hold'), release: () => calls.push('release'), reconnect() {} },
    );
    await connection.open();
    return {
      connection,
      calls,
      follower: () => follower,
    };
  }

  it('holds once as soon as a failover starts, until the resolver ends the hold', async () => {
    const { connection, calls, follower } = await withFakeResolver(40);
    follower()?.prepare?.(10);
    follower()?.prepare?.(10);
    expect(calls).toEqual(['hold']);
    follower()?.hold('failover');
    follower()?.release('aborted');
    expect(calls).toEqual(['hold', 'release']);
    connection.close();
  });

  it('releases by itself if the resolver does not start a hold', async () => {
    const { connection, calls, follower } = await withFakeResolver(40);
    follower()?.prepare?.(10);
    await eventually(() => expect(calls).toEqual(['hold', 'release']));
    connection.close();
  });

  it('does not hold early if its commands are fast enough', async () => {
    const { connection, calls, follower } = await withFakeResolver(40);
    follower()?.prepare?.(40);
    expect(calls).toEqual([]);
    connection.close();
  });
});

describe('ResolverLease', () => {
  const options = { name: 'mymaster', sentinels: [closedAddress] };
  const isOpen = (resolver: Resolver): boolean => resolver.topology.phase !== 'closed';

  it('closes its own resolver after the last user, and creates a new one for the next', () => {
    const lease = new ResolverLease(options);
    const [one, two] = [{}, {}];
    const first = lease.acquire(one);
    expect(lease.acquire(two)).toBe(first);
    lease.release(one);
    expect(isOpen(first)).toBe(true);
    lease.release(two);
    expect(isOpen(first)).toBe(false);
    const second = lease.acquire(one);
    expect(second).not.toBe(first);
    lease.release(one);
    expect(isOpen(second)).toBe(false);
  });

  it('keeps the resolver for a user that returns within the grace period', async () => {
    const lease = new ResolverLease(options, { graceMs: 50 });
    const user = {};
    const first = lease.acquire(user);
    lease.release(user);
    expect(lease.acquire(user)).toBe(first);
    lease.release(user);
    expect(isOpen(first)).toBe(true);
    await eventually(() => expect(isOpen(first)).toBe(false));
  });

  it('closes an unused resolver, and creates a new one for a later user', async () => {
    const lease = new ResolverLease(options, { graceMs: 50 });
    const { resolver } = lease;
    await eventually(() => expect(isOpen(resolver)).toBe(false));
    const user = {};
    expect(isOpen(lease.acquire(user))).toBe(true);
    lease.release(user);
  });

  it('exposes the name and the database without connecting', async () => {
    await using fakes = await startFakes();
    const [sentinel] = fakes.addresses;
    const lease = new ResolverLease(`redis+sentinel://${formatAddress(at(fakes.addresses, 0))}/mymaster/2`);
    expect([lease.name, lease.database, lease.current]).toEqual(['mymaster', 2, undefined]);
    const user = {};
    await lease.acquire(user).master(within(20_000));
    expect(lease.current?.topology.sentinels).toContainEqual(expect.objectContaining(sentinel));
    expect(at(fakes.sentinels, 0).accepted).toBe(1);
    lease.release(user);
  });

  it('does not close a resolver that was passed in', async () => {
    await using resolver = fastResolver(options);
    const lease = new ResolverLease(resolver);
    const user = {};
    expect(lease.acquire(user)).toBe(resolver);
    lease.release(user);
    expect(isOpen(resolver)).toBe(true);
  });
});
