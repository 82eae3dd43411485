import { connect } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { Reservations } from '../process/ports.ts';
import type { Address } from '../wire/address.ts';
import { selfSignedCertificate } from '../certificate.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { startCluster } from '../cluster/start-cluster.ts';
import { eventually } from '../eventually.ts';
import { type FakeSentinel, type FakeSentinelOptions, startFakeSentinel } from './fake-sentinel.ts';
import { expectNoLeaks, type HandleCounts, snapshotHandles } from '../leaks.ts';
import { isBefore7, serverBinary } from '../process/server-binary.ts';
import { connectRedis, type RedisClient, type RedisClientOptions } from '../wire/redis-client.ts';
import { encodeCommand, type RespMessage, RespParser, toList } from '../wire/resp.ts';

const master = { host: '10.0.0.1', port: 6379 };
const replica = { host: '10.0.0.2', port: 6379 };

describe('FakeSentinel', () => {
  let before: HandleCounts;
  const opened: (FakeSentinel | RedisClient)[] = [];

  beforeEach(() => {
    before = snapshotHandles();
  });

  afterEach(async () => {
    for (const one of opened.splice(0)) await one.close();
    await expectNoLeaks(before);
  });

  async function fake(options: FakeSentinelOptions = {}): Promise<FakeSentinel> {
    const sentinel = await startFakeSentinel({ master, ...options });
    opened.push(sentinel);
    return sentinel;
  }

  async function client(to: Address, options: Partial<RedisClientOptions> = {}): Promise<RedisClient> {
    const one = await connectRedis({ host: to.host, port: to.port, ...options });
    opened.push(one);
    return one;
  }

  test('reports its current master', async () => {
    const sentinel = await fake({ configEpoch: 4, replicas: [replica] });
    const connection = await client(sentinel);
    expect(await connection.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')).toEqual([
      '10.0.0.1',
      '6379',
    ]);
    sentinel.master = replica;
    sentinel.configEpoch = 5;
    expect(await connection.command('sentinel', 'get-master-addr-by-name', 'mymaster')).toEqual([
      '10.0.0.2',
      '6379',
    ]);
    expect(field(await connection.command('SENTINEL', 'MASTER', 'mymaster'), 'config-epoch')).toBe('5');
    expect(await connection.command('SENTINEL', 'MYID')).toBe(sentinel.id);
    expect(sentinel.received.map(({ text }) => text)).toContain('SENTINEL MASTER mymaster');
  });

  test('monitors several masters', async () => {
    const sentinel = await fake({ name: 'one' });
    sentinel.monitor('two', { master: replica });
    const connection = await client(sentinel);
    expect(await connection.command('ROLE')).toEqual(['sentinel', ['one', 'two']]);
    expect(await connection.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'two')).toEqual([
      '10.0.0.2',
      '6379',
    ]);
    sentinel.forget('two');
    expect(await connection.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'two')).toBeNull();
    expect(() => sentinel.group('two')).toThrow('monitors [one], not two');
  });

  test('lists the configured replicas and sentinels, and checks the quorum against them', async () => {
    const others = [
      { host: '10.0.1.2', port: 26379 },
      { host: '10.0.1.3', port: 26379 },
    ];
    const sentinel = await fake({ replicas: [{ ...replica, fields: { flags: 'slave,s_down' } }], others });
    const connection = await client(sentinel);
    const [row = null] = toList(await connection.command('SENTINEL', 'REPLICAS', 'mymaster'));
    expect([field(row, 'ip'), field(row, 'flags')]).toEqual(['10.0.0.2', 'slave,s_down']);
    expect(await connection.command('SENTINEL', 'CKQUORUM', 'mymaster')).toMatch(/^OK 3 usable Sentinels/);
    sentinel.others = others.map((other) => ({ ...other, fields: { flags: 'sentinel,s_down' } }));
    await expect(connection.command('SENTINEL', 'CKQUORUM', 'mymaster')).rejects.toThrow(
      /^NOQUORUM 1 usable/,
    );
  });

  test('publishes to subscribers in RESP2', async () => {
    const sentinel = await fake();
    const messages: string[] = [];
    const listener = await client(sentinel, {
      onMessage: (channel, payload) => messages.push(`${channel} ${payload}`),
    });
    await listener.command('PSUBSCRIBE', '+s?itch-*');
    sentinel.publish('+sdown', 'master mymaster 10.0.0.1 6379');
    sentinel.switchMaster(replica);
    await eventually(() => expect(messages).toEqual(['+switch-master mymaster 10.0.0.1 6379 10.0.0.2 6379']));
    expect([sentinel.master, sentinel.configEpoch]).toEqual([replica, 1]);
    expect(await listener.command('PING')).toEqual(['pong', '']);
    await expect(listener.command('SENTINEL', 'MASTERS')).rejects.toThrow("Can't execute 'sentinel|masters'");
  });

  test("publishes replica events in Sentinel's format", async () => {
    const sentinel = await fake();
    const messages: string[] = [];
    const listener = await client(sentinel, { onMessage: (_, payload) => messages.push(payload) });
    await listener.command('SUBSCRIBE', '+selected-slave');
    sentinel.publishReplica('+selected-slave', replica);
    await eventually(() =>
      expect(messages).toEqual(['slave 10.0.0.2:6379 10.0.0.2 6379 @ mymaster 10.0.0.1 6379']),
    );
  });

  test('sends pushes and replies on one connection in RESP3', async () => {
    const sentinel = await fake();
    const session = raw(
      sentinel,
      ['HELLO', '3'],
      ['SUBSCRIBE', 'a', 'b'],
      ['SENTINEL', 'MASTER', 'mymaster'],
      ['PING'],
    );
    await eventually(() => expect(session.messages).toHaveLength(5));
    expect(sentinel.publish('a', 'text')).toBe(1);
    await eventually(() => expect(session.messages).toHaveLength(6));
    const [hello, first, second, row, pong, message] = session.messages;
    expect(hello?.value).toEqual(
      new Map<string, unknown>(
        Object.entries({
          server: 'redis',
          version: '7.0.15',
          proto: 3,
          id: 1,
          mode: 'sentinel',
          modules: [],
        }),
      ),
    );
    expect([first, second]).toEqual([
      { push: true, value: ['subscribe', 'a', 1] },
      { push: true, value: ['subscribe', 'b', 2] },
    ]);
    expect(row?.value).toBeInstanceOf(Map);
    expect(pong?.value).toBe('PONG');
    expect(message).toEqual({ push: true, value: ['message', 'a', 'text'] });
    session.close();
  });

  test('rejects HELLO with `protocol: 2`', async () => {
    const sentinel = await fake({ protocol: 2 });
    const connection = await client(sentinel);
    await expect(connection.command('HELLO', '3')).rejects.toThrow(
      "ERR unknown command 'HELLO', with args beginning with: '3' ",
    );
  });

  test('requires its password', async () => {
    const sentinel = await fake({ username: 'app', password: 'secret' });
    const connection = await client(sentinel);
    await expect(connection.command('PING')).rejects.toThrow('NOAUTH');
    await expect(connection.command('HELLO', '3')).rejects.toThrow('NOAUTH HELLO must be called');
    await expect(connection.command('AUTH', 'app', 'wrong')).rejects.toThrow('WRONGPASS');
    await expect(connection.command('AUTH', 'secret')).rejects.toThrow('WRONGPASS');
    await connection.command('HELLO', '3', 'AUTH', 'app', 'secret', 'SETNAME', 'me');
    expect(await connection.command('PING')).toBe('PONG');
    const other = await client(sentinel, { username: 'app', password: 'secret' });
    expect(await other.command('PING')).toBe('PONG');
  });

  test('hang() withholds the reply to a command and all later ones until resume()', async () => {
    const sentinel = await fake();
    const connection = await client(sentinel);
    sentinel.hang('sentinel master');
    const settled: string[] = [];
    const slow = connection.command('SENTINEL', 'MASTER', 'mymaster').finally(() => settled.push('MASTER'));
    const ping = connection.command('PING').finally(() => settled.push('PING'));
    const other = await client(sentinel);
    expect(await other.command('SENTINEL', 'MYID')).toBe(sentinel.id);
    expect(settled).toEqual([]);
    sentinel.resume();
    await Promise.all([slow, ping]);
    expect(settled).toEqual(['MASTER', 'PING']);
  });

  test('sends custom and delayed replies', async () => {
    const sentinel = await fake();
    const connection = await client(sentinel);
    sentinel.reply('sentinel', '-IDONTKNOW at all\r\n');
    sentinel.delay('ping', 5);
    await expect(connection.command('SENTINEL', 'MASTERS')).rejects.toThrow('IDONTKNOW at all');
    sentinel.reply('sentinel', (args) => `+${args.length}\r\n`);
    expect(await connection.command('SENTINEL', 'MASTERS')).toBe('2');
    sentinel.reply('sentinel', undefined);
    expect(await connection.command('SENTINEL', 'MYID')).toBe(sentinel.id);
    expect(await connection.command('PING')).toBe('PONG');
  });

  test('drops, refuses and accepts connections', async () => {
    const ports = new Reservations();
    onTestFinished(() => ports.release());
    const sentinel = await fake({ port: await ports.port('127.0.0.1') });
    const connection = await client(sentinel);
    expect(sentinel.connections).toBe(1);
    await sentinel.refuse();
    expect(await connection.command('PING')).toBe('PONG');
    sentinel.dropConnections();
    await eventually(() => expect([connection.open, sentinel.connections]).toEqual([false, 0]));
    await expect(client(sentinel)).rejects.toThrow('ECONNREFUSED');
    await sentinel.accept();
    expect(await (await client(sentinel)).command('PING')).toBe('PONG');
    expect(sentinel.accepted).toBe(2);
  });

  test('supports TLS', async () => {
    const tls = selfSignedCertificate();
    const sentinel = await fake({ tls });
    const connection = await client(sentinel, { ca: tls.ca });
    expect(await connection.command('PING')).toBe('PONG');
    const plain = connect(sentinel.port, sentinel.host).on('error', () => {});
    await eventually(() => expect(sentinel.accepted).toBe(2));
    await sentinel.close();
    await eventually(() => expect(connection.open).toBe(false));
    plain.destroy();
  });
});

// Older sentinels return different errors, and their PING accepts no argument.
describe.skipIf(isBefore7(serverBinary()))('FakeSentinel and a real one', () => {
  let cluster: Cluster;
  let fake: FakeSentinel;

  beforeAll(async () => {
    cluster = await startCluster();
    const [own, ...others] = cluster.sentinelHandles;
    const [first, ...replicas] = cluster.nodes;
    fake = await startFakeSentinel({
      ...(first && { master: first }),
      replicas,
      others,
      id: own?.id,
    });
  });

  afterAll(async () => {
    await fake.close();
    await cluster.stop();
  });

  const same: readonly (readonly string[])[] = [
    ['HELLO', '4'],
    ['PING'],
    ['PING', 'hey'],
    ['ROLE'],
    ['AUTH', 'x'],
    ['CLIENT', 'SETNAME', 'me'],
    ['CLIENT', 'GETNAME'],
    ['SELECT', '1'],
    ['QUIT', 'now'],
    ['SENTINEL', 'MYID'],
    ['SENTINEL', 'FOO'],
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'],
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'nobody'],
    ['SENTINEL', 'MASTER', 'nobody'],
    ['SENTINEL', 'REPLICAS', 'nobody'],
    ['SENTINEL', 'SENTINELS', 'nobody'],
    ['SENTINEL', 'CKQUORUM', 'mymaster'],
    ['SENTINEL', 'CKQUORUM', 'nobody'],
    ['SUBSCRIBE', 'a', 'b'],
    ['UNSUBSCRIBE', 'a'],
    ['UNSUBSCRIBE'],
    ['UNSUBSCRIBE'],
    ['PUNSUBSCRIBE', 'x'],
    // No real event matches this pattern.
    ['PSUBSCRIBE', 'x*'],
    ['PING'],
    ['PING', 'hey'],
    ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster'],
    ['PUNSUBSCRIBE', 'x*'],
  ];

  test.each([2, 3])('send identical bytes in RESP%i', async (protocol) => {
    const [own] = cluster.sentinels;
    if (!own) throw new Error('no sentinel');
    // Redis 7.2 and later omit the WRONGPASS reply while an earlier reply is pending, so AUTH goes first.
    const commands = [['AUTH', 'a', 'b'], ['HELLO', String(protocol)], ...same, ['PING', 'the end']];
    const real = raw(own, ...commands);
    const faked = raw(fake, ...commands);
    await eventually(() => expect([real.text, faked.text]).toEqual([end, end]));
    // The HELLO reply describes the server, so it differs.
    const replies = ({ bytes }: RawSession): string => bytes.replace(/(?<=\r\n)[*%][^]*?(?=-NOPROTO)/, '');
    expect(replies(faked)).toBe(replies(real));
    real.close();
    faked.close();
  });

  test.each([2, 3])('list the same fields in RESP%i', async (protocol) => {
    const [own] = cluster.sentinels;
    if (!own) throw new Error('no sentinel');
    const lists = ['MASTERS', 'REPLICAS', 'SENTINELS'].map((list) => ['SENTINEL', list, 'mymaster']);
    const commands = [['HELLO', String(protocol)], ['SENTINEL', 'MASTER', 'mymaster'], ...lists.slice(1)];
    const real = raw(own, ...commands, ['PING', 'the end']);
    const faked = raw(fake, ...commands, ['PING', 'the end']);
    await eventually(() => expect([real.text, faked.text]).toEqual([end, end]));
    expect(shapes(faked)).toEqual(shapes(real));
    real.close();
    faked.close();
  });
});

const end = '$7\r\nthe end\r\n';

interface RawSession {
  readonly bytes: string;
  /** The last bytes received. */
  readonly text: string;
  readonly messages: readonly RespMessage[];
  close(): void;
}

function raw({ host, port }: Address, ...commands: readonly (readonly string[])[]): RawSession {
  const socket = connect(port, host).on('error', () => {});
  const parser = new RespParser();
  const messages: RespMessage[] = [];
  let bytes = '';
  socket.on('data', (chunk: Buffer) => {
    bytes += chunk.toString();
    messages.push(...parser.push(chunk));
  });
  for (const command of commands) socket.write(encodeCommand(command));
  return {
    messages,
    get bytes() {
      return bytes;
    },
    get text() {
      return bytes.slice(-end.length);
    },
    close: () => socket.destroy(),
  };
}

/** The replies with only their field names. */
function shapes({ messages }: RawSession): unknown[] {
  return messages.slice(1).map(({ value }) => shape(value));
}

function shape(value: unknown): unknown {
  if (value instanceof Map) return [...value.keys()];
  if (!Array.isArray(value)) return value;
  if (value.every((item) => typeof item === 'string')) return value.filter((_, i) => i % 2 === 0);
  return value.map((item) => shape(item));
}

function field(row: unknown, name: string): unknown {
  if (row instanceof Map) return row.get(name);
  const flat = Array.isArray(row) ? row : [];
  return flat[flat.indexOf(name) + 1];
}
