// Applications pass environment variables and YAML values to their client unchecked. Each row gives such values to a
// library with and without its preload hook, and expects the same outcome. The deliberate differences follow the table.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { hasLoopbacks } from '@switchmaster/test-support/loopbacks';
import { startCluster, type Address, type Cluster } from '@switchmaster/testing';
import { Redis, SentinelConnector } from 'ioredis';
import * as redis from 'redis';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createRedis } from '../../ioredis/src/index.ts';
import { patchClass } from '../../ioredis/src/register/patch-class.ts';
import { creators, type Sentinel } from './sentinels.ts';

type Mode = keyof ReturnType<typeof creators>;
type Observe = (mode: Mode, options: object) => Promise<unknown>;

const name = '7';
let cluster: Cluster;
let master: Address;
let sentinel: Address;
beforeAll(async () => {
  cluster = await startCluster({ name, replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  const node = await cluster.settled();
  const [first = node] = cluster.sentinelHandles;
  for (const server of [node, first])
    await server.command('ACL', 'SETUSER', '42', 'on', '>1234', '>true', '~*', '&*', '+@all');
  sentinel = { host: first.host, port: first.port };
  master = { host: node.host, port: node.port };
});
afterAll(() => cluster.stop());

function ignore(): void {}

class HookedRedis extends Redis {}
patchClass(HookedRedis as never, 'ioredis', ignore);

function ioredis(mode: Mode, options: object): Redis {
  const all = { name, sentinels: [sentinel], ...options };
  // With its own connector, a client stays plain even if an earlier test file has loaded the hook.
  const client =
    mode === 'plain' ? new Redis({ ...all, Connector: SentinelConnector as never }) : new HookedRedis(all);
  onTestFinished(() => client.disconnect());
  expect(client.options.Connector, 'the hook adopts the client').toBeDefined();
  return client.on('error', ignore);
}

function nodeRedis(mode: Mode, options: object): Promise<Sentinel> {
  const client = creators(redis)[mode]({ name, sentinelRootNodes: [sentinel], ...options });
  onTestFinished(() => client.destroy().catch(ignore));
  return client.on('error', ignore).connect() as Promise<Sentinel>;
}

/** On 127.0.0.1, a listener can get a closed port that a client of another test still dials. */
const ownHost = hasLoopbacks ? '127.0.0.77' : '127.0.0.1';

async function listen(onSocket: (socket: Socket) => void): Promise<Address> {
  const server = createServer((socket) => onSocket(socket.on('error', ignore))).listen(0, ownHost);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { host: ownHost, port: (server.address() as AddressInfo).port };
}

const masterAt = (address: Address): object => ({ [`${master.host}:${master.port}`]: address });

/** What a client sends first to the address that `start` gets. */
function transport(start: (address: Address) => unknown): Promise<string> {
  return new Promise((resolve, reject) => {
    listen((socket) =>
      socket.once('data', (bytes: Buffer) => {
        resolve(bytes[0] === 0x16 ? 'TLS' : 'plain text');
        socket.destroy();
      }),
    )
      .then(start)
      .catch(reject);
  });
}

const sessionIn = (clientInfo: unknown): unknown => String(clientInfo).match(/\b(laddr|db|user|resp)=\S+/g);

const nextStatus = (client: Redis): Promise<string> =>
  new Promise((resolve) => {
    for (const event of ['ready', 'end']) client.once(event, () => resolve(event));
  });

const io = {
  nodeTransport: (mode, options) => transport((to) => ioredis(mode, { ...options, natMap: masterAt(to) })),
  sentinelTransport: (mode, options) => transport((to) => ioredis(mode, { ...options, sentinels: [to] })),
  session: async (mode, options) => {
    const client = ioredis(mode, options);
    await once(client, 'ready');
    return sessionIn(await client.client('INFO'));
  },
  withoutSentinel: async (mode, options) => {
    return await nextStatus(
      ioredis(mode, { ...options, sentinels: [await listen((socket) => socket.destroy())] }),
    );
  },
  /** How often an `INCR` runs if its connection closes in place of the first reply. */
  lostReply: async (mode, options) => {
    let runs = 0;
    const relay = await listen((socket) => {
      const node = connect(master).on('error', ignore);
      socket
        .on('close', () => node.destroy())
        .pipe(node)
        .pipe(socket);
      socket.on('data', (bytes) => /incr/i.test(String(bytes)) && ++runs === 1 && socket.destroy());
    });
    const client = ioredis(mode, { ...options, natMap: masterAt(relay) });
    await nextStatus(client);
    const reply = client.incr('counter').catch(ignore);
    const status = await nextStatus(client);
    if (status === 'ready') await client.ping();
    // Plain ioredis never settles a command that it does not resend.
    if (mode !== 'plain') await reply;
    return { status, runs };
  },
} satisfies Record<string, Observe>;

const noRetry = { maxCommandRediscovers: 0 };
const node = {
  nodeTransport: (mode, options) =>
    transport((to) => nodeRedis(mode, { ...options, ...noRetry, nodeAddressMap: masterAt(to) })),
  sentinelTransport: (mode, options) =>
    transport((to) => nodeRedis(mode, { ...options, ...noRetry, sentinelRootNodes: [to] })),
  session: async (mode, options) => {
    const client = await nodeRedis(mode, options);
    const session = sessionIn(await client.use((lease) => lease.sendCommand(false, ['CLIENT', 'INFO'])));
    return { session, replicas: [...client.getReplicaNodes().values()] };
  },
} satisfies Record<string, Observe>;

const falsy = ['', 0, false, null];
const all = [...falsy, 'true', 'false', 1, true];

const nodeTls = (tls: unknown): object => ({
  nodeClientOptions: { socket: { tls, reconnectStrategy: false } },
});
const sentinelTls = (tls: unknown): object => ({ sentinelClientOptions: { socket: { tls } } });

/** `toOptions` defaults to setting the named option alone. */
type Row = [option: string, values: unknown[], observe: Observe, toOptions?: (value: unknown) => object];

const table: Record<string, Row[]> = {
  ioredis: [
    [
      'enableTLSForSentinelMode',
      all,
      io.nodeTransport,
      (value) => ({ tls: {}, enableTLSForSentinelMode: value }),
    ],
    ['tls', all, io.nodeTransport, (tls) => ({ tls, enableTLSForSentinelMode: true })],
    ['sentinelTLS', all, io.sentinelTransport],
    ['sentinelRetryStrategy', all, io.withoutSentinel],
    ['retryStrategy', all, io.lostReply],
    ['autoResendUnfulfilledCommands', all, io.lostReply],
    ['enableOfflineQueue', falsy, io.lostReply],
    ['maxRetriesPerRequest', ['0', false, null], io.lostReply],
    ['reconnectOnError', falsy, io.session],
    ['enableReadyCheck', falsy, io.session],
    ['connectTimeout', falsy, io.session],
    ['name', [7], io.session],
    ['db', [...falsy.slice(1), '2'], io.session],
    ['natMap', all, io.session],
    ['family', [0, 4, 'IPv4', null], io.session],
    [
      'host of a sentinel',
      ['', null],
      io.session,
      (host) => ({ sentinels: [{ host, port: `${sentinel.port}` }] }),
    ],
    ['preferredSlaves', all, io.session, (preferredSlaves) => ({ role: 'slave', preferredSlaves })],
    ['password', [...falsy, 1234, true], io.session, (password) => ({ username: password && 42, password })],
    [
      'sentinelPassword',
      [...falsy, 1234, true],
      io.session,
      (value) => ({ sentinelUsername: value && 42, sentinelPassword: value }),
    ],
  ],
  'node-redis': [
    ['tls of nodes', [...falsy, true], node.nodeTransport, nodeTls],
    ['tls of sentinels', [...falsy, true], node.sentinelTransport, sentinelTls],
    ['nodeClientOptions', falsy, node.session],
    ['sentinelClientOptions', falsy, node.session],
    ['masterPoolSize', ['2', true, null], node.session],
    ['replicaPoolSize', [...falsy, '0', '2'], node.session],
    ['maxCommandRediscovers', ['16', 'many', Infinity, null], node.session],
    ['url', ['', null], node.session],
    ['RESP', [undefined], node.session, (RESP) => ({ RESP, nodeClientOptions: { RESP: 2 } })],
    ['database of nodes', [0, null, '2'], node.session, (database) => ({ nodeClientOptions: { database } })],
    [
      'connectTimeout',
      [0, null],
      node.session,
      (connectTimeout) => ({ nodeClientOptions: { socket: { connectTimeout } } }),
    ],
    ...['socket', 'username', 'password', 'credentialsProvider'].map((option): Row => [
      option,
      falsy,
      node.session,
      (value) => ({ nodeClientOptions: { [option]: value }, sentinelClientOptions: { [option]: value } }),
    ]),
  ],
};

describe.for(Object.entries(table))('the hook reads options as %s does', ([, rows]) => {
  describe.for(rows)('%s', ([option, values, observe, toOptions]) => {
    test.for(values.map((value) => ({ value })))('$value', async ({ value }) => {
      const options = toOptions?.(value) ?? { [option]: value };
      const expected = await observe('plain', options);
      expect(await observe('preload hook', options)).toEqual(expected);
    });
  });
});

describe('the hook deliberately differs from node-redis', () => {
  describe.for([
    ['nodes', node.nodeTransport, nodeTls],
    ['sentinels', node.sentinelTransport, sentinelTls],
  ] as const)('any truthy `tls` of %s protects the password', ([, observe, toOptions]) => {
    test.for(['true', 'false', 1, {}])('%j', async (tls) => {
      expect(await observe('plain', toOptions(tls))).toBe('plain text');
      expect(await observe('preload hook', toOptions(tls))).toBe('TLS');
    });
  });

  test('`database` applies at the top level, because data may already be there', async () => {
    expect((await node.session('plain', { database: 2 })).session).toContain('db=0');
    expect((await node.session('preload hook', { database: 2 })).session).toContain('db=2');
  });
});

test("createRedis() and the imported createSentinel() use TLS for `tls: 'true'`", async () => {
  const byIoredis = transport((to) => {
    const client = createRedis({ nodes: [to] }, { tls: 'true' as never }).on('error', ignore);
    onTestFinished(() => client.disconnect());
  });
  expect(await byIoredis).toBe('TLS');
  expect(await node.nodeTransport('import', { nodeClientOptions: { socket: { tls: 'true' } } })).toBe('TLS');
});
