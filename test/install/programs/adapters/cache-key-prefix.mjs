import { equal } from 'node:assert/strict';
import { createStore } from '@switchmaster/cache-manager';
import { program } from './support.mjs';

/** How da7f091c stored `set('tea', 3)` with `keyPrefix: 'shop:'`. */
const entries = [
  [{ namespace: 'prices' }, 'shop:prices::tea', '{"value":3}'],
  [{ layout: 'no-namespace' }, 'shop:tea', '{"value":3}'],
  [{ layout: 'json' }, 'shop:tea', '3'],
];

program(
  "entries under the store's keyPrefix keep their format",
  {},
  async ({ master, deployment, closeLater }) => {
    const common = {
      resolver: deployment,
      keyPrefix: 'shop:',
      readTimeoutMs: 20_000,
      writeTimeoutMs: 20_000,
    };
    for (const [options, key, stored] of entries) {
      const keyv = createStore({ ...common, ...options });
      closeLater(() => keyv.disconnect());
      await master.command('SET', key, stored);
      equal(await keyv.get('tea'), 3);
      await master.command('DEL', key);
      await keyv.set('tea', 3);
      equal(await master.command('GET', key), stored);
    }
  },
);
