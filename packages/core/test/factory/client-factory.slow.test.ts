import { once } from 'node:events';
import { connect } from 'node:net';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { connectRedis, eventually, startCluster, type RedisClient } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import {
  createClientFactory,
  type ClientFactory,
  type NodeAddress,
  type Resolver,
  type ResolverOptions,
} from '../../src/index.ts';
import {
  addressOnly,
  sendCommand,
  at,
  type Fakes,
  assertNoLeaks,
  fastResolver,
  resolverOf,
  startFakes,
  within,
} from '../support/index.ts';

assertNoLeaks();

/** A client that cannot reconnect to another address. */
interface Client {
  readonly address: NodeAddress;
  closed: boolean;
}

interface Fixture extends AsyncDisposable {
  readonly fakes: Fakes;
  readonly resolver: Resolver;
  readonly clients: ClientFactory<Client>;
  readonly created: Client[];
  readonly errors: string[];
  /** Runs before each client is created. It may throw. */
  beforeCreate: (address: NodeAddress) => void | Promise<void>;
  beforeClose: () => void | Promise<void>;
}

async function createFixture(options: Partial<ResolverOptions> = {}, host?: string): Promise<Fixture> {
  const fakes = await startFakes(host === undefined ? {} : { host });
  const resolver = fastResolver({ sentinels: fakes.addresses, ...options });
  const created: Client[] = [];
  const errors: string[] = [];
  resolver.on('error', ({ message }) => void errors.push(message));
  const clients = createClientFactory<Client>(resolver, {
    create: async (address) => {
      await fixture.beforeCreate(address);
      const client = { address, closed: false };
      created.push(client);
      return client;
    },
    close: async (client) => {
      await fixture.beforeClose();
      client.closed = true;
    },
  });
  const fixture: Fixture = {
    ...{ fakes, resolver, clients, created, errors },
    beforeCreate: () => {},
    beforeClose: () => {},
    async [Symbol.asyncDispose]() {
      await clients.close();
      await resolver.close();
      await fakes[Symbol.asyncDispose]();
    },
  };
  return fixture;
}

function failOver({ fakes }: Fixture): void {
  fakes.announce(fakes.replica);
  fakes.replica.promote();
}

describe('a client factory', () => {
  it('creates one client per master, on demand', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes } = fixture;
    expect(created).toEqual([]);
    const [one, two] = await Promise.all([clients.get(within(20_000)), clients.get(within(20_000))]);
    expect(one).toBe(two);
    expect(await clients.get()).toBe(one);
    expect(created).toEqual([{ address: addressOnly(fakes.master), closed: false }]);
  });

  it("closes the old master's client and creates a new one", async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes } = fixture;
    const old = await clients.get(within(20_000));
    failOver(fixture);
    await eventually(() => expect(old.closed).toBe(true));
    const fresh = await clients.get(within(20_000));
    expect(fresh.address).toEqual(addressOnly(fakes.replica));
    expect(created).toHaveLength(2);
  });

  it('creates the next client at the move, before it is requested', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes } = fixture;
    await clients.get(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(fixture.resolver.topology.phase).toBe('holding'));
    expect(created).toHaveLength(1);
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(created).toHaveLength(2));
    expect(await clients.get(within(20_000))).toBe(created[1]);
    expect(created[1]).toEqual({ address: addressOnly(fakes.replica), closed: false });
  });

  it('creates no client at a move if none was ever requested', async () => {
    await using fixture = await createFixture();
    const { created, fakes, resolver } = fixture;
    await resolver.master(within(20_000));
    failOver(fixture);
    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(fakes.replica)));
    await resolver.master(within(20_000));
    expect(created).toEqual([]);
  });

  it('creates the client on demand if that failed at the move', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes } = fixture;
    await clients.get(within(20_000));
    const tried: NodeAddress[] = [];
    fixture.beforeCreate = (address) => {
      tried.push(address);
      throw new Error('boom');
    };
    failOver(fixture);
    await eventually(() => expect(tried).toEqual([addressOnly(fakes.replica)]));
    fixture.beforeCreate = () => {};
    expect((await clients.get(within(20_000))).address).toEqual(addressOnly(fakes.replica));
    expect(created).toHaveLength(2);
  });

  it('closes a client that was still being created when its master was replaced', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes, resolver } = fixture;
    const first = await clients.get(within(20_000));
    let finish: (() => void) | undefined;
    fixture.beforeCreate = () => new Promise((resolve) => (finish = resolve));
    failOver(fixture);
    await eventually(() => expect(finish).toBeDefined());
    fixture.beforeCreate = () => {};
    for (const sentinel of fakes.sentinels) sentinel.configEpoch = 3;
    fakes.announce(fakes.master);
    await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(fakes.master)));
    const last = await clients.get(within(20_000));
    finish?.();
    await eventually(() => expect(created.map(({ closed }) => closed)).toEqual([true, false, true]));
    expect(created).toEqual([first, last, { address: addressOnly(fakes.replica), closed: true }]);
    expect(last.address).toEqual(addressOnly(fakes.master));
  });

  it('never returns a client of a former master, even to a caller that was waiting for it', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes } = fixture;
    let finish = (): void => {};
    fixture.beforeCreate = () => new Promise((resolve) => (finish = resolve));
    const waiting = clients.get(within(20_000));
    const first = finish;
    await eventually(() => expect(finish).not.toBe(first));
    const slow = finish;
    fixture.beforeCreate = () => {};
    failOver(fixture);
    await eventually(() => expect(fixture.resolver.topology.master).toEqual(addressOnly(fakes.replica)));
    slow();
    expect((await waiting).address).toEqual(addressOnly(fakes.replica));
    await eventually(() => expect(created.filter(({ closed }) => closed)).toHaveLength(1));
    expect(created.find(({ closed }) => closed)?.address).toEqual(addressOnly(fakes.master));
  });

  it('waits while traffic is held', async () => {
    await using fixture = await createFixture();
    const { clients, fakes, resolver } = fixture;
    await clients.get(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(resolver.topology.phase).toBe('holding'));
    await expect(clients.get(within(20))).rejects.toThrow(
      'traffic is held because a failover is in progress',
    );
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    expect((await clients.get(within(20_000))).address).toEqual(addressOnly(fakes.replica));
  });

  it('keeps the client if the failover is aborted', async () => {
    await using fixture = await createFixture({ hold: { timeoutMs: 50 } });
    const { clients, fakes, resolver } = fixture;
    const client = await clients.get(within(20_000));
    const held = new Promise<void>((resolve) => resolver.on('hold', () => resolve()));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await held;
    expect(await clients.get(within(20_000))).toBe(client);
    expect(client.closed).toBe(false);
  });

  it('rethrows an error from create(), and retries on the next call', async () => {
    await using fixture = await createFixture();
    const { clients } = fixture;
    const boom = new Error('boom');
    fixture.beforeCreate = () => {
      throw boom;
    };
    await expect(clients.get(within(20_000))).rejects.toBe(boom);
    fixture.beforeCreate = () => {};
    expect((await clients.get(within(20_000))).closed).toBe(false);
  });

  it('ignores an error from closing a client', async () => {
    await using fixture = await createFixture();
    const { clients, fakes } = fixture;
    await clients.get(within(20_000));
    fixture.beforeClose = () => {
      throw new Error('boom');
    };
    failOver(fixture);
    await eventually(() => expect(fixture.resolver.topology.master).toEqual(addressOnly(fakes.replica)));
    expect((await clients.get(within(20_000))).address).toEqual(addressOnly(fakes.replica));
  });

  it('passes the mapped address to create()', async () => {
    const mapAddress = ({ port }: NodeAddress): NodeAddress => ({ host: 'localhost', port });
    await using fixture = await createFixture({ mapAddress }, '127.0.0.1');
    expect((await fixture.clients.get(within(20_000))).address).toEqual({
      host: 'localhost',
      port: fixture.fakes.master.port,
    });
  });

  it('can be aborted while a client is being created, and the next caller gets that client', async () => {
    await using fixture = await createFixture();
    const { clients, created } = fixture;
    let finish = (): void => {};
    fixture.beforeCreate = () => new Promise((resolve) => (finish = resolve));
    await fixture.resolver.master(within(20_000));
    await expect(clients.get(within(20))).rejects.toMatchObject({
      code: 'TIMED_OUT',
      cause: { name: 'TimeoutError' },
    });
    const reason = new Error('changed my mind');
    await expect(clients.get({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    finish();
    const client = await clients.get(within(20_000));
    expect(created).toEqual([client]);
  });

  it('closes its client on close(), leaves the resolver open, and returns no more clients', async () => {
    await using fixture = await createFixture();
    const { clients, resolver, fakes } = fixture;
    const client = await clients.get(within(20_000));
    await clients.close();
    expect(client.closed).toBe(true);
    await expect(clients.get()).rejects.toMatchObject({
      code: 'CLOSED',
      message: 'The client factory is closed.',
    });
    expect(await resolver.master()).toEqual(addressOnly(fakes.master));
    await clients.close();
  });

  it('rejects pending calls on close(), and closes a client that is created afterwards', async () => {
    await using fixture = await createFixture();
    const { clients, created } = fixture;
    let finish: (() => void) | undefined;
    fixture.beforeCreate = () => new Promise((resolve) => (finish = resolve));
    const waiting = clients.get(within(20_000));
    await eventually(() => expect(finish).toBeDefined());
    await clients.close();
    await expect(waiting).rejects.toMatchObject({ code: 'CLOSED' });
    expect(created).toEqual([]);
    finish?.();
    await eventually(() => expect(created).toMatchObject([{ closed: true }]));
  });

  it('creates no client for a call that was pending at close()', async () => {
    await using fixture = await createFixture();
    const { clients, created, fakes, resolver } = fixture;
    await clients.get(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(resolver.topology.phase).toBe('holding'));
    const waiting = clients.get(within(20_000));
    await clients.close();
    fakes.complete(at(fakes.sentinels, 0), fakes.replica);
    await expect(waiting).rejects.toMatchObject({ code: 'CLOSED' });
    expect(created).toMatchObject([{ closed: true }]);
  });

  it('rejects pending calls when its resolver is closed', async () => {
    await using fixture = await createFixture();
    const { clients, resolver, fakes } = fixture;
    await clients.get(within(20_000));
    fakes.select(at(fakes.sentinels, 0), fakes.replica);
    await eventually(() => expect(resolver.topology.phase).toBe('holding'));
    const waiting = clients.get(within(20_000));
    await resolver.close();
    await expect(waiting).rejects.toMatchObject({ code: 'CLOSED' });
    await expect(clients.get()).rejects.toMatchObject({ code: 'CLOSED' });
  });

  it('rejects an aborted signal and a closed resolver, even if it has a client', async () => {
    await using fixture = await createFixture();
    const { clients, resolver } = fixture;
    const client = await clients.get(within(20_000));
    const reason = new Error('changed my mind');
    await expect(clients.get({ signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
    expect(await clients.get()).toBe(client);
    await resolver.close();
    await expect(clients.get()).rejects.toMatchObject({ code: 'CLOSED' });
  });

  it('supports await using', async () => {
    const fixture = await createFixture();
    let client: Client | undefined;
    {
      await using clients = fixture.clients;
      client = await clients.get(within(20_000));
    }
    expect(client.closed).toBe(true);
    await fixture[Symbol.asyncDispose]();
  });
});

/** A promotion kills the replica's connections, and a plain socket does not reconnect. */
it('a client that cannot reconnect survives a real failover', async () => {
  await using cluster = await startCluster();
  await using resolver = resolverOf(cluster);
  await using clients = createClientFactory(resolver, {
    create: async (address) => {
      const socket = connect(address);
      await once(socket, 'connect');
      return socket;
    },
    close: (socket) => socket.destroy(),
  });
  const old = await cluster.master();
  const before = await clients.get(within(20_000));
  expect(await sendCommand(before, 'SET before 1')).toBe('+OK');
  await cluster.failover();
  await eventually(() => expect(before.destroyed).toBe(true), { timeoutMs: 20_000 });
  const after = await clients.get(within(20_000));
  expect(await sendCommand(after, 'SET after 1')).toBe('+OK');
  expect(after.remotePort).toBe((await cluster.masterAfter(old)).port);
});

it('run() fails no call and loses no write in a planned failover', () =>
  retryIfRejected(async () => {
    await using cluster = await startCluster({ replicas: 1 });
    await using resolver = resolverOf(cluster);
    await using clients = createClientFactory(resolver, {
      create: (address) => connectRedis(address),
      close: (client) => client.close(),
    });
    const old = await cluster.settled();
    let acknowledged = 0;
    const errors: string[] = [];
    let isWriting = true;
    const write = async (): Promise<void> => {
      await clients
        .run((client) => client.command('INCR', 'counter'))
        .then(
          () => acknowledged++,
          (error: unknown) => errors.push(String(error)),
        );
    };
    const keepWriting = async (): Promise<void> => {
      for (;;) {
        await write();
        if (!isWriting) return;
      }
    };
    await write();
    const failover = cluster.failover().then(() => cluster.masterAfter(old));
    const [master] = await Promise.all([
      failover.finally(() => (isWriting = false)),
      ...Array.from({ length: 5 }, keepWriting),
    ]);
    const stored = Number(await master.command('GET', 'counter'));
    expectLossless({ lost: Math.max(0, acknowledged - stored), failed: errors.length, errors });
    expect(stored).toBe(acknowledged);
  }));

it('run() never acknowledges a write that a replaced master ran during an event-loop stall', async () => {
  await using cluster = await startCluster({ replicas: 1 });
  await using resolver = resolverOf(cluster);
  await using clients = createClientFactory(resolver, {
    create: (address) => connectRedis(address),
    close: (client) => client.close(),
    classifyError: () => 'lost',
  });
  const old = await cluster.settled();
  await clients.run((client) => client.command('PING'));
  let attempts = 0;
  const write = async (client: RedisClient): Promise<unknown> => {
    if (++attempts === 1) {
      await cluster.failover();
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
    }
    return await client.command('SET', 'key', 'value');
  };
  expect(await clients.run(write, { repeat: 'moved' })).toBe('OK');
  expect(await (await cluster.masterAfter(old)).command('GET', 'key')).toBe('value');
});
