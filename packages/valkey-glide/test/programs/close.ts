import { setTimeout as sleep } from 'node:timers/promises';
import { createGlideClient } from '../../src/index.ts';

const sentinels = process.argv.slice(2);

/** The first clients are closed while they connect, and the others just after a blocking command. */
async function openAndClose(index: number): Promise<void> {
  const client = createGlideClient({ name: 'mymaster', sentinels }, { requestTimeout: 30_000 });
  await (index < 10 ? sleep(index * 10) : client.ping());
  client.blpop(['nothing'], 0).catch(() => {});
  client.close();
}

await Promise.all(Array.from({ length: 100 }, (_, index) => openAndClose(index)));
