import { createSentinel } from 'redis';
import type { WriteClient } from './lane.ts';

/** Baseline: node-redis with its built-in Sentinel support, configured as in its documentation. */
export async function openNodeRedisSentinel(
  name: string,
  sentinelRootNodes: { host: string; port: number }[],
): Promise<WriteClient> {
  const client = createSentinel({ name, sentinelRootNodes });
  // Without a listener an error would end the process.
  client.on('error', () => {});
  await client.connect();
  return {
    set: (key, value) => client.set(key, value),
    close: () => void client.destroy(),
  };
}
