import { networkInterfaces } from 'node:os';
import { expect, test } from 'vitest';
import { startCluster } from './start-cluster.ts';
import { toList, toText } from '../wire/resp.ts';

const hasIPv6 = Object.values(networkInterfaces()).some((all) =>
  all?.some(({ address }) => address === '::1'),
);

test('all servers announce `hostname`', async () => {
  await using cluster = await startCluster({ hostname: 'localhost', replicas: 1 });
  const old = await cluster.master();
  expect(old.address).toBe(`localhost:${old.port}`);
  const named = toList(await cluster.sentinelCommand(0, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', cluster.name));
  expect(named.map(toText)).toEqual(['localhost', String(old.port)]);
  await cluster.failover();
  expect((await cluster.masterAfter(old)).host).toBe('localhost');
});

test.runIf(hasIPv6)('fails over on an IPv6 address', async () => {
  await using cluster = await startCluster({ host: '::1', replicas: 1 });
  const old = await cluster.master();
  expect(old.address).toBe(`[::1]:${old.port}`);
  await cluster.failover();
  await cluster.masterAfter(old);
});

test('proxied servers announce the port of their proxy', async () => {
  await using cluster = await startCluster({ proxied: true, replicas: 1, sentinels: 1 });
  const master = await cluster.master();
  const [port, announced] = await Promise.all(
    ['port', 'replica-announce-port'].map(async (name) =>
      Number(toList(await master.command('CONFIG', 'GET', name))[1]),
    ),
  );
  expect(port).not.toBe(master.port);
  expect(announced).toBe(master.port);
});

test.each([
  [{ host: '::1', proxied: true }, /^host cannot be combined/],
  [{ host: '::1', addressing: 'hosts' }, /^host cannot be combined/],
  [{ hostname: 'localhost', addressing: 'hosts' }, /^hostname cannot be combined/],
] as const)('rejects the combination %o', async (options, message) => {
  await expect(startCluster(options)).rejects.toThrow(message);
});
