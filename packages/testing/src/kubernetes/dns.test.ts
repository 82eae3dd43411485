import { Resolver } from 'node:dns/promises';
import { expect, onTestFinished, test } from 'vitest';
import { startDnsServer } from './dns.ts';

test('the DNS server returns an address, no data for another type, and NXDOMAIN for an unknown name', async () => {
  const server = await startDnsServer('127.0.0.1', 0, (name, source) =>
    name === 'redis-0.test' && source === '127.0.0.1' ? '10.244.0.7' : undefined,
  );
  onTestFinished(() => void server.close());
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${server.address().port}`]);
  expect(await resolver.resolve4('Redis-0.test')).toEqual(['10.244.0.7']);
  await expect(resolver.resolve6('redis-0.test')).rejects.toMatchObject({ code: 'ENODATA' });
  await expect(resolver.resolve4('redis-1.test')).rejects.toMatchObject({ code: 'ENOTFOUND' });
});
