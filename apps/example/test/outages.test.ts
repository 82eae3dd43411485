// Every kind of client, with every fault of a master: no call is left pending, and the application learns the cause.
import 'reflect-metadata';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { ConsoleLogger, Logger } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { createStore } from '@switchmaster/cache-manager';
import { createClientFactory, createResolver, type NodeAddress } from '@switchmaster/core';
import { createRedis } from '@switchmaster/ioredis';
import { getRedisToken, SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';
import { createClient } from '@switchmaster/node-redis';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { eventually, startFakeNode, startFakeSentinel, type FakeNode } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Logger as GlideLogger } from '@valkey/valkey-glide';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test, vi } from 'vitest';

GlideLogger.init('off');

/** Both are shorter than the defaults, to keep the test quick. */
const commandTimeoutMs = 500;
const timeoutMs = 1000;

const patiently = { timeoutMs: 25_000, intervalMs: 200 };

/** All errors, warnings and log lines. The address in each shows which cell it belongs to. */
const reports: string[] = [];

function report(problem: unknown): void {
  reports.push(String(problem));
  if (problem instanceof Error && problem.cause) report(problem.cause);
}

interface Deployment {
  readonly name: string;
  readonly sentinels: NodeAddress[];
  readonly commandTimeoutMs: number;
}

interface Client {
  write(): Promise<unknown>;
  close(): unknown;
}

const clients = {
  ioredis(deployment) {
    const redis = createRedis(deployment, { commandTimeout: timeoutMs, connectTimeout: 2 * timeoutMs });
    redis.on('error', report);
    return { write: () => redis.set('key', 'value'), close: () => redis.disconnect() };
  },
  'node-redis'(deployment) {
    const options = { commandOptions: { timeout: timeoutMs }, socket: { connectTimeout: 2 * timeoutMs } };
    const client = createClient(deployment, options);
    client.on('error', report).connect().catch(report);
    return { write: () => client.set('key', 'value'), close: () => client.destroy() };
  },
  GLIDE(deployment) {
    const client = createGlideClient(deployment, { masterTimeoutMs: timeoutMs });
    return { write: () => client.set('key', 'value'), close: () => client.close() };
  },
  factory(deployment) {
    const resolver = createResolver(deployment);
    const factory = createClientFactory(resolver, {
      create: (address) => new Redis({ ...address, retryStrategy: null }).on('error', () => {}),
      // Like some libraries, it leaves the calls of a hung master pending.
      close: (redis) => redis.quit(),
      classifyError: () => 'lost',
      masterTimeoutMs: timeoutMs,
    });
    return {
      write: () => factory.run((redis) => redis.set('key', 'value')),
      close: () => factory.close().then(() => resolver.close()),
    };
  },
  store(deployment) {
    const store = createStore({ resolver: deployment });
    store.on('error', report);
    return { write: () => store.set('key', 'value'), close: () => store.disconnect() };
  },
  async Nest(deployment) {
    const client = ioredis({ commandTimeout: timeoutMs, connectTimeout: 2 * timeoutMs });
    const module = SwitchmasterModule.forRoot({ ...deployment, client, startup: 'background' });
    const logger = { log() {}, warn: report, error: report };
    const app = await NestFactory.createApplicationContext(module, { logger });
    const redis = app.get<Redis>(getRedisToken());
    return { write: () => redis.set('key', 'value'), close: () => app.close() };
  },
} satisfies Record<string, (deployment: Deployment) => Client | Promise<Client>>;

const noReply = /did not reply to .* within 500 ms.*`commandTimeoutMs`/;

const faults = {
  down: { cause: /ECONNREFUSED/, apply: (node) => node.close() },
  hung: { cause: noReply, apply: (node) => node.hang() },
  full: { cause: /max number of clients reached/, apply: fill },
  loading: { cause: /is loading its data/, apply: load },
  'too slow': { cause: noReply, apply: (node) => node.delay('*', 1.2 * commandTimeoutMs) },
} satisfies Record<string, { cause: RegExp; apply: (node: FakeNode) => unknown }>;

/** Like Redis at `maxclients`, replies before it has read anything, and closes the connection. */
async function fill(node: FakeNode): Promise<void> {
  await node.close();
  const server = createServer((socket) => {
    socket.on('error', () => {}).write('-ERR max number of clients reached\r\n');
    socket.destroy();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(node.port, node.host), 'listening');
}

function load(node: FakeNode): void {
  for (const command of ['ping', 'get', 'set'])
    node.reply(command, '-LOADING Redis is loading the dataset in memory\r\n');
  node.dropConnections();
}

const moments = ['at startup', 'while in use', 'after a failover'] as const;

interface Cell {
  readonly client: keyof typeof clients;
  readonly fault: keyof typeof faults;
  readonly moment: (typeof moments)[number];
}

/** Here a call has no timeout, or one of a minute. It waits for the master's reply, or until a failover has ended. */
function waitsForMaster({ client, fault, moment }: Cell): boolean {
  if (client === 'store') return moment !== 'at startup';
  const isOpen = moment === 'while in use' && (fault === 'hung' || fault === 'too slow');
  return client === 'node-redis' ? isOpen || moment === 'after a failover' : isOpen && client === 'factory';
}

const addressOf = ({ host, port }: NodeAddress): NodeAddress => ({ host, port });

async function startServers({ client, fault }: Cell) {
  const name = `${client}-${fault.replace(' ', '-')}`;
  const [first, next, spare] = await Promise.all([
    startFakeNode({ host: loopback }),
    startFakeNode({ host: loopback }),
    startFakeNode({ host: loopback }),
  ]);
  const sentinel = await startFakeSentinel({ name, master: addressOf(first) });
  onTestFinished(
    async () => void (await Promise.all([first, next, spare, sentinel].map((one) => one.close()))),
  );
  const deployment = { name, sentinels: [addressOf(sentinel)], commandTimeoutMs };
  return { first, next, spare, sentinel, deployment };
}

async function check(cell: Cell, servers: Awaited<ReturnType<typeof startServers>>): Promise<void> {
  const { first, next, spare, sentinel, deployment } = servers;
  const { apply, cause } = faults[cell.fault];
  const faulty = cell.moment === 'after a failover' ? next : first;
  if (cell.moment !== 'while in use') await apply(faulty);
  const client = await clients[cell.client](deployment);
  let pending = 0;
  const write = (): void => {
    pending++;
    void client
      .write()
      .catch(report)
      .finally(() => pending--);
  };
  const writeUntil = (assertion: () => void): Promise<void> =>
    eventually(() => {
      write();
      return assertion();
    }, patiently);
  const writeTo = (node: FakeNode): Promise<void> =>
    writeUntil(() => expect(node.data.size, 'keys written').toBe(1));
  const allSettled = (): Promise<void> =>
    eventually(() => expect(pending, 'pending calls').toBe(0), patiently);
  const address = new RegExp(`:${faulty.port}\\b`);
  const ofNode = (): string[] => [...new Set(reports.filter((text) => address.test(text)))];
  const ofCause = (): string[] => ofNode().filter((text) => cause.test(text));
  try {
    if (cell.moment !== 'at startup') await writeTo(first);
    if (cell.moment === 'while in use') await apply(faulty);
    if (cell.moment === 'after a failover') sentinel.switchMaster(addressOf(next));
    await writeUntil(() => expect(ofCause(), `the cause among ${JSON.stringify(ofNode())}`).not.toEqual([]));
    // Only a node that has never replied may have a wrong address.
    const hasReplied = cell.moment === 'while in use' || cell.fault === 'full' || cell.fault === 'loading';
    const wrongAdvice = hasReplied ? /mapAddress|\.tls/ : /\.tls/;
    expect(
      ofCause().filter((text) => wrongAdvice.test(text)),
      'wrong advice',
    ).toEqual([]);
    if (!waitsForMaster(cell)) await allSettled();
    // A fake delays each command in turn, so the backlog of a slow one would postpone the move.
    faulty.delay('*', 0);
    sentinel.switchMaster(addressOf(spare));
    await writeTo(spare);
    await allSettled();
  } finally {
    await client.close();
  }
}

const keysOf = <Table extends object>(table: Table): (keyof Table)[] => Object.keys(table) as (keyof Table)[];

test.each(moments)(
  'each client reports each fault of the master %s',
  async (moment) => {
    reports.length = 0;
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(report);
    onTestFinished(() => {
      warn.mockRestore();
      Logger.overrideLogger(new ConsoleLogger());
    });
    const cells = keysOf(clients).flatMap((client) =>
      keysOf(faults).map((fault) => ({ client, fault, moment })),
    );
    // All servers start first, so that none gets the port of one that is down.
    const started = await Promise.all(
      cells.map(async (cell) => ({ cell, servers: await startServers(cell) })),
    );
    const failures = started.map(({ cell, servers }) =>
      check(cell, servers).then(
        () => [],
        (error: unknown) => [`${cell.client}, ${cell.fault}: ${String(error)}`],
      ),
    );
    expect((await Promise.all(failures)).flat()).toEqual([]);
  },
  120_000,
);
