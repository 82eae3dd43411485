import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { eventually, startCluster, type Cluster, type ClusterNode } from '@switchmaster/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { restoreError } from '../../src/adapter/index.ts';
import { confirmWrite, createResolver, isSwitchmasterError, type Resolver } from '../../src/index.ts';
import type { AdapterStreamOptions } from '../../src/stream/options.ts';
import { assertNoLeaks, deadAddress } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

assertNoLeaks();

let cluster: Cluster;
let resolver: Resolver;

beforeAll(async () => {
  cluster = await startCluster({
    replicas: 1,
    sentinels: 1,
    downAfterMs: 60_000,
    nodeUsers: ['user app on >old ~* &* +@all'],
  });
});
afterAll(() => cluster.stop());
beforeEach((context) => {
  resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  context.onTestFinished(() => resolver.close());
});

const connect = (options: AdapterStreamOptions = {}, source: Resolver = resolver) =>
  rawClient(source, options);

/** A second failover within ten seconds may wait for the announcement, which takes a second. */
async function failOver(): Promise<ClusterNode> {
  const old = await cluster.settled();
  await cluster.failover();
  return await cluster.masterAfter(old);
}

async function kill(name: string): Promise<void> {
  const master = await cluster.master();
  const id = new RegExp(`^id=(\\d+) .* name=${name} `, 'm').exec(
    (await master.command('CLIENT', 'LIST')) as string,
  )?.[1];
  await master.command('CLIENT', 'KILL', 'ID', id ?? '');
}

async function untilBlocked(count: number): Promise<void> {
  const master = await cluster.master();
  await eventually(async () =>
    expect(await master.command('INFO', 'clients')).toContain(`blocked_clients:${count}\r`),
  );
}

test('a planned failover keeps the stream open and restores its session', async () => {
  let password = 'old';
  const [client, cached, monitor, worker] = [
    connect({ credentials: () => ({ username: 'app', password }) }),
    connect(),
    connect(),
    connect(),
  ];
  const [strict, pinned] = [connect({ inFlight: 'close' }), connect({ inFlight: 'close' })];
  const events: string[] = [];
  for (const event of ['connect', 'hold', 'move', 'release'])
    client.stream.on(event, () => events.push(event));
  await client.all('AUTH app old', 'SELECT 2', 'CLIENT SETNAME me', 'MULTI', 'INCR n');
  await cached.all('HELLO 3', 'CLIENT TRACKING ON', 'GET cached');
  await Promise.all([monitor.send('MONITOR'), strict.send('PING'), pinned.send('CLIENT TRACKING ON')]);
  const popped = worker.all('BLPOP jobs 0', 'INCR behind');
  password = 'new';
  for (const node of cluster.nodes) await node.command('ACL', 'SETUSER', 'app', '>new', '<old');

  const master = await failOver();

  expect(await client.all('INCR n', 'EXEC', 'ACL WHOAMI', 'CLIENT GETNAME')).toEqual([
    '+QUEUED',
    '*2|:1|:2',
    '$3|app',
    '$2|me',
  ]);
  expect([events[0], ...events.slice(-3), client.stream.announcedAddress?.port]).toEqual([
    'connect',
    'hold',
    'move',
    'release',
    master.port,
  ]);
  expect(await master.command('INFO', 'keyspace')).toContain('db2:keys=1');
  await cached.send('GET cached');
  await master.command('SET', 'cached', '1');
  await eventually(() =>
    expect(cached.pushes).toEqual(['>2|$10|invalidate|_', '>2|$10|invalidate|*1|$6|cached']),
  );
  await master.command('RPUSH', 'jobs', 'job');
  expect(await popped).toEqual(['*2|$4|jobs|$3|job', ':1']);
  await eventually(async () => expect(await master.command('CLIENT', 'LIST')).toMatch(/ flags=O /));
  expect([await strict.send('PING'), pinned.stream.destroyed]).toEqual(['+PONG', true]);
});

test('writes that wait at a paused master run once on the new one', async () => {
  const old = await cluster.settled();
  const clients = [connect(), connect({ inFlight: 'close' })];
  await Promise.all(clients.map(({ send }) => send('PING')));
  await old.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const replies = clients.map(({ all }, index) =>
    all(`INCR paused${index}`, 'MULTI', `INCR paused${index}`, 'EXEC'),
  );
  await cluster.failover();
  expect(await Promise.all(replies)).toEqual(clients.map(() => [':1', '+OK', '+QUEUED', '*1|:2']));
  await old.command('CLIENT', 'UNPAUSE');
  await cluster.masterAfter(old);
});

/** Blocks this process while another one fails over, unpauses the old master, and waits until that has the keys. */
function stallThroughFailover(old: ClusterNode, keys: string[]): void {
  const script = `
    const until = async ({ host, port }, command, accepts) => {
      const socket = net.connect(port, host);
      const send = async () => (socket.write(command + '\\r\\n'), String(await events.once(socket, 'data')));
      while (!accepts(await send())) await timers.promises.setTimeout(10);
      socket.destroy();
    };
    (async ({ name, sentinel, old, keys }) => {
      await until(sentinel, 'SENTINEL FAILOVER ' + name, (reply) => reply.startsWith('+'));
      await until(sentinel, 'SENTINEL GET-MASTER-ADDR-BY-NAME ' + name, (reply) => !reply.includes(old.port));
      await until(old, 'CLIENT UNPAUSE', Boolean);
      await until(old, 'EXISTS ' + keys.join(' '), (reply) => reply.startsWith(':' + keys.length));
    })(JSON.parse(process.argv[1]));`;
  const { name, sentinels } = cluster;
  const job = { name, sentinel: sentinels[0], old: { host: old.host, port: old.port }, keys };
  execFileSync(process.execPath, ['--eval', script, JSON.stringify(job)], { timeout: 30_000 });
}

test('a write that a replaced master ran during a stall is never acknowledged', async () => {
  const old = await cluster.settled();
  const [rejecting, resending] = [connect(), connect({ inFlight: 'resend' })];
  await Promise.all([rejecting.send('PING'), resending.send('PING')]);
  const address = await resolver.master();
  await old.command('CLIENT', 'PAUSE', 60_000, 'WRITE');
  const replies = Promise.all([rejecting.send('INCR rejected'), resending.send('INCR resent')]);
  const blockedWrites = async (): Promise<unknown> =>
    ((await old.command('CLIENT', 'LIST')) as string).match(/flags=b .* cmd=incr /g);
  await eventually(async () => expect(await blockedWrites()).toHaveLength(2));
  // The writes run after the promotion, and the process reads their replies together with the sentinel's events.
  stallThroughFailover(old, ['rejected', 'resent']);
  const confirmed = confirmWrite(resolver, address);
  const [rejected, resent] = await replies;
  const master = await cluster.masterAfter(old);
  expect([resent, await master.command('GET', 'resent')]).toEqual([':1', '1']);
  // A success must come from the new master.
  expect([rejected.split(' ')[0], await master.command('GET', 'rejected')]).toBeOneOf([
    ['-IN_DOUBT', null],
    [':1', '1'],
  ]);
  expect(await confirmed).toBe(false);
  expect(await confirmWrite(resolver, await resolver.master())).toBe(true);
});

describe('a lost connection', () => {
  test('closes the stream, which counts the commands that had no effect', async () => {
    const { stream, all } = connect();
    await all('CLIENT SETNAME closing');
    const replies = all('BLPOP nothing 0', 'GET a', 'PING');
    await untilBlocked(1);
    await kill('closing');
    expect(await replies).toEqual(['closed', 'closed', 'closed']);
    expect([stream.pending, stream.unsent, stream.lostBy]).toMatchObject([
      3,
      2,
      { code: 'MASTER_UNREACHABLE' },
    ]);
  });

  test('with `reconnect`, rejects or resends what was in flight, and a watched transaction fails', async () => {
    const [rejecting, resending] = [
      connect({ reconnect: true }),
      connect({ reconnect: true, inFlight: 'resend' }),
    ];
    await Promise.all([
      rejecting.all('CLIENT SETNAME rejecting', 'WATCH a'),
      resending.send('CLIENT SETNAME resending'),
    ]);
    const [rejected, resent] = [rejecting.send('BLPOP later 0'), resending.send('BLPOP later 0')];
    await untilBlocked(2);
    await Promise.all([once(rejecting.stream, 'disconnect'), kill('rejecting'), kill('resending')]);
    const error = new Error((await rejected).slice(1));
    expect([restoreError(error), isSwitchmasterError(error), error]).toMatchObject([
      true,
      true,
      { code: 'IN_DOUBT' },
    ]);
    expect(await rejecting.all('MULTI', 'SET a 1', 'EXEC', 'RPUSH later item')).toEqual([
      '+OK',
      '+QUEUED',
      '*-1',
      ':1',
    ]);
    expect(await resent).toBe('*2|$5|later|$4|item');
  });

  test('with `readReplicas`, stops no read', async () => {
    await cluster.settled();
    const { stream, send, all } = connect({ readReplicas: true });
    await all('CLIENT SETNAME reading');
    await Promise.all([once(stream, 'move'), kill('reading')]);
    expect(await send('GET nothing')).toBe('$-1');
  });
});

test('without a master, commands get the reason after `masterTimeoutMs`, and QUIT is answered at once', async () => {
  await using nowhere = createResolver({ name: 'mymaster', sentinels: [await deadAddress()] });
  const { send, all } = connect({ reconnect: true, masterTimeoutMs: 50 }, nowhere);
  for (const reply of await all('SET a 1', 'GET a'))
    expect(reply).toMatch(/^-SENTINELS_UNREACHABLE switchmaster: /);
  expect(await send('QUIT')).toBe('+OK');
});

test('a stream that is ended gets its replies, and its blocked command takes nothing', async () => {
  const { stream, send, all } = connect();
  await send('PING');
  const replies = all('SET ended 1', 'BLPOP abandoned 0');
  stream.end();
  expect(await replies).toEqual(['+OK', 'closed']);
  await untilBlocked(0);
});

test("the server's protocol error arrives before the close", async () => {
  expect(await connect().all('PING', '*1\r\nPING', 'PING')).toEqual([
    '+PONG',
    expect.stringMatching(/^-ERR Protocol error/),
    'closed',
  ]);
});

test('a client that does not read is told to stop writing, and gets everything later', async () => {
  const { stream, send, all } = connect();
  const set = `*3\r\n$3\r\nSET\r\n$5\r\nlarge\r\n$100000\r\n${'x'.repeat(100_000)}`;
  await send(set);
  stream.pause();
  const replies = all(...Array.from({ length: 300 }, () => 'GET large'), ...Array<string>(700).fill(set));
  await eventually(() => expect(stream.readableLength).toBeGreaterThan(0));
  expect(stream.writableNeedDrain).toBe(true);
  const drained = once(stream, 'drain');
  expect(stream.readableLength).toBeLessThan(10_000_000);
  stream.resume();
  await drained;
  expect(new Set((await replies).map((reply) => reply.length))).toEqual(new Set([100_008, 3]));
});

test("`replicas: 'all'` waits for every replica that the sentinels could promote", async () => {
  await cluster.settled();
  const [replica] = await cluster.replicas();
  expect(await connect({ durable: { replicas: 'all', timeoutMs: 30_000 } }).send('SET all 1')).toBe('+OK');
  expect(await replica?.command('GET', 'all')).toBe('1');
});

test('a buffer may be reused after the callback of write()', async () => {
  const { stream } = connect();
  const buffer = Buffer.from('ECHO one\r\n');
  await new Promise((resolve) => stream.write(buffer, resolve));
  buffer.write('ECHO two');
  expect(String((await once(stream, 'data'))[0])).toContain('one');
});

test('end() sends the commands behind a blocking command that returns at once', async () => {
  const { stream, send, all } = connect();
  await send('RPUSH filled a');
  const replies = all('BLPOP filled 1', ...Array<string>(3000).fill('INCR after-pop'));
  stream.end();
  await replies;
  await eventually(async () => expect(await connect().send('GET after-pop')).toBe('$4|3000'));
});

test('a blocking command is not sent if the client ends before a server is reached', async () => {
  const { send } = connect();
  await send('RPUSH kept a');
  const gone = connect();
  const reply = gone.send('BLPOP kept 0');
  gone.stream.end();
  expect([await reply, await send('LLEN kept')]).toEqual(['closed', ':1']);
});

test.each([{}, { durable: {} }])(
  'with %j, a client that writes without yielding gets backpressure',
  async (options) => {
    const { stream, send } = connect(options);
    await send('PING');
    const command = `SET written ${'x'.repeat(10_000)}\r\n`;
    let count = 0;
    stream.cork();
    while (count < 5000 && stream.write(command)) count++;
    stream.destroy();
    expect(count).toBeLessThan(2000);
  },
);

test('a write after destroy() fails', async () => {
  const { stream } = connect();
  const error = await new Promise((resolve) => stream.destroy().write('PING\r\n', resolve));
  expect(error).toMatchObject({ code: 'ERR_STREAM_DESTROYED' });
});

test('end() before the first connection does not drop a pipeline with WAIT or XREAD', async () => {
  const { stream, all } = connect();
  const replies = all('INCR early', 'XREAD STREAMS nothing 0', 'WAIT 9 50');
  stream.end();
  expect(await replies).toEqual([':1', '*-1', expect.stringMatching(/^:\d/)]);
});

test('with `blockingGraceMs`, a blocking command does not expire while it waits behind other commands', async () => {
  const { send, all } = connect({ blockingGraceMs: 0 });
  await send('RPUSH late job');
  const replies = await all('BLPOP nothing 0.3', ...Array<string>(3000).fill('PING'), 'BLPOP late 0.01');
  expect(replies.at(-1)).toBe('*2|$4|late|$3|job');
});
