import { once } from 'node:events';
import { connect as dial, createServer, type AddressInfo, type Socket } from 'node:net';
import { eventually, startCluster, type ClusterOptions } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { createResolver } from '../../src/index.ts';
import type { AdapterStreamOptions } from '../../src/stream/options.ts';
import { assertNoLeaks } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

assertNoLeaks();

/** Once armed, a request that contains `trigger` limits the replies on its connection to `passBytes` until `resume()`. */
async function startRelay(port: number, trigger: string, passBytes: number) {
  const sockets: Socket[] = [];
  const state = { isArmed: false, hasWithheld: false, resume: (): void => {} };
  const server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => {
    const upstream = dial({ port, host: '127.0.0.1', noDelay: true });
    const withheld: Buffer[] = [];
    let budget = Infinity;
    sockets.push(client, upstream);
    client.on('data', (chunk: Buffer) => {
      if (state.isArmed && chunk.includes(trigger)) {
        [state.isArmed, budget] = [false, passBytes];
        state.resume = () => {
          budget = Infinity;
          client.write(Buffer.concat(withheld.splice(0)));
        };
      }
      upstream.write(chunk);
    });
    upstream.on('data', (chunk: Buffer) => {
      const length = Math.min(budget, chunk.length);
      budget -= length;
      client.write(chunk.subarray(0, length));
      if (length < chunk.length) state.hasWithheld = withheld.push(chunk.subarray(length)) > 0;
    });
    client.on('error', () => {}).on('end', () => upstream.end());
    upstream.on('error', () => {}).on('close', () => budget === Infinity && client.destroy());
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return Object.assign(state, { port: (server.address() as AddressInfo).port });
}

async function setUp(options: ClusterOptions = {}) {
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000, ...options });
  onTestFinished(() => cluster.stop());
  const master = await cluster.settled();
  const [replica = master] = await cluster.replicas();
  const ports = new Map<number, number>();
  const connect = (streamOptions: AdapterStreamOptions = {}) => {
    const resolver = createResolver({
      name: cluster.name,
      sentinels: cluster.sentinels,
      mapAddress: ({ host, port }) => ({ host, port: ports.get(port) ?? port }),
    });
    onTestFinished(() => resolver.close());
    return { ...rawClient(resolver, streamOptions), resolver };
  };
  const untilBlocked = () =>
    eventually(async () => expect(await master.command('INFO', 'clients')).toContain('blocked_clients:1'));
  return { cluster, master, replica, ports, connect, untilBlocked };
}

test('a partly read reply of the replica survives the loss of the master connection', async () => {
  const { master, replica, ports, connect } = await setUp();
  await master.command('MSET', 'large', 'L'.repeat(1000), 'small', 'S');
  await eventually(async () => expect(await replica.command('GET', 'small')).toBe('S'));
  const relay = await startRelay(replica.port, 'GET large', 100);
  ports.set(replica.port, relay.port);
  const { stream, send } = connect({ readReplicas: true });
  await send('CLIENT SETNAME reader');
  await eventually(async () => {
    await send('GET small');
    expect(await replica.command('CLIENT', 'LIST')).toContain('name=reader');
  });
  relay.isArmed = true;
  const large = send('GET large');
  await eventually(() => expect(relay.hasWithheld).toBe(true));
  const [, id = ''] =
    /^id=(\d+) .* name=reader /m.exec((await master.command('CLIENT', 'LIST')) as string) ?? [];
  await Promise.all([once(stream, 'move'), master.command('CLIENT', 'KILL', 'ID', id)]);
  relay.resume();
  expect(await Promise.all([large, send('GET small')])).toEqual([`$1000|${'L'.repeat(1000)}`, '$1|S']);
});

test('after CLIENT REPLY OFF, reads go to the master', async () => {
  const { master, replica, connect } = await setUp();
  await master.command('SET', 'k', 'db0');
  await eventually(async () => expect(await replica.command('GET', 'k')).toBe('db0'));
  const { stream, send } = connect({ readReplicas: true });
  await send('PING');
  stream.write('CLIENT REPLY OFF\r\n');
  await send('CLIENT REPLY ON');
  expect([await send('SELECT 1'), await send('GET k')]).toEqual(['+OK', '$-1']);
});

test('a write in doubt is not counted as unsent when the session cannot be restored', async () => {
  const { master, connect, untilBlocked } = await setUp({ nodeUsers: ['user app on >old ~* +@all'] });
  const { stream, send, all } = connect({ reconnect: true, inFlight: 'reject' });
  await send('AUTH app old');
  stream.cork();
  const replies = all('WAIT 9 0', 'INCR n');
  stream.uncork();
  await untilBlocked();
  await master.command('ACL', 'SETUSER', 'app', 'resetpass', '>new');
  await master.command('CLIENT', 'KILL', 'USER', 'app');
  expect([await replies, stream.unsent]).toEqual([['closed', 'closed'], 0]);
});

test('WATCH and EVALSHA survive a failover without permission for DISCARD and EVAL', async () => {
  const { cluster, connect } = await setUp({ nodeUsers: ['user app on >pw ~* &* +@all -discard -eval'] });
  const { stream, all } = connect();
  const load = 'SCRIPT LOAD return(1)';
  const [, loaded = ''] = await all('AUTH app pw', load, 'WATCH k');
  await Promise.all([once(stream, 'move'), cluster.failover()]);
  const replies = await all('MULTI', 'SET k 1', 'EXEC', 'EXISTS k', load, `EVALSHA ${loaded.slice(-40)} 0`);
  expect(replies).toEqual(['+OK', '+QUEUED', '*-1', ':0', loaded, ':1']);
});

test('a transaction aborts if one of its commands times out while it is being restored', async () => {
  const { master, ports, connect } = await setUp({ replicas: 0 });
  const relay = await startRelay(master.port, 'MULTI', 0);
  ports.set(master.port, relay.port);
  const { stream, send, all } = connect({ reconnect: true, masterTimeoutMs: 1000 });
  await once(stream, 'connect');
  await all('CLIENT SETNAME writer', 'MULTI', 'SET first 1');
  relay.isArmed = true;
  const [, id = ''] =
    /^id=(\d+) .* name=writer /m.exec((await master.command('CLIENT', 'LIST')) as string) ?? [];
  await master.command('CLIENT', 'KILL', 'ID', id);
  await eventually(() => expect(relay.hasWithheld).toBe(true));
  expect(await send('SET second 1')).toMatch(/^-TIMED_OUT/);
  relay.resume();
  await once(stream, 'move');
  expect(await all('EXEC', 'EXISTS first')).toEqual([expect.stringMatching(/^-EXECABORT/), ':0']);
});

test('a write that follows the first event is not lost if the replica is behind', async () => {
  const { cluster, master, replica, connect } = await setUp();
  const { send, resolver } = connect();
  await send('PING');
  // With a wrong password, the replica cannot resume replication.
  await replica.command('CONFIG', 'SET', 'masterauth', 'wrong');
  await master.command('CLIENT', 'KILL', 'TYPE', 'replica');
  let reply: Promise<string> | undefined;
  const write = (): void => void (reply ??= send('INCR a'));
  // On a busy machine, the hold can begin with the first event.
  resolver.follow({ prepare: write, hold: write, move() {}, release() {} });
  await cluster.failover();
  await eventually(() => expect(resolver.topology.master?.port).toBe(replica.port));
  expect([await reply, await replica.command('GET', 'a')]).toEqual([':1', '1']);
});

test('reads go through while a new master rejects writes', async () => {
  const { cluster, replica, connect } = await setUp({ nodeConfig: { 'min-replicas-to-write': '1' } });
  const [reader, writer] = [connect(), connect()];
  await Promise.all([reader.send('PING'), writer.send('PING')]);
  await Promise.all([once(reader.stream, 'move'), cluster.failover()]);
  const written = writer.all('SET a 1', 'GET a');
  expect(await reader.send('GET a')).toBe('$-1');
  expect(reader.resolver.topology.lacksReplicas).toBe(true);
  await replica.command('CONFIG', 'SET', 'min-replicas-to-write', '0');
  expect(await written).toEqual(['+OK', '$1|1']);
});

test('a stream closes if its resolver is closed during a hold', async () => {
  const { cluster, master, connect } = await setUp();
  const { stream, send, resolver } = connect();
  await send('PING');
  const error = new Promise((resolve) => stream.once('error', resolve));
  const reply = new Promise((resolve) =>
    stream.once('hold', () => {
      resolve(send('SET last 1'));
      queueMicrotask(() => void resolver.close());
    }),
  );
  await cluster.failover();
  expect(await reply).toMatch(/^closed$|^-CLOSED /);
  expect(await error).toMatchObject({ code: 'CLOSED' });
  expect(await master.command('GET', 'last')).toBeNull();
});

test('a read whose reply ends the connection fails, and the others succeed', async () => {
  const { master, connect } = await setUp({ replicas: 0 });
  await master.command('SETRANGE', 'large', 2_000_000, 'x');
  await master.command('CONFIG', 'SET', 'client-output-buffer-limit', 'normal 1mb 0 0');
  const { all } = connect({ reconnect: true });
  // Valkey 9.1 does not copy the value of a GET into the output buffer, so that reply would not exceed the limit.
  expect(await all('GET a', 'GETRANGE large 0 -1', 'GET b')).toEqual([
    '$-1',
    expect.stringMatching(/^-IN_DOUBT .*client-output-buffer-limit/),
    '$-1',
  ]);
});

test('commands that are held when the client ends still run', async () => {
  const { cluster, replica, connect } = await setUp();
  const { stream, send } = connect();
  await send('PING');
  await Promise.all([once(stream, 'hold'), cluster.failover()]);
  const reply = send('SET last 1');
  stream.end();
  expect([await reply, await replica.command('GET', 'last')]).toEqual(['+OK', '1']);
});

test('with `durable`, end() does not cancel the confirmation of an item that was popped at once', async () => {
  const { cluster, master, replica, connect } = await setUp();
  await master.command('RPUSH', 'jobs', 'job');
  const { stream, send } = connect({ durable: { timeoutMs: 30_000 } });
  // One slow reply lengthens the time that the stream allows for the next, as on a busy machine.
  await send('CLIENT PAUSE 400');
  await send('SET a 1');
  await cluster.freeze(replica);
  const reply = send('BLPOP jobs 0');
  stream.end();
  await eventually(async () => expect(await master.command('LLEN', 'jobs')).toBe(0));
  await cluster.thaw(replica);
  expect(await reply).toBe('*2|$4|jobs|$3|job');
});

test('a slow subscriber gets the messages that were published before a planned failover', async () => {
  const { cluster, master, connect } = await setUp();
  const { stream, pushes, send } = connect();
  await send('HELLO 3');
  stream.write('SUBSCRIBE news\r\n');
  await eventually(() => expect(pushes).toHaveLength(1));
  stream.pause();
  await master.command(
    'EVAL',
    "for i = 1, 20000 do redis.call('PUBLISH', 'news', string.rep('x', 1000)) end",
    0,
  );
  await master.command('WAIT', 1, 0);
  await Promise.all([once(stream, 'move'), cluster.failover()]);
  stream.resume();
  await send('PING');
  expect(pushes.length).toBe(20_001);
});

test('streams to replicas stay open when Sentinel reconfigures their nodes', async () => {
  const { cluster, master, connect } = await setUp({ replicas: 2 });
  const readers = (await cluster.replicas()).map(({ port }) =>
    connect({ role: 'replica', prefer: (replicas) => replicas.filter((one) => one.port === port) }),
  );
  await Promise.all(readers.map(({ send }) => send('PING')));
  await cluster.failover();
  await cluster.masterAfter(master);
  await cluster.settled();
  expect(
    await Promise.all(
      readers.map(({ stream, send }) => (stream.writable ? send('PING') : Promise.resolve('closed'))),
    ),
  ).toEqual(['+PONG', '+PONG']);
});

test("with inFlight: 'close', a restart of the master closes a client that has written", async () => {
  const { cluster, master, connect } = await setUp();
  const writer = connect({ inFlight: 'close', reconnect: true });
  const reader = connect({ inFlight: 'close', reconnect: true });
  await Promise.all([writer.send('SET a 1'), reader.send('GET b')]);
  await cluster.kill(master);
  const replies = Promise.all([writer.send('GET b'), reader.send('GET b')]);
  await cluster.restart(master);
  expect(await replies).toEqual(['closed', '$-1']);
});
