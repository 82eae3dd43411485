// Cacheable takes an entry for valid unless it finds it stale, and deletes a stale one.

import { CacheTags } from 'cacheable-utils3';
import { CacheTags as CacheTags2 } from 'cacheable-utils2';
import { Keyv as Keyv5 } from 'keyv5';
import { Keyv as Keyv6 } from 'keyv6';
import { describe, expect, it } from 'vitest';
import type { SwitchmasterStore } from '../src/index.ts';
import { after, ignore, SimulatedStores, type Process } from './simulated-stores.ts';

const world = new SimulatedStores();

type Tags = Pick<CacheTags, 'setKeyTags' | 'invalidateTag' | 'getStaleKeys'>;

const versions: Record<string, (store: SwitchmasterStore) => Tags> = {
  2: (store) =>
    new CacheTags2({
      store: new Keyv5({ store, namespace: 'cache', useKeyPrefix: false }).on('error', ignore),
    }),
  3: (store) => {
    const keyv = new Keyv6({ store, namespace: 'cache' });
    keyv.on('error', ignore);
    return new CacheTags({ store: keyv });
  },
};

const setups = Object.entries(versions).flatMap(([version, tagsOn]) =>
  [false, true].map((throwOnErrors) => ({ version, tagsOn, throwOnErrors })),
);

describe.each(setups)('Cacheable $version, throwOnErrors $throwOnErrors', ({ tagsOn, throwOnErrors }) => {
  /** The entry `invalid` has an older version of its tag than `valid`. */
  async function withTwoEntries(writeTimeoutMs?: number): Promise<[Tags, Process]> {
    const process = world.start({ throwOnErrors, writeTimeoutMs });
    const tags = tagsOn(process.store);
    await after(50, tags.setKeyTags('invalid', ['product']));
    await after(50, tags.invalidateTag('product'));
    await after(50, tags.setKeyTags('valid', ['product']));
    return [tags, process];
  }

  const outages: [string, (process: Process) => void][] = [
    ['down', ({ client }) => client.drop()],
    ['busy', () => (world.server.refusal = 'BUSY')],
  ];

  describe.each([
    { writeTimeoutMs: undefined, waitMs: 60_000 },
    { writeTimeoutMs: 500, waitMs: 15_000 },
  ])('with writeTimeoutMs $writeTimeoutMs', ({ writeTimeoutMs, waitMs }) => {
    it.each(outages)('a read of tags waits while Redis is %s', async (_, fail) => {
      const [tags, process] = await withTwoEntries(writeTimeoutMs);
      fail(process);
      const staleKeys = tags.getStaleKeys(['invalid', 'valid']);
      await after(waitMs - 6000);
      world.server.refusal = undefined;
      process.client.reconnect();
      expect(await after(6000, staleKeys)).toEqual(['invalid']);
    });

    it.each(outages)(`entries are stale once Redis has been %s for ${waitMs} ms`, async (_, fail) => {
      const [tags, process] = await withTwoEntries(writeTimeoutMs);
      fail(process);
      const staleKeys = await after(2 * waitMs + 1000, tags.getStaleKeys(['invalid', 'valid']));
      expect(staleKeys).toEqual(['invalid', 'valid']);
    });
  });

  it('an entry is stale if only its counter cannot be read', async () => {
    const [tags, { client }] = await withTwoEntries();
    const send = client.sendCommand.bind(client);
    client.sendCommand = (args) =>
      args[0] === 'GET' && args[1]?.includes(':tag:')
        ? Promise.reject(new Error('NOPERM no access'))
        : send(args);
    await after(50, tags.setKeyTags('recorded meanwhile', ['product']));
    const names = ['invalid', 'valid', 'recorded meanwhile'];
    expect(await after(50, tags.getStaleKeys(names))).toEqual(names);
  });
});
