import { once } from 'node:events';
import { connect, type LookupFunction } from 'node:net';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import {
  eventually,
  selfSignedCertificate,
  startFakeNode,
  startProxy,
  until,
  type FakeNode,
} from '@switchmaster/testing';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { RoleConnection } from '../../src/connection/role-connection.ts';
import {
  addressOf,
  createClientFactory,
  createResolver,
  type NodeAddress,
  type ReplicaSelector,
} from '../../src/index.ts';
import { NamedNodes, replicate, startNode } from './named-nodes.ts';
import {
  addressOnly,
  assertNoLeaks,
  deadAddress,
  fastIntervals,
  loopback,
  sendCommand,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();
beforeEach(requireLoopbacks);

async function startNodes(): Promise<[FakeNode, FakeNode, FakeNode]> {
  const a = await startNode(1, 0);
  return [a, await startNode(2, a.port), await startNode(3, a.port)];
}

/** Opens a connection as an adapter does, and records its moves. */
async function follow(
  { resolver }: NamedNodes,
  options: { role: 'master' | 'replica'; prefer?: ReplicaSelector },
): Promise<unknown[]> {
  const moves: unknown[] = [];
  const connection = new RoleConnection(resolver, options, { reconnect: (to) => moves.push(to) });
  const socket = (await connection.open()).on('error', () => {});
  onTestFinished(() => {
    connection.close();
    socket.destroy();
  });
  return moves;
}

const nothing = { switch: [{ reason: 'discovery' }], hold: [], loss: [], error: [] };

describe('a host name', () => {
  it('identifies its node, and decides only where new connections go', async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    const running = await nodes.connect();
    nodes.records = [b];
    expect((await nodes.connect()).remoteAddress).toBe(b.host);
    await nodes.afterPoll();
    expect([running.destroyed, addressOf(running)]).toEqual([false, nodes.name]);
    expect(nodes.seen.events).toMatchObject(nothing);
  });

  it.each(['leads to a replica', 'cannot be resolved'])('that %s disturbs no client', async (fault) => {
    const [a, b] = await startNodes();
    replicate(b, await deadAddress());
    const nodes = new NamedNodes([a]);
    await nodes.connect();
    nodes.records = fault === 'leads to a replica' ? [b] : [];
    const sockets = await Promise.all([1, 2, 3].map(() => nodes.connect()));
    await nodes.afterPoll();
    expect(sockets.map(({ remoteAddress }) => remoteAddress)).toEqual([a.host, a.host, a.host]);
    expect(nodes.seen.events).toMatchObject(nothing);
  });

  it.each<[string, (node: FakeNode) => unknown]>([
    ['ECONNREFUSED', (node) => node.refuse()],
    ['is a replica', (node) => (node.role = 'replica')],
  ])('that has moved sends no client back to the former master: %s', async (problem, fault) => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    await nodes.connect();
    nodes.records = [b];
    await nodes.afterPoll();
    await fault(b);
    await nodes.afterPoll();
    await expect(nodes.connect({ attempt: {} })).rejects.toThrow(problem);
  });

  it('that alternates with a dead address leads to the master', async () => {
    const [a, b] = await startNodes();
    await b.close();
    let lookups = 0;
    const lookup: LookupFunction = (_name, _options, done) => done(null, (lookups++ % 2 ? b : a).host, 4);
    const nodes = new NamedNodes([a], { node: { lookup }, refreshIntervalMs: 600_000 });
    await nodes.usesMaster(nodes.name);
    expect((await nodes.connect({ attempt: {} })).remoteAddress).toBe(a.host);
  });

  it("moves a factory's client on from a demoted server that is not monitored", async () => {
    const [a, b, c] = await startNodes();
    const nodes = new NamedNodes([a]);
    await nodes.connect();
    nodes.records = [b];
    await using factory = createClientFactory(nodes.resolver, {
      create: ({ host }) => host,
      close() {},
      classifyError: () => 'refused',
    });
    expect(await factory.get(within(20_000))).toBe(b.host);
    await nodes.afterPoll();
    replicate(b, c);
    const result = factory.run((host) =>
      host === b.host ? Promise.reject(new Error('READONLY')) : Promise.resolve(host),
    );
    await nodes.afterPoll();
    nodes.records = [c];
    expect(await result).toBe(c.host);
  });

  it('is followed to another master once all writers are there', async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    const last = await nodes.connect();
    nodes.records = [b];
    const moves = await follow(nodes, { role: 'master' });
    last.destroy();
    await eventually(() => expect(nodes.seen.events.switch[1]).toMatchObject({ from: addressOnly(a) }));
    expect(moves).toEqual([]);
  });

  it("is followed only when no factory's client is left on the master in use", async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    await using running = createClientFactory(nodes.resolver, { create: ({ host }) => host, close() {} });
    await using later = createClientFactory(nodes.resolver, { create: ({ host }) => host, close() {} });
    await running.get(within(20_000));
    nodes.records = [b];
    await later.get(within(20_000));
    await nodes.afterPoll();
    expect(nodes.seen.events).toMatchObject(nothing);
    await running.close();
    await eventually(() => expect(nodes.seen.events.switch).toHaveLength(2));
  });

  it.each([
    ['master', 1],
    ['replica', 0],
  ] as const)(
    "is resolved for a factory's new client, which uses only a master: %s",
    async (role, expected) => {
      const servers = await startNodes();
      servers[1].role = role;
      const nodes = new NamedNodes([servers[0]], { refreshIntervalMs: 600_000 });
      await nodes.usesMaster(nodes.name);
      nodes.records = [servers[1]];
      await using factory = createClientFactory(nodes.resolver, { create: ({ host }) => host, close() {} });
      expect(await factory.get(within(20_000))).toBe(servers[expected].host);
    },
  );

  it('that has left a demoted master does not offer it to readers', async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    await nodes.usesMaster(nodes.name);
    for (const node of [a, b]) replicate(node, await deadAddress());
    nodes.records = [b];
    await until(() => !nodes.resolver.topology.verified);
    await nodes.afterPoll();
    expect(nodes.resolver.replicas()).toMatchObject([addressOnly(b)]);
  });

  it('that leads to equal masters uses the first, whichever replies first', async () => {
    const [a, b] = await startNodes();
    a.delay('role', 50);
    const nodes = new NamedNodes([a, b], { discoveryTimeoutMs: 20_000 });
    expect((await nodes.connect()).remoteAddress).toBe(a.host);
  });

  it('is resolved with `tls.lookup`', async () => {
    const tls = selfSignedCertificate({ hosts: ['cache.test'] });
    await using server = await startFakeNode({ host: loopback, tls });
    const lookup: LookupFunction = (_name, _options, done) => done(null, loopback, 4);
    const unused: LookupFunction = (_name, _options, done) => done(new Error('wrong function'), []);
    const nodes = new NamedNodes([server], { node: { lookup: unused, tls: { ca: tls.ca, lookup } } });
    expect((await nodes.connect()).remoteAddress).toBe(loopback);
  });

  it('that cannot be resolved sends no client to another process at its last address', async () => {
    const [a] = await startNodes();
    const nodes = new NamedNodes([a]);
    await nodes.connect();
    nodes.records = [];
    await nodes.afterPoll();
    await a.close();
    await startNode(1, a.port, { runId: 'other' });
    await eventually(() =>
      expect(nodes.connect({ attempt: {} })).rejects.toThrow(/run ID has changed|no reply/),
    );
    nodes.records = [a];
    expect((await nodes.connect()).remoteAddress).toBe(a.host);
  });

  it('can lead to all nodes, also if it led to only one at first', async () => {
    const [a, b, c] = await startNodes();
    const nodes = new NamedNodes([a]);
    const running = await nodes.connect();
    replicate(b, a);
    c.offset = 9;
    nodes.records = [c, b, a];
    expect((await nodes.connect()).remoteAddress).toBe(a.host);
    await eventually(() => expect(nodes.resolver.replicas()).toMatchObject([addressOnly(b)]));
    expect((await nodes.connect({ role: 'replica' })).remoteAddress).toBe(b.host);
    expect(running.destroyed).toBe(false);
    expect(nodes.seen.events).toMatchObject(nothing);
  });

  it('of a replica is resolved for each reader, and moves none', async () => {
    const [a, b] = await startNodes();
    for (const replica of [a, b]) replicate(replica, await deadAddress());
    const nodes = new NamedNodes([a]);
    const ranked = new Set<string>();
    const prefer: ReplicaSelector = (replicas) => replicas.filter(({ host }) => ranked.add(host));
    const moves = await follow(nodes, { role: 'replica', prefer });
    nodes.records = [b];
    expect(addressOf(await nodes.connect({ role: 'replica' }))).toEqual(addressOnly(b));
    await eventually(() => expect(nodes.resolver.replicas()).toMatchObject([addressOnly(b)]));
    await nodes.afterPoll();
    expect([moves, [...ranked]]).toEqual([[], [a.host]]);
  });

  it('is resolved before `mapAddress`, also for a client factory', async () => {
    const [a, b] = await startNodes();
    const mapAddress = (one: NodeAddress): NodeAddress => (one.host === a.host ? addressOnly(b) : one);
    const nodes = new NamedNodes([a], { mapAddress });
    expect((await nodes.connect()).remoteAddress).toBe(b.host);
    await using factory = createClientFactory(nodes.resolver, { create: (address) => address, close() {} });
    expect(await factory.get(within(20_000))).toEqual(addressOnly(b));
  });

  it('can share its IP address with another one, behind a TLS ingress', async () => {
    const [a, b] = await startNodes();
    replicate(b, await deadAddress());
    const tls = selfSignedCertificate({ hosts: ['a.test', 'b.test'] });
    const serve = (client: ReturnType<typeof connect> & { servername?: string }): void => {
      const node = connect(a.port, (client.servername === 'a.test' ? a : b).host).on('error', () => {});
      client
        .on('close', () => node.destroy())
        .pipe(node)
        .pipe(client);
    };
    await using ingress = await startServer(serve, { tls });
    const lookup: LookupFunction = (_name, _options, callback) => callback(null, loopback, 4);
    const names = ['a.test', 'b.test'].map((host) => ({ host, port: ingress.port }));
    await using resolver = createResolver({
      ...fastIntervals,
      nodes: names,
      node: { lookup, tls: { ca: tls.ca } },
    });
    await eventually(() => expect(resolver.replicas()).toHaveLength(1));
    for (const [role, reply] of [
      ['master', '+OK'],
      ['replica', '-READONLY'],
    ] as const) {
      const socket = await resolver.connect({ role, ...within(20_000) });
      expect(
        await sendCommand(socket, '*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv').finally(() => socket.destroy()),
      ).toContain(reply);
    }
  });
});

describe('the master in use, beside a second master', () => {
  async function start(options = {}): Promise<[NamedNodes, FakeNode, FakeNode]> {
    const [a, b] = await startNodes();
    replicate(b, a);
    const nodes = new NamedNodes([a], { nodes: [`cache.test:${a.port}`, addressOnly(b)], ...options });
    await nodes.usesMaster(nodes.name);
    b.role = 'master';
    return [nodes, a, b];
  }

  it('is kept while it refuses only new connections', async () => {
    const [nodes, a] = await start();
    await nodes.afterPoll();
    await a.refuse();
    await nodes.afterPoll();
    expect(nodes.seen.events).toMatchObject(nothing);
  });

  it('is kept if a poll times out, also if its name leads to the second master', async () => {
    const [nodes, a, b] = await start({ commandTimeoutMs: 500 });
    const running = await nodes.connect();
    a.hang('role');
    nodes.records = [b];
    // Replies to a client show that the master is not silent, however long the test takes.
    const ping = (): boolean => running.write('*1\r\n$4\r\nPING\r\n');
    running.on('data', ping);
    ping();
    await until(() => !nodes.resolver.topology.verified);
    await nodes.afterPoll();
    a.resume();
    await nodes.usesMaster(nodes.name);
    expect([running.destroyed, nodes.seen.calls]).toEqual([false, []]);
  });

  it('is known to hang although it denies every query but PING', async () => {
    const [a] = await startNodes();
    for (const command of ['role', 'info', 'hello']) a.reply(command, '-ERR unknown command\r\n');
    const nodes = new NamedNodes([a], { commandTimeoutMs: 500 });
    await nodes.usesMaster(nodes.name);
    await nodes.afterPoll();
    a.hang();
    await eventually(() => expect(nodes.resolver.topology.verified).toBe(false));
  });

  it('is not awaited if it hangs after a demotion', async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a], { commandTimeoutMs: 500 });
    const running = await nodes.connect();
    // Replies to a client keep it from counting as silent, so only the demotion can end the wait.
    const ping = (): boolean => running.write('*1\r\n$4\r\nPING\r\n');
    running.on('data', ping);
    ping();
    replicate(a, await deadAddress());
    await until(() => !nodes.resolver.topology.verified);
    await nodes.afterPoll();
    a.hang('role');
    await nodes.afterPoll();
    nodes.records = [b];
    await nodes.usesMaster(nodes.name);
    expect((await nodes.connect()).remoteAddress).toBe(b.host);
  });

  it('is replaced after a crash', async () => {
    const [nodes, a, b] = await start();
    await nodes.connect();
    await a.close();
    await nodes.usesMaster(b);
    expect(nodes.seen.events.switch.at(-1)).toMatchObject({ from: nodes.name, to: addressOnly(b) });
  });

  it('is not reported as a stale master once its name leads to its successor', async () => {
    const [nodes, a, b] = await start();
    await a.close();
    await nodes.usesMaster(b);
    nodes.records = [b];
    await eventually(() => expect(nodes.seen.events.loss.at(-1)).toMatchObject({ final: true }));
    expect(nodes.seen.events['stale-master']).toEqual([]);
  });
});

describe("a replica's master", () => {
  it('is followed after a demotion, and kept when the name catches up', async () => {
    const [a] = await startNodes();
    const next = await startNode(4, 0);
    await using balancer = await startProxy({ host: a.host, to: addressOnly(a) });
    const nodes = new NamedNodes([balancer]);
    await nodes.usesMaster(nodes.name);
    replicate(a, next);
    await nodes.usesMaster(next);
    balancer.to = addressOnly(next);
    await nodes.afterPoll();
    expect(nodes.seen.events.switch).toMatchObject([{ to: nodes.name }, { to: addressOnly(next) }]);
  });

  it('is replaced in turn without disturbing a client that DNS has sent to its successor', async () => {
    const [a, b, c] = await startNodes();
    const nodes = new NamedNodes([a]);
    await nodes.usesMaster(nodes.name);
    replicate(a, b);
    await nodes.usesMaster(b);
    nodes.records = [b];
    await nodes.afterPoll();
    const running = await follow(nodes, { role: 'master' });
    nodes.records = [c];
    const ahead = await follow(nodes, { role: 'master' });
    replicate(b, c);
    await eventually(() => expect([running.length, ahead.length]).toEqual([1, 0]));
  });

  it('is left by a reader whose replica is promoted', async () => {
    const [a, b] = await startNodes();
    replicate(b, a);
    const nodes = new NamedNodes([b]);
    await nodes.usesMaster(a);
    await nodes.connect({ role: 'replica' });
    b.role = 'master';
    await nodes.usesMaster(nodes.name);
    expect((await nodes.connect({ role: 'replica' })).remoteAddress).toBe(b.host);
  });

  it('gets no new reader once its load balancer has moved on to a replica', async () => {
    const [a, b] = await startNodes();
    replicate(b, a);
    await using balancer = await startProxy({ host: a.host, to: addressOnly(a) });
    const nodes = new NamedNodes([balancer]);
    await nodes.usesMaster(nodes.name);
    await nodes.afterPoll();
    balancer.to = addressOnly(b);
    const reader = await nodes.connect({ role: 'replica' });
    expect(await sendCommand(reader, '*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv')).toContain('-READONLY');
  });

  it('is not followed if the master in use has only failed', async () => {
    const [a, b, c] = await startNodes();
    replicate(b, c);
    const nodes = new NamedNodes([a, b]);
    await nodes.usesMaster(nodes.name);
    await a.close();
    await until(() => !nodes.resolver.topology.verified);
    await nodes.afterPoll();
    expect([c.accepted, nodes.seen.calls]).toEqual([0, []]);
  });

  it('is found at the end of a chain, if the last replica replies first', async () => {
    const [a, b, c] = await startNodes();
    replicate(b, a);
    replicate(c, b);
    b.delay('role', 50);
    const nodes = new NamedNodes([c], { nodes: [addressOnly(c), addressOnly(b)] });
    expect((await nodes.connect()).remoteAddress).toBe(a.host);
  });

  it('is not used if the replica is Dragonfly, which still serves readers', async () => {
    const [a, b] = await startNodes();
    replicate(b, a);
    b.reply('info', '$26\r\ndragonfly_version:df-1.0\r\n\r\n');
    const nodes = new NamedNodes([b]);
    expect((await nodes.connect({ role: 'replica' })).remoteAddress).toBe(b.host);
    await eventually(() => expect(nodes.resolver.diagnose()?.message).toContain('admin port'));
    await expect(nodes.connect({ attempt: {} })).rejects.toThrow('admin port');
    expect(a.accepted).toBe(0);
  });

  it('is not used if it has another replication ID', async () => {
    const [a, b] = await startNodes();
    const unrelated = await startNode(4, 0, { history: 'other' });
    const nodes = new NamedNodes([a]);
    await nodes.usesMaster(nodes.name);
    replicate(a, unrelated);
    const connecting = until(() => !nodes.resolver.topology.verified).then(() => nodes.connect());
    await eventually(() => expect(nodes.resolver.diagnose()?.message).toContain('reached the wrong server'));
    nodes.records = [b];
    expect((await connecting).remoteAddress).toBe(b.host);
  });
});

describe('another process that takes over the name', () => {
  it.each<[string, (old: FakeNode) => unknown]>([
    ['a demotion', async (old) => replicate(old, await deadAddress())],
    ['a crash', (old) => old.close()],
  ])('after %s is a failover, which closes only the sockets to the former one', async (_, fault) => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    const old = await nodes.connect();
    await using factory = createClientFactory(nodes.resolver, { create: ({ host }) => host, close() {} });
    expect(await factory.get(within(20_000))).toBe(a.host);
    await nodes.afterPoll();
    nodes.records = [b];
    const [current, moves] = [await nodes.connect(), await follow(nodes, { role: 'master' })];
    await fault(a);
    const failover = { from: addressOnly(a), to: nodes.name };
    await eventually(() => expect(nodes.seen.events.loss[0]).toMatchObject(failover));
    expect(nodes.seen.events.switch).toMatchObject([{ reason: 'discovery' }, failover]);
    expect([old.destroyed, current.destroyed, moves]).toEqual([true, false, []]);
    expect(await factory.get(within(20_000))).toBe(b.host);
  });

  it('moves a follower whose socket leads to the former one', async () => {
    const [a, b] = await startNodes();
    const nodes = new NamedNodes([a]);
    const moves = await follow(nodes, { role: 'master' });
    await nodes.afterPoll();
    nodes.records = [b];
    replicate(a, await deadAddress());
    await eventually(() => expect(moves).toEqual([nodes.name]));
  });

  it('behind the same IP address leaves its own sockets open', async () => {
    const [a, b] = await startNodes();
    await using balancer = await startProxy({ host: a.host, to: addressOnly(a) });
    const nodes = new NamedNodes([balancer]);
    const old = await nodes.connect();
    await nodes.afterPoll();
    balancer.to = addressOnly(b);
    const current = await nodes.connect();
    const closed = once(old, 'error', within(20_000));
    replicate(a, await deadAddress());
    expect(String(await closed)).toContain('belongs to a different server now');
    expect(current.destroyed).toBe(false);
    // A factory's client has no socket of ours.
    expect(nodes.seen.calls).toContain(`move cache.test:${balancer.port} announcement`);
  });

  it('is not called lossless without offsets', async () => {
    const [a, b] = await startNodes();
    for (const node of [a, b]) for (const command of ['role', 'info']) node.reply(command, '-NOPERM\r\n');
    const nodes = new NamedNodes([a]);
    await nodes.connect();
    nodes.records = [];
    replicate(a, b);
    await until(() => nodes.seen.events.hold.length > 0);
    nodes.records = [b];
    await eventually(() => expect(nodes.seen.events.switch[1]).toMatchObject({ lossless: false }));
  });
});

it('a replica that is promoted under its host name keeps its readers, and can be replaced in turn', async () => {
  const [a, b] = await startNodes();
  replicate(b, a);
  const nodes = new NamedNodes([b], { nodes: [addressOnly(a), `cache.test:${b.port}`] });
  await eventually(() => expect(nodes.resolver.replicas()).toHaveLength(1));
  await nodes.usesMaster(a);
  const moves = await follow(nodes, { role: 'replica' });
  b.role = 'master';
  await a.close();
  await nodes.usesMaster(nodes.name);
  await nodes.afterPoll();
  expect(moves).toEqual([]);
  await a.accept();
  replicate(b, a);
  await nodes.usesMaster(a);
});

it('a replica of the former master serves no reads, although it knows that node by its IP address', async () => {
  const [a, b, c] = await startNodes();
  for (const replica of [b, c]) replicate(replica, a);
  const nodes = new NamedNodes([a], { nodes: [`cache.test:${a.port}`, addressOnly(b), addressOnly(c)] });
  await nodes.usesMaster(nodes.name);
  await nodes.afterPoll();
  b.role = 'master';
  await a.close();
  await nodes.usesMaster(b);
  expect((await nodes.connect({ role: 'replica' })).remoteAddress).toBe(b.host);
});
