import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { startProxy } from '@switchmaster/testing';
import { caching } from 'cache-manager5';
import { expect, it } from 'vitest';
import { createLegacyStore } from '../src/index.ts';
import { autoDisconnect, SingleMaster } from './single-master.ts';

const master = new SingleMaster();
const file = await bundleProgram('packages/cache-manager/test/late-operations.ts');

it.each([
  ['get', 'application', 'pass'],
  ['delete', 'application', 'pass'],
  ['get', 'store', 'refuse'],
] as const)(
  "a repeated %s() after shutdown lets the process exit, on the %s's client",
  async (operation, owner, mode) => {
    await using proxy = await startProxy({ to: master.cluster.sentinels[0] as never });
    await proxy.setMode(mode);
    const program = new Program(file, [`127.0.0.1:${proxy.port}`, operation, owner]);
    expect(await program.end()).toBe(0);
    expect(program.stderr.includes('before Redis accepted all invalidations')).toBe(operation === 'delete');
  },
);

it.each(['refuse', 'blackhole'] as const)('cache-manager 5 starts without Redis: %s', async (mode) => {
  await using proxy = await startProxy({ to: master.node });
  await proxy.setMode(mode);
  const resolver = { name: 'mymaster', sentinels: `127.0.0.1:${proxy.port}` };
  const cache = await caching(autoDisconnect(createLegacyStore({ resolver })).create);
  expect(cache.store.client).toBeDefined();
  expect(await cache.get('a')).toBeUndefined();
});
