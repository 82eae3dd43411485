import { once } from 'node:events';
import { connect, createServer, Socket, type AddressInfo } from 'node:net';
import { Duplex } from 'node:stream';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createFailoverStream, createResolver, type Resolver } from '../../src/index.ts';
import { assertNoLeaks, deadAddress } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

assertNoLeaks();

let cluster: Cluster;
let master: ClusterNode;
let resolver: Resolver;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());
beforeEach((context) => {
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  context.onTestFinished(() => resolver.close());
});

const kinds: [string, () => Socket][] = [
  ['a socket', () => connect(master.port, master.host)],
  ['a failover stream', () => createFailoverStream(resolver) as unknown as Socket],
];

describe.each(kinds)('%s', (_, create) => {
  function open(): Socket {
    const socket = create();
    onTestFinished(() => void socket.destroy());
    return socket;
  }

  function record(socket: Socket): string[] {
    const events: string[] = [];
    for (const event of ['connect', 'ready', 'data', 'end', 'error', 'close'])
      socket.on(event, (value) => events.push(event === 'close' ? `close ${value}` : event));
    return events;
  }

  test('has the long-standing public members of net.Socket', async () => {
    const socket = open();
    await once(socket, 'connect');
    const members = `address bufferSize bytesRead bytesWritten connect destroySoon localAddress localFamily localPort pending
      readyState ref remoteAddress remoteFamily remotePort resetAndDestroy setKeepAlive setNoDelay setTimeout unref`;
    const missing = members.split(/\s+/).filter((name) => !(name in socket));
    expect([socket instanceof Duplex, missing]).toEqual([true, []]);
  });

  test('describes its connection and counts its bytes', async () => {
    const socket = open();
    expect([socket.connecting, socket.readyState]).toEqual([true, 'opening']);
    socket.write('PING\r\n');
    await once(socket, 'data');
    const { localAddress, localPort, localFamily } = socket;
    expect(socket).toMatchObject({ connecting: false, readyState: 'open', bytesWritten: 6, bytesRead: 7 });
    expect([socket.remotePort, socket.remoteFamily]).toEqual([master.port, 'IPv4']);
    expect(socket.address()).toEqual({ address: localAddress, port: localPort, family: localFamily });
    expect(await master.command('CLIENT', 'LIST')).toContain(`addr=${localAddress}:${localPort} `);
  });

  test('ends after the code that awaits the last reply', async () => {
    const socket = open();
    const events = record(socket);
    await once(socket, 'ready');
    socket.write('QUIT\r\n');
    await once(socket, 'data');
    events.push('awaited');
    await once(socket, 'close');
    expect([events, socket.readyState]).toEqual([
      ['connect', 'ready', 'data', 'awaited', 'end', 'close false'],
      'closed',
    ]);
  });

  test('reports an error before it closes', async () => {
    const socket = open();
    await once(socket, 'ready');
    const events = record(socket);
    socket.destroy(new Error('stop'));
    await eventually(() => expect(events).toEqual(['error', 'close true']));
  });

  test('emits `timeout` when it is idle, and stays open', async () => {
    const socket = open();
    await once(socket, 'connect');
    for (let round = 0; round < 2; round++) {
      const timedOut = new Promise<void>((resolve) => socket.setTimeout(20, resolve));
      socket.write('PING\r\n');
      await Promise.all([once(socket, 'data'), timedOut]);
    }
    expect([socket.timeout, socket.setTimeout(0).timeout, socket.destroyed]).toEqual([20, 0, false]);
  });

  test.each([0, 200])(
    'sends what was written before destroySoon(), after a stall of %i ms',
    async (stallMs) => {
      const socket = open();
      await once(socket, 'connect');
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, stallMs);
      socket.write(`SET soon ${socket.localPort}\r\n`);
      const expected = `${socket.localPort}`;
      socket.destroySoon();
      await once(socket, 'close');
      await eventually(async () => expect(await master.command('GET', 'soon')).toBe(expected));
    },
  );

  test.each<[string, number, (socket: Socket, command: string) => unknown]>([
    [
      'destroySoon()',
      20_000_000,
      (socket, command) => {
        socket.write(command);
        socket.destroySoon();
      },
    ],
    [
      'the callback of a large write()',
      20_000_000,
      (socket, command) => socket.write(command, () => socket.destroy()),
    ],
    [
      'the callback of the first write()',
      1,
      (socket, command) => socket.write(command, () => socket.destroy()),
    ],
  ])('drops nothing if it is closed by %s', async (_way, size, writeAndClose) => {
    await master.command('DEL', 'large');
    const socket = open().resume();
    if (size > 1) await once(socket, 'connect');
    writeAndClose(socket, `*3\r\n$3\r\nSET\r\n$5\r\nlarge\r\n$${size}\r\n${'x'.repeat(size)}\r\n`);
    await once(socket, 'close');
    await eventually(async () => expect(await master.command('STRLEN', 'large')).toBe(size));
  });

  test('calls back for each part of a command', async () => {
    const socket = open();
    for (const part of ['*1\r\n', '$4\r\nPI', 'NG\r\n'])
      await new Promise((resolve) => socket.write(part, resolve));
    expect(String(await once(socket, 'data'))).toBe('+PONG\r\n');
  });

  test('calls back with an error if it is destroyed before it connects', async () => {
    const socket = open();
    const result = new Promise((resolve) => socket.write('PING\r\n', resolve));
    socket.destroy();
    expect(await result).toBeInstanceOf(Error);
  });

  test('emits `drain` without waiting for a reply', async () => {
    const socket = open();
    await once(socket, 'connect');
    socket.cork();
    socket.write('BLPOP nothing 0\r\n');
    while (socket.write(`ECHO ${'x'.repeat(10_000)}\r\n`));
    socket.uncork();
    await once(socket, 'drain');
    expect(socket.bytesRead).toBe(0);
  });

  test('refuses a chunk of the wrong type', () => {
    expect(() => open().write(5 as never)).toThrow(expect.objectContaining({ code: 'ERR_INVALID_ARG_TYPE' }));
  });
});

describe('the type of service', () => {
  type WithTos = { setTypeOfService(tos: unknown): WithTos; getTypeOfService(): number };

  test('is set on the current socket, and on the next one', async () => {
    const { stream, send } = rawClient(resolver, { reconnect: true });
    const subject = stream as unknown as WithTos;
    using set = vi.spyOn(Socket.prototype, 'setTypeOfService');
    const lastCall = (): unknown[] => [(set.mock.contexts.at(-1) as Socket).localPort, set.mock.lastCall];

    const id = (await send('CLIENT ID')).slice(1);
    expect([subject.getTypeOfService(), set.mock.calls]).toEqual([0, []]);
    expect(subject.setTypeOfService(16).getTypeOfService()).toBe(16);
    expect(lastCall()).toEqual([stream.localPort, [16]]);
    await Promise.all([once(stream, 'move'), master.command('CLIENT', 'KILL', 'ID', id)]);
    expect(lastCall()).toEqual([stream.localPort, [16]]);
  });

  test.each([-1, 256, 1.5, Number.NaN, '16'])('%o is refused before the stream connects', (tos) => {
    const subject = rawClient(resolver).stream as unknown as WithTos;
    expect(() => subject.setTypeOfService(tos)).toThrow('an integer from 0 to 255');
  });
});

test('`announcedAddress` is the master, once the stream has connected', async () => {
  const { stream, send } = rawClient(resolver);
  expect([stream.announcedAddress, stream.address()]).toEqual([undefined, {}]);
  await send('PING');
  expect(stream.announcedAddress).toEqual({ host: master.host, port: master.port });
});

test.each([
  [{}, 'db=2'],
  [{ database: 0 }, 'db=0'],
])("with %j and a database in the resolver's URL, the stream has %s", async (options, expected) => {
  const [{ host, port } = master] = cluster.sentinels;
  await using withDatabase = createResolver(`redis+sentinel://${host}:${port}/${cluster.name}/2`);
  expect(await rawClient(withDatabase, options).send('CLIENT INFO')).toContain(` ${expected} `);
});

test.each<[unknown, unknown, string]>([
  [{ name: 'mymaster' }, {}, 'expects a resolver from createResolver()'],
  [undefined, null, 'expects an object'],
  [undefined, { timeout: 5 }, 'unknown option `timeout`'],
  [undefined, { database: -1 }, '`database`'],
  [undefined, { reconnect: 'yes' }, '`reconnect`'],
])('createFailoverStream(%j, %j) names the mistake', (source, options, message) => {
  expect(() => createFailoverStream((source ?? resolver) as Resolver, options as never)).toThrow(message);
});

test('a stream that waits for a master without a limit says why', async () => {
  await using nowhere = createResolver({ name: 'nowhere', sentinels: [await deadAddress()] });
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  rawClient(nowhere);
  await expect
    .poll(() => warn.mock.calls.map(([message]) => String(message)).join(), { timeout: 30_000 })
    .toMatch(/waiting for "nowhere".*ECONNREFUSED/s);
});

test("a client does not get the resolver's password from a server on which RESET keeps it", async () => {
  await using secured = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'secret' });
  const node = await secured.master();
  const relay = createServer((client) => {
    const server = connect(node.port, node.host);
    client.on('data', (bytes: Buffer) => server.write(bytes.toString().replace('$5\r\nRESET', '$4\r\nTIME')));
    server.on('error', () => {}).pipe(client);
    client.on('error', () => {}).on('close', () => server.destroy());
  }).listen(0, '127.0.0.1');
  await once(relay, 'listening');
  onTestFinished(() => void relay.close());
  const address = { host: '127.0.0.1', port: (relay.address() as AddressInfo).port };
  await using own = createResolver({ nodes: [address], node: { password: 'secret' } });
  for (let client = 0; client < 2; client++) {
    const { all } = rawClient(own, { shareCredentials: false });
    expect(await all('SET a 1', 'AUTH secret', 'SET a 1')).toEqual([
      expect.stringMatching(/^-NOAUTH/),
      '+OK',
      '+OK',
    ]);
  }
});

test('a stream whose commands find no server after end() closes without `finish`', async () => {
  await using unreachable = createResolver({ name: 'mymaster', sentinels: [await deadAddress()] });
  const stream = createFailoverStream(unreachable);
  stream.write('SET key value\r\n');
  stream.destroySoon();
  await once(stream, 'close');
  expect(stream.writableFinished).toBe(false);
});
