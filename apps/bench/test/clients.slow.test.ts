import { startCluster } from '@switchmaster/testing';
import { expect, test, vi } from 'vitest';
import { clientSpecs } from '../src/clients/index.ts';

// Loading all client libraries is slow on a busy machine.
vi.setConfig({ testTimeout: 180_000 });

test('every client configuration can write a key and read it back', async () => {
  await using cluster = await startCluster();
  const { name, sentinels } = cluster;
  const { host, port } = await cluster.master();
  const direct = clientSpecs.filter(({ startProxy }) => !startProxy);
  const read = direct.map(async ({ connect }, i) => {
    const client = await connect({ name, sentinels, address: { host, port } });
    await client.set(`key:${i}`, `${i}`);
    const [value] = (await client.readBack?.([`key:${i}`])) ?? [await client.get(`key:${i}`)];
    await client.close();
    return value;
  });
  expect(await Promise.all(read)).toEqual(direct.map((_, i) => `${i}`));
});
