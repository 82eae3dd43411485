import { connect } from 'node:net';
import { eventually, startFakeNode, type Address, type FakeNode } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { createClientFactory, createResolver, type Resolver } from '../../src/index.ts';
import { Random } from '@switchmaster/test-support/random';
import {
  addressOnly,
  assertNoLeaks,
  at,
  deadAddress,
  fastIntervals,
  loopback,
  Recorder,
  sendCommand,
  startServer,
  within,
} from '../support/index.ts';

assertNoLeaks();

interface Service extends AsyncDisposable {
  readonly address: Address;
  readonly nodes: readonly FakeNode[];
  readonly resolver: Resolver;
  readonly seen: Recorder;
  readonly connections: () => number;
}

/** One address for three nodes. `pick` gets the number of a connection, and returns the index of its node. */
async function startService(
  masterIndex: number,
  pick = (count: number): number => count % 3,
): Promise<Service> {
  const master = await deadAddress();
  const nodes = await Promise.all(
    [0, 1, 2].map(async (index) => {
      const node = await startFakeNode({
        host: loopback,
        role: index === masterIndex ? 'master' : 'replica',
        master,
      });
      node.reply('info', () => `$8\r\nrun_id:${index}\r\n`);
      return node;
    }),
  );
  let count = 0;
  const server = await startServer((client) => {
    const { host, port } = at(nodes, pick(count++));
    const node = connect(port, host).on('error', () => {});
    client.on('close', () => node.destroy());
    client.pipe(node.on('close', () => client.destroy())).pipe(client);
  });
  const resolver = createResolver({ ...fastIntervals, refreshIntervalMs: 100, nodes: [addressOnly(server)] });
  return {
    ...{
      address: addressOnly(server),
      nodes,
      resolver,
      seen: new Recorder(resolver),
      connections: () => count,
    },
    async [Symbol.asyncDispose]() {
      await resolver.close();
      await server[Symbol.asyncDispose]();
      await Promise.all(nodes.map((node) => node.close()));
    },
  };
}

/** Writes on a new connection, which must succeed at the first attempt. Returns the index of the node. */
async function write({ resolver, nodes }: Service): Promise<number> {
  const socket = await resolver.connect({ attempt: {}, ...within(20_000) });
  const reply = await sendCommand(socket, '*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv').finally(() =>
    socket.destroy(),
  );
  expect(reply).toBe('+OK');
  return nodes.findIndex((node) => node.data.delete('k'));
}

async function writeOften(service: Service): Promise<number[]> {
  const written = new Set<number>();
  for (let i = 0; i < 8; i++) written.add(await write(service));
  return [...written];
}

const random = new Random(1);

it.each<[string, number, (() => number)?]>([
  ['in turn, the master first', 0],
  ['in turn, a replica first', 2],
  ['at random', 1, () => random.between(0, 2)],
])('an address that leads to all nodes %s is the master', async (_, index, pick) => {
  await using service = await startService(index, pick);
  const early = await service.resolver.connect(within(20_000));

  expect(await writeOften(service)).toEqual([index]);
  expect(early.destroyed).toBe(false);
  early.destroy();
  expect(service.seen.events).toMatchObject({
    switch: [{ to: service.address }],
    hold: [],
    loss: [],
    error: [],
  });
});

it('the master is kept while a second node reports that role, and followed when it is demoted', async () => {
  await using service = await startService(1);
  expect(await writeOften(service)).toEqual([1]);
  at(service.nodes, 2).role = 'master';
  expect(await writeOften(service)).toEqual([1]);

  at(service.nodes, 1).demote(await deadAddress());

  await eventually(async () => expect(await writeOften(service)).toEqual([2]));
  expect(service.seen.events.switch).toHaveLength(1);
});

it("a factory's client leaves a replica while the monitor is on the master", async () => {
  let next = 1;
  await using service = await startService(1, () => next);
  await write(service);
  await using factory = createClientFactory(service.resolver, {
    create: () => at(service.nodes, next),
    close() {},
    classifyError: () => 'refused',
  });
  next = 2;
  expect((await factory.get(within(20_000))).role).toBe('replica');
  next = 1;

  const role = factory.run((node) =>
    node.role === 'master' ? Promise.resolve(node.role) : Promise.reject(new Error('READONLY')),
  );

  expect(await role).toBe('master');
  expect(service.seen.events.switch).toHaveLength(1);
});

it('the address is kept while it has no master', async () => {
  await using service = await startService(1);
  await write(service);

  at(service.nodes, 1).demote(await deadAddress());
  await eventually(() => expect(service.seen.events.error.join()).toContain('None of the nodes is a master'));
  at(service.nodes, 0).promote();

  await eventually(async () => expect(await write(service)).toBe(0));
  expect(service.seen.events.switch).toHaveLength(1);
});

it('an address with only replicas is searched once, and then their master is used', async () => {
  await using service = await startService(-1);
  await using master = await startFakeNode({ host: loopback });
  for (const node of service.nodes) node.master = addressOnly(master);

  await eventually(() => expect(service.resolver.topology.master).toEqual(addressOnly(master)));
  const before = service.connections();
  const reader = await service.resolver.connect({ role: 'replica', ...within(20_000) });
  reader.destroy();

  expect(service.connections() - before).toBeLessThan(32);
});

it('a reader endpoint is used again once it has moved on from a promoted replica', async () => {
  let next = 1;
  await using service = await startService(-1, () => next);
  await using master = await startFakeNode({ host: loopback });
  for (const node of service.nodes) node.master = addressOnly(master);
  const { resolver } = service;
  await eventually(() => expect(resolver.topology.master).toEqual(addressOnly(master)));
  for (const role of ['master', 'replica'] as const)
    (await resolver.connect({ role, ...within(20_000) })).on('error', () => {});

  at(service.nodes, 1).role = 'master';
  await eventually(() => expect(resolver.topology.unfit).toEqual([service.address]));
  next = 2;

  await eventually(() => expect(resolver.topology.replicas).toMatchObject([{ healthy: true }]));
  const reader = await resolver.connect({ role: 'replica', ...within(20_000) });
  expect(reader.remotePort).toBe(service.address.port);
});
