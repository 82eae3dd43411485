import { closedPort } from '@switchmaster/test-support/closed-port';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { startFakeNode, startFakeSentinel, type FakeNode, type FakeSentinel } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { createRedis } from '../src/index.ts';
import { SentinelConnector } from '../src/register/sentinel-connector.ts';

const preferring = ({ host, port }: FakeNode) => ({
  preferredSlaves: [{ ip: host, port: String(port), prio: 1 }],
  enableReadyCheck: false,
  lazyConnect: true,
});

test.each<[string, (sentinel: FakeSentinel, preferred: FakeNode) => Redis]>([
  [
    "a client with ioredis' own options",
    ({ host, port }, preferred) =>
      new Redis({
        ...preferring(preferred),
        name: 'mymaster',
        sentinels: [{ host, port }],
        role: 'slave',
        Connector: SentinelConnector as never,
      }),
  ],
  [
    'a client of `createRedis()`',
    (sentinel, preferred) =>
      createRedis({ name: 'mymaster', sentinels: [sentinel] }, { ...preferring(preferred), role: 'replica' }),
  ],
])('%s reads from the replica that `preferredSlaves` names', async (_, create) => {
  await using master = await startFakeNode();
  await using one = await startFakeNode({ role: 'replica', master });
  await using preferred = await startFakeNode({ role: 'replica', master });
  await using other = await startFakeNode({ role: 'replica', master });
  await using sentinel = await startFakeSentinel({ master, replicas: [one, preferred, other] });
  const ports = new Set<number | undefined>();
  for (let times = 0; times < 8; times++) {
    const redis = create(sentinel, preferred);
    await redis.connect();
    ports.add(redis.options.port);
    redis.disconnect();
  }
  expect([...ports]).toEqual([preferred.port]);
});

test('clients of two deployments do not share a resolver if their addresses have getters', async () => {
  await using one = await startFakeNode();
  await using other = await startFakeNode();
  await using ofOne = await startFakeSentinel({ master: one });
  await using ofOther = await startFakeSentinel({ master: other });
  const clients = [ofOne, ofOther].map(
    (sentinel) =>
      new Redis({ name: 'mymaster', sentinels: [sentinel], Connector: SentinelConnector as never }),
  );
  await Promise.all(clients.map((redis, at) => redis.set('client', at)));
  for (const redis of clients) redis.disconnect();
  expect([one.data.get('client'), other.data.get('client')]).toEqual(['0', '1']);
});

test('a client ends when no sentinel replies and `sentinelRetryStrategy` returns no delay', async () => {
  const sentinel = await startFakeSentinel({ host: loopback });
  await sentinel[Symbol.asyncDispose]();
  const attempts: number[] = [];
  const redis = new Redis({
    name: 'mymaster',
    sentinels: [{ host: sentinel.host, port: sentinel.port }],
    sentinelRetryStrategy: (times) => (attempts.push(times) < 3 ? 10 : null),
    retryStrategy: () => 10,
    Connector: SentinelConnector as never,
    lazyConnect: true,
  });
  redis.on('error', () => {});
  const ended = new Promise<void>((resolve) => void redis.once('end', resolve));
  redis.connect().catch(() => {});
  await ended;
  expect(attempts).toEqual([1, 2, 3]);
});

test("an error names ioredis' own options", async () => {
  await using sentinel = await startFakeSentinel({ master: { host: '127.0.0.1', port: closedPort } });
  const { host, port } = sentinel;
  const options = { name: 'mymaster', sentinels: [{ host, port }], connectTimeout: 300, lazyConnect: true };
  const redis = new Redis({ ...options, Connector: SentinelConnector as never });
  const emitted = new Promise<Error>((resolve) => void redis.once('error', resolve));
  redis.connect().catch(() => {});
  expect((await emitted).message).toMatch(/\(containers, NAT\), set `natMap`/);
  redis.disconnect();
});

test.each([
  ['sentinel', '`sentinelUsername` and `sentinelPassword`'],
  ['node', '`username` and `password`'],
])('the error for a missing %s password names the options once', async (server, names) => {
  await using master = await startFakeNode({ password: 'secret' });
  await using sentinel = await startFakeSentinel({
    master,
    ...(server === 'sentinel' && { password: 'secret' }),
  });
  const redis = new Redis({ name: 'mymaster', sentinels: [sentinel], Connector: SentinelConnector as never });
  const error = await new Promise<Error>((resolve) => void redis.on('error', resolve));
  redis.disconnect();
  expect(error.message).toContain(`NOAUTH. Check ${names} of the client: no password is set.`);
});
