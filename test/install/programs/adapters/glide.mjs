import { equal } from 'node:assert/strict';
import { until } from '@switchmaster/testing';
import { createGlideClient } from '@switchmaster/valkey-glide';
import { Batch, Logger } from '@valkey/valkey-glide';
import { program } from './support.mjs';

Logger.init('off');

program(
  'a batch is not resent with `repeat: true`',
  { proxied: true },
  async ({ cluster, master, deployment, closeLater }) => {
    const client = createGlideClient(deployment, { repeat: true, requestTimeout: 10_000 });
    closeLater(() => client.close());
    await client.set('balance', '0');
    // The delay keeps the reply on its way until the connection is cut.
    const link = cluster.proxy(master);
    link.delayMs = 600;
    const booking = client.exec(new Batch(true).incrBy('balance', 100), true).catch(() => {});
    await until(async () => (await master.command('GET', 'balance')) === '100');
    link.cut();
    link.delayMs = 0;
    await booking;
    equal(await client.get('balance'), '100');
  },
);
